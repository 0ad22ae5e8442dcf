/** The journals, plans, files and programs of release 504deaa5 give the same results through the real binary. */

import { readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readReleased, releasedPath, runBinary, storyOf } from "../../dev/testkit/released.ts";

const RELEASE = "504deaa5";
const JOURNALS = releasedPath(RELEASE, "journals");

/**
 * Fixtures that contain a wrong result, each listed in the changelog. Their fields may have other values, and their
 * moments are kept only before `fromUs`.
 */
const CORRECTED: Record<string, { fields: string[]; fromUs?: number }> = {
  // The rollout no longer waits for the evicted mabeam-0.
  "09-kubernetes": {
    fields: ["kubernetes", "eventsEmitted", "eventsStored", "accuracy", "baselineAccuracy"].map(
      (name) => `summary.${name}`,
    ),
    fromUs: 9_800_000,
  },
  // Its verdicts were about rules that the market did not apply, such as a stake of 43,086 credits.
  "14-compute-market": {
    fields: ["evidence", "round", "checks", "refutations", "counterExample"].map(
      (name) => `summary.economy.incentives.*.${name}`,
    ),
  },
};

/** These belong to an engine version. */
const ENGINE_FIELDS = ["hash", "hashMatchesJournal", "events"];

/** What a report promises: the value of each field, and only the presence of those in `changing`. `*` is any item. */
function promised(report, changing: readonly string[] = []) {
  const copy = structuredClone(report);
  if (copy.invariants !== undefined)
    copy.invariants = Object.fromEntries(
      copy.invariants.map(({ id, violation }) => [id, violation === null]),
    );
  for (const path of [...ENGINE_FIELDS, ...changing]) {
    const keys = path.split(".");
    const last = keys.pop();
    const parents = keys.reduce(
      (values, key) => values.flatMap((value) => (key === "*" ? value : [value[key]])),
      [copy],
    );
    for (const parent of parents) if (last in parent) parent[last] = "present";
  }
  return copy;
}

const names = readdirSync(JOURNALS).flatMap((file) => /^(.+)\.journal\.json$/.exec(file)?.[1] ?? []);

it("finds all journals", () => {
  expect(names).toHaveLength(20);
});

describe.each(names)("journal %s", (name) => {
  const story = readReleased(RELEASE, `journals/${name}.story.json`);
  const { fields = [], fromUs = Number.POSITIVE_INFINITY } = CORRECTED[name] ?? {};

  it("replays to the released report, and its plan gives the same hash", async () => {
    const replay = await runBinary(JOURNALS, story.replay);
    expect(replay.exitCode, replay.stderr).toBe(story.exitCode);
    const report = JSON.parse(replay.stdout);
    const released = readReleased(RELEASE, `journals/${name}.run.json`);
    expect(promised(report, fields)).toMatchObject(promised(released, fields));

    const planned = await runBinary(JOURNALS, `${story.sameRunFromPlan} --no-checks --json`);
    expect(JSON.parse(planned.stdout).hash).toBe(report.hash);
  });

  it("keeps its moments", async () => {
    const { stdout } = await runBinary(
      JOURNALS,
      `export --input ${name}.journal.json --allow-code --format html`,
    );
    const { moments } = storyOf(stdout);
    const lost = story.moments.filter(
      ([atUs, kind]) => atUs < fromUs && !moments.includes(`${atUs} ${kind}`),
    );
    expect(lost).toEqual([]);
  });
});

it.each(readReleased(RELEASE, "commands.json"))("$command", async ({ command, exitCode, prints }) => {
  const result = await runBinary(releasedPath(RELEASE, ""), command);
  expect(result.exitCode, result.stderr).toBe(exitCode);
  expect(promised(JSON.parse(result.stdout))).toMatchObject(promised(prints));
});
