/** Journals and fault plans saved with release 0e92253 replay to the same run, with the same hash. */

import { readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readReleased, releasedPath, runCli, storyOf } from "../../dev/testkit/released.ts";

interface Report {
  readonly invariants: readonly { id: string; checked: number; violation: string | null }[];
  readonly events: number;
  readonly hash: string;
  readonly hashMatchesJournal: boolean;
}

interface Story {
  readonly exitCode: number;
  readonly sameRunFromPlan: string;
  readonly nodes: readonly unknown[];
  readonly moments: readonly (readonly [atUs: number, kind: string, text: string])[];
}

const JOURNALS = releasedPath("0e92253", "journals");
const names = readdirSync(JOURNALS).flatMap((file) => /^(.+)\.journal\.json$/.exec(file)?.[1] ?? []);

/** The fields that must not change. The wording of a violation may. */
function promised({ invariants, ...rest }: Report): object {
  const byId = invariants.map(({ id, checked, violation }) => [id, { holds: violation === null, checked }]);
  return { ...rest, invariants: Object.fromEntries(byId) };
}

it("finds all released journals", () => {
  expect(names).toHaveLength(13);
});

describe.each(names)("released journal %s", (name) => {
  const journal = `${JOURNALS}/${name}.journal.json`;
  const report = readReleased<Report>("0e92253", `journals/${name}.run.json`);
  const story = readReleased<Story>("0e92253", `journals/${name}.story.json`);

  it("replays to the released report, and its plan gives the same hash", async () => {
    const replay = await runCli("run", "--input", journal, "--json");
    const replayed = JSON.parse(replay.stdout) as Report;
    expect(promised(replayed)).toMatchObject(promised(report));
    expect(replay.exitCode).toBe(story.exitCode);

    const command = story.sameRunFromPlan
      .split(" ")
      .map((word) => (word.endsWith(".plan.txt") ? `${JOURNALS}/${word}` : word));
    const planned = await runCli(...command, "--json");
    expect((JSON.parse(planned.stdout) as Report).hash).toBe(replayed.hash);
    expect(planned.exitCode).toBe(story.exitCode);
  });

  it("exports the same node phases and every released moment", async () => {
    const { stdout } = await runCli("export", "--input", journal, "--format", "html");
    const { nodes, moments } = storyOf(stdout);
    expect(nodes).toMatchObject(story.nodes);
    expect(moments).toEqual(expect.arrayContaining(story.moments.map(([atUs, kind]) => `${atUs} ${kind}`)));
  });
});

it("tells an input that had no effect as skipped", async () => {
  const journal = `${JOURNALS}/03-supervision-basics.journal.json`;
  const { stdout } = await runCli("export", "--input", journal, "--format", "html");
  expect(stdout).toMatch(/Skipped: suspend .*n1\.14.* is not alive/);
  expect(stdout).not.toContain("Input: suspend");
});
