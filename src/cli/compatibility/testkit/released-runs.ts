/** The tests of a release's journals, plans, stories and commands. Each journal is simulated once. */

import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Papa from "papaparse";
import { expect, it, onTestFinished, vi } from "vitest";
import { exportRun } from "../../../analysis/exports/exports.ts";
import type { Run } from "../../../analysis/run/run.ts";
import {
  asTypedIn,
  type Release,
  readReleased,
  releasedPath,
  runCommand,
} from "../../../dev/testkit/released.ts";
import type { Result } from "../../../engine/base/index.ts";
import type { RunPlan } from "../../../host/node/run-options.ts";
import { parseOptions } from "../../../host/node/subcommand.ts";
import * as plans from "../../run-plan.ts";

interface Story {
  readonly exitCode: number;
  readonly replay?: string;
  readonly sameRunFromPlan: string | null;
  readonly nodes?: readonly object[];
  readonly moments: readonly (readonly [atUs: number, kind: string, text: string])[];
}

interface Report {
  readonly invariants?: readonly { id: string; checked: number; violation: string | null }[];
  /** Present in the report of a sweep. */
  readonly vary?: readonly object[];
  readonly results?: readonly { id: string; title: string }[];
  readonly summary?: { readonly team?: object };
}

interface Command {
  readonly command: string;
  readonly exitCode: number;
  /** Absent for a command that prints no JSON. */
  readonly prints?: Report;
  readonly printsFile?: string;
  /** What `measure` wrote with `--csv`. */
  readonly csvFile?: string;
}

/** For a fixture that contains a wrong result: the fields that may differ, and the time from which its moments may. */
interface Correction {
  readonly fields: readonly string[];
  readonly fromUs?: number;
}

/** These belong to an engine version, as does the number of times that an invariant was checked. */
const ENGINE_FIELDS = ["hash", "hashMatchesJournal", "events"];

/** The fixtures of these releases have kept their hashes under later engines, so they must match in those fields too. */
const RELEASES_WITH_SAME_HASHES: readonly Release[] = [
  "0e92253",
  "c27d7183",
  "42dbeada",
  "290687c3",
  "0d05e623",
  "b7c025df",
];

/** A new diagnosis may be worded differently, and runs in the newest edition. */
const DIAGNOSIS_FIELDS = [
  ...["findings.*.message", "findings.*.remedy", "spawns.*.reason"],
  ...["findings", "unsupervised", "servers"].map((list) => `${list}.*.moment.parameters.edition`),
];

/** The sentences of a sweep may be reworded. */
const SWEEP_FIELDS = ["answer.headline", "answer.detail"];

/** 0.6.0 kept the quotes of an Elixir string in a result's id and in a team's summary. Both compare without them. */
const QUOTED_RESULT = /^(agents\/\w+\/)"(\w+)"$/;
const QUOTED_TEXT = /^()"(\w+)"$/;

export function testJournals(
  release: Release,
  count: number,
  corrected: Readonly<Record<string, Correction>> = {},
): void {
  const folder = releasedPath(release, "journals");
  const names = readdirSync(folder).flatMap((file) => /^(.+)\.journal\.json$/.exec(file)?.[1] ?? []);

  it("finds all journals", () => expect(names).toHaveLength(count));

  it.each(names)("journal %s keeps its report and moments, and its plan is the same run", async (name) => {
    const story = readReleased<Story>(release, `journals/${name}.story.json`);
    const { fields = [], fromUs = Number.POSITIVE_INFINITY } = corrected[name] ?? {};
    // The nodes' phases are read from the trace, which `export` records and `run` does not.
    const { openPlan } = plans;
    const opened = vi
      .spyOn(plans, "openPlan")
      .mockImplementation((plan, how) => openPlan(plan, story.nodes ? { ...how, isLean: false } : how));
    onTestFinished(() => opened.mockRestore());

    const command = story.replay ?? `run --input ${name}.journal.json --json`;
    const { exitCode, stdout, stderr } = await runCommand(folder, command.split(" "));
    expect(exitCode, stderr).toBe(story.exitCode);
    const released = readReleased<Report>(release, `journals/${name}.run.json`);
    expect(promised(release, JSON.parse(stdout), fields)).toMatchObject(promised(release, released, fields));

    const [[replayed]] = opened.mock.calls;
    const { nodes, moments } = storyOf(opened.mock.results[0].value);
    expect(
      story.moments.filter(([atUs, kind]) => atUs < fromUs && !moments.includes(`${atUs} ${kind}`)),
    ).toEqual([]);
    if (story.nodes !== undefined) expect(nodes).toMatchObject(story.nodes);

    if (story.sameRunFromPlan === null) return;
    const words = story.sameRunFromPlan.split(" ").slice(1);
    // A preset and a new run of Elixir source move on to each new edition. Their other values must still be the journal's.
    if (words.includes("--preset") || replayed.scenario.newRunParameters !== undefined)
      words.push("--set", `edition=${replayed.parameters["edition"]}`);
    // A journal holds only the files of a project that its run has read, so the plan's code has another reference.
    if (
      words[0] !== undefined &&
      statSync(join(folder, words[0]), { throwIfNoEntry: false })?.isDirectory()
    ) {
      const again = await runCommand(folder, ["run", ...words, "--json"]);
      expect(JSON.parse(again.stdout).hash).toBe(JSON.parse(stdout).hash);
      return;
    }
    const options = parseOptions(words, plans.planOptions({ values: [], flags: [] }));
    const planned = unwrap(await asTypedIn(folder, () => plans.planOf(unwrap(options))));
    expect(setupOf(planned)).toEqual(setupOf(replayed));
    // A journal ends at its last event, which is earlier than the plan's end only after a violation.
    if (story.exitCode === 0) expect(planned.untilUs).toBe(replayed.untilUs);
    else expect(planned.untilUs).toBeGreaterThanOrEqual(replayed.untilUs);
  });
}

