/** Every released journal replays to its end: no further input is refused, and the verdict and the report's fields stay. */

import { expect, it } from "vitest";
import { runBinary } from "#testing/testkit/binary.ts";
import { releasedPath, runCli, runCommand, runPythonInProcess } from "#testing/testkit/released.ts";
import { listLostFields } from "./testkit/fields.ts";
import { JOURNALS } from "./testkit/journals.ts";

/** This journal ends where its test failed, and under today's schedule the test is still running there. */
const UNFINISHED = "c27d7183/06-exunit-race";

/** The reports of the first two releases do not list these outcomes, which the inputs had there too. */
const UNREPORTED: Readonly<Record<string, readonly string[]>> = {
  "0e92253/03-supervision-basics": [
    "skipped kill_process at 2000000",
    "skipped suspend_process at 3000000",
    "skipped resume_process at 3500000",
  ],
  "0e92253/04-partition-3-2": ["pending propose at 8000000"],
  "504deaa5/10-security": ["refused propose_as at 2000000", "refused propose_as at 7000000"],
  "504deaa5/11-serving": ["refused roll_back_model at 12000000"],
};

const listUndone = (report) =>
  ["skipped", "refused", "pending"].flatMap((status) =>
    (report[status] ?? []).map(({ atUs, action }) => `${status} ${action.kind} at ${atUs}`),
  );

const listViolated = ({ invariants }) => invariants.flatMap(({ id, violation }) => (violation ? [id] : []));

runPythonInProcess();

it.each(JOURNALS)("$id", async ({ id, folder, replay, exitCode, read }) => {
  const result = await runCommand(folder, replay.split(" "));
  expect(result.exitCode, result.stderr).toBe(id === UNFINISHED ? 2 : exitCode);
  const [released, today] = [read("run"), JSON.parse(result.stdout)];
  const { scenario, seed, untilUs, inputs } = released;
  expect(today).toMatchObject({ scenario, seed, untilUs, inputs });
  if (exitCode === 0) expect(today.virtualUs).toBe(untilUs);
  expect(listViolated(today)).toEqual(id === UNFINISHED ? [] : listViolated(released));
  const known = [...listUndone(released), ...(UNREPORTED[id] ?? [])];
  expect(listUndone(today).filter((input) => !known.includes(input))).toEqual([]);
  expect(listLostFields(released, today)).toEqual([]);
});

it("the binary exports a journal with code as a page that tells its input", async () => {
  const { exitCode, stdout, stderr } = await runBinary(
    "export --input 07-own-code.journal.json --allow-code --format html",
    { cwd: releasedPath("504deaa5", "journals") },
  );
  expect(exitCode, stderr).toBe(0);
  const { moments } = JSON.parse(/ id="run"[^>]*>(.*?)<\/script>/s.exec(stdout)[1]);
  const [{ atUs }] = JOURNALS.find(({ id }) => id === "504deaa5/07-own-code").read("journal").inputs;
  expect(moments.map((moment) => moment.atUs)).toContain(atUs);
});

it("an export tells a stored input that had no effect as skipped", async () => {
  const journal = releasedPath("0e92253", "journals/03-supervision-basics.journal.json");
  const { stdout } = await runCli("export", "--input", journal, "--format", "html");
  expect(stdout).toMatch(/Skipped: suspend .*n1\.14.* is not alive/);
  expect(stdout).not.toContain("Input: suspend");
});
