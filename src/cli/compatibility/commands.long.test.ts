// @module-tag gate
/** The recorded commands of every release keep their exit codes, fields and columns, and stored models predict the same. */

import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Papa from "papaparse";
import { afterAll, describe, expect, it } from "vitest";
import {
  RELEASES,
  readReleased,
  releasedPath,
  runCommand,
  runPythonInProcess,
} from "#testing/testkit/released.ts";
import { listLostFields, withoutQuotes } from "./testkit/fields.ts";

interface Command {
  readonly command: string;
  readonly exitCode: number;
  /** Absent for a command that prints no JSON. */
  readonly prints?: object;
  readonly printsFile?: string;
  /** What `measure` wrote with `--csv`. */
  readonly csvFile?: string;
  readonly searchCsvFile?: string;
}

const output = mkdtempSync(join(tmpdir(), "mabeam-released-"));
afterAll(() => rmSync(output, { recursive: true }));

function readColumns(csv: string): string[] {
  return Papa.parse<string[]>(csv, { preview: 1 }).data[0].map(withoutQuotes);
}

runPythonInProcess();

describe.each(RELEASES.filter((release) => existsSync(releasedPath(release, "commands.json"))))(
  "release %s",
  (release) => {
    const folder = releasedPath(release, "");
    const read = (file: string): string => readFileSync(join(folder, file), "utf8");

    it.each(readReleased<Command[]>(release, "commands.json").map((one) => [one.command, one] as const))(
      "%s",
      async (command, { exitCode, prints, printsFile, searchCsvFile, csvFile = searchCsvFile }) => {
        const words = command.split(" ");
        // Worker threads exist only in the bundle.
        if (words[0] === "measure" && !words.includes("--threads")) words.push("--threads", "1");
        const csv = join(mkdtempSync(join(output, "command-")), "runs.csv");
        const result = await runCommand(folder, csvFile ? [...words, "--csv", csv] : words);
        expect(result.exitCode, result.stderr).toBe(exitCode);

        if (csvFile !== undefined)
          expect(readColumns(readFileSync(csv, "utf8"))).toEqual(
            expect.arrayContaining(readColumns(read(csvFile))),
          );
        // The rows of an export come from a simulation. A stored model's predictions and a script's output do not.
        if (words[0] === "export")
          expect(readColumns(result.stdout)).toEqual(expect.arrayContaining(readColumns(read(printsFile))));
        else if (printsFile !== undefined) expect(result.stdout).toBe(read(printsFile));
        if (prints === undefined) return;
        const today = JSON.parse(result.stdout);
        expect(listLostFields(prints, today)).toEqual([]);
        if (words[0] === "predict") expect(today).toMatchObject(prints);
      },
    );

    const { results = {} } = readReleased<{ results?: object }>(release, "surface.json");
    it.each(Object.entries(results))(
      "measure %s keeps the id and the unit of each result",
      async (args, units) => {
        const seeds = args.includes("--seeds") ? "" : " --seeds 1";
        const command = `measure ${args}${seeds} --threads 1 --json`;
        const { exitCode, stdout, stderr } = await runCommand(folder, command.split(" "));
        expect(exitCode, stderr).toBe(0);
        const today = JSON.parse(stdout).results.map(({ id, unit }) => [id, unit]);
        expect(Object.fromEntries(today)).toMatchObject(units);
      },
    );
  },
);

it.each([
  ["42dbeada", "chapter check files/11-night-shift.md", 0],
  // The hand-in is the lab's starter with a comment, so it is checked and does not pass.
  ["44ec04b5f", "lab check traders files/traders.hand-in.ex --seed 1 --seeds 1", 1],
  ["c27d7183", "run --input files/unique-integer.journal.json --allow-code", 1],
] as const)(
  "a file of release %s that has no recorded command is read: %s",
  async (release, command, exitCode) => {
    const result = await runCommand(releasedPath(release, ""), command.split(" "));
    expect(result.exitCode, result.stdout + result.stderr).toBe(exitCode);
  },
);

it("publishes over a folder that 0.8.0 published", () => {
  const script = releasedPath("238098603", "files/check-republish.cjs");
  const { status, stdout } = spawnSync(process.execPath, [script], { encoding: "utf8" });
  expect(status, stdout).toBe(0);
});