export function testCommands(release: Release): void {
  const commands = readReleased<Command[]>(release, "commands.json");
  it.each(commands.map((one) => [one.command, one] as const))(
    "%s",
    async (command, { exitCode, prints, printsFile, csvFile }) => {
      const words = command.split(" ");
      // Worker threads exist only in the bundle.
      if (words[0] === "measure" && !words.includes("--threads")) words.push("--threads", "1");
      const csv = csvFile === undefined ? undefined : temporaryFile("runs.csv");
      const result = await runCommand(releasedPath(release, ""), csv ? [...words, "--csv", csv] : words);
      expect(result.exitCode, result.stderr).toBe(exitCode);
      if (csv) expect(readRows(csv)).toMatchObject(readRows(releasedPath(release, csvFile)));
      if (printsFile !== undefined)
        expect(result.stdout).toBe(readFileSync(releasedPath(release, printsFile), "utf8"));
      // Training may get better, so only its fields are promised.
      else if (command.startsWith("train "))
        expect(fieldsOf(JSON.parse(result.stdout))).toEqual(expect.arrayContaining(fieldsOf(prints)));
      else if (prints !== undefined) {
        const changing = { diagnose: DIAGNOSIS_FIELDS, measure: SWEEP_FIELDS }[words[0]] ?? [];
        expect(promised(release, JSON.parse(result.stdout), changing)).toMatchObject(
          promised(release, prints, changing),
        );
      }
    },
  );
}

export function testTuningRuns(edition: number): void {
  const folder = `fixtures/released/edition-${edition}`;
  it.each<{ command: string; events: number; hash: string }>(
    JSON.parse(readFileSync(`${folder}/runs.json`, "utf8")),
  )(
    `two minutes of edition ${edition} keep their hash: $command`,
    { timeout: 600_000 },
    async ({ command, events, hash }) => {
      const { exitCode, stdout, stderr } = await runCommand(folder, command.split(" "));
      expect(exitCode, stderr).toBe(0);
      expect(JSON.parse(stdout)).toMatchObject({ events, hash });
    },
  );
}

/** What a report promises: the value of each field, and only the presence of those in `changing`. `*` is any item. */
function promised(release: Release, report: Report, changing: readonly string[] = []): object {
  const isExact = RELEASES_WITH_SAME_HASHES.includes(release);
  const invariants = report.invariants?.map(({ id, checked, violation }) => [
    id,
    { holds: violation === null, ...(isExact && { checked }) },
  ]);
  const unquoted = withoutQuotes(report, QUOTED_RESULT);
  // A sweep may gain results, and their titles may change.
  const results = report.vary && unquoted.results?.map((one) => [one.id, { ...one, title: "present" }]);
  const copy = {
    ...unquoted,
    ...(results && { results: Object.fromEntries(results) }),
    ...(invariants && { invariants: Object.fromEntries(invariants) }),
  };
  if (copy.summary?.team) copy.summary.team = withoutQuotes(copy.summary.team, QUOTED_TEXT);
  for (const path of [...(isExact ? [] : ENGINE_FIELDS), ...changing]) {
    const keys = path.split(".");
    const last = keys.pop() ?? "";
    const parents = keys.reduce(
      (values, key) => values.flatMap((value) => (key === "*" ? value : [value[key]])),
      [copy],
    );
    for (const parent of parents) if (last in parent) parent[last] = "present";
  }
  return copy;
}

/** A deep copy, in which each key and string that matches `quoted` has only the pattern's two groups. */
function withoutQuotes<T>(value: T, quoted: RegExp): T {
  if (typeof value === "string") return value.replace(quoted, "$1$2") as T;
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => withoutQuotes(item, quoted)) as T;
  return Object.fromEntries(withoutQuotes(Object.entries(value), quoted)) as T;
}

/** The rows of a CSV file, by column name. */
function readRows(path: string): object[] {
  const { data } = Papa.parse<object>(readFileSync(path, "utf8"), { header: true, skipEmptyLines: true });
  return withoutQuotes(data, QUOTED_RESULT);
}

function temporaryFile(name: string): string {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-released-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return join(folder, name);
}

/** The path and type of every value, such as `.report.classes.*.name: string`. */
function fieldsOf(value: unknown, path = ""): string[] {
  if (typeof value !== "object" || value === null) return [`${path}: ${typeof value}`];
  return Object.entries(value).flatMap(([key, one]) =>
    fieldsOf(one, `${path}.${Array.isArray(value) ? "*" : key}`),
  );
}

/** A run is a pure function of these. Files are among the parameters, by the hash of their text. */
function setupOf({ scenario, seed, parameters, inputs, defects }: RunPlan): object {
  // A plan takes its table in with today's reader. The reference in `data` shows that the text is the same.
  const { tableReader: _reader, ...others } = parameters;
  return { scenario: scenario.id, seed, parameters: others, inputs, defects };
}

/** The data of the HTML replay, with each moment as "µs kind". */
function storyOf(run: Run): { nodes: unknown[]; moments: string[] } {
  const json =
    /<script[^>]* id="run"[^>]*>(.*?)<\/script>/s.exec(unwrap(exportRun(run, "html")).text)?.[1] ?? "";
  const { nodes, moments } = JSON.parse(json) as {
    nodes: unknown[];
    moments: { atUs: number; kind: string }[];
  };
  return { nodes, moments: moments.map(({ atUs, kind }) => `${atUs} ${kind}`) };
}

function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}
