/** Journals and fault plans saved with the released version replay to the same run. */

import { readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { RELEASED, RELEASED_ENGINE, readReleased, runCli } from "../../dev/testkit/released.ts";
import { ENGINE_VERSION } from "../../engine/world/engine.ts";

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

const isSameEngine = ENGINE_VERSION === RELEASED_ENGINE;
const names = readdirSync(`${RELEASED}/journals`).flatMap(
  (file) => /^(.+)\.journal\.json$/.exec(file)?.[1] ?? [],
);

/** The fields that must not change. The wording of a violation may; counts and hashes only with the engine version. */
function promised({ invariants, events, hash, hashMatchesJournal, ...rest }: Report): object {
  const byId = invariants.map(({ id, checked, violation }) => [
    id,
    { holds: violation === null, ...(isSameEngine ? { checked } : {}) },
  ]);
  const exact = isSameEngine ? { events, hash, hashMatchesJournal } : {};
  return { ...rest, ...exact, invariants: Object.fromEntries(byId) };
}

it("finds all released journals", () => {
  expect(names).toHaveLength(13);
});

describe.each(names)("released journal %s", (name) => {
  const journal = `${RELEASED}/journals/${name}.journal.json`;
  const report = readReleased<Report>(`journals/${name}.run.json`);
  const story = readReleased<Story>(`journals/${name}.story.json`);

  it("replays to the released report, and its plan gives the same hash", async () => {
    const replay = await runCli("run", "--input", journal, "--json");
    const replayed = JSON.parse(replay.stdout) as Report;
    expect(promised(replayed)).toMatchObject(promised(report));
    if (isSameEngine) expect(replay.exitCode).toBe(story.exitCode);

    const command = story.sameRunFromPlan
      .split(" ")
      .map((word) => (word.endsWith(".plan.txt") ? `${RELEASED}/journals/${word}` : word));
    const planned = await runCli(...command, "--json");
    expect((JSON.parse(planned.stdout) as Report).hash).toBe(replayed.hash);
    expect(planned.exitCode).toBe(story.exitCode);
  });

  it("exports the same node phases and every released moment", async () => {
    const { stdout } = await runCli("export", "--input", journal, "--format", "html");
    const json = /<script[^>]* id="run"[^>]*>(.*?)<\/script>/s.exec(stdout)?.[1] ?? "";
    const { nodes, moments } = JSON.parse(json) as {
      nodes: unknown[];
      moments: { atUs: number; kind: string }[];
    };
    expect(nodes).toMatchObject(story.nodes);
    expect(moments.map(({ atUs, kind }) => `${atUs} ${kind}`)).toEqual(
      expect.arrayContaining(story.moments.map(([atUs, kind]) => `${atUs} ${kind}`)),
    );
  });
});

it("tells an input that had no effect as skipped", async () => {
  const journal = `${RELEASED}/journals/03-supervision-basics.journal.json`;
  const { stdout } = await runCli("export", "--input", journal, "--format", "html");
  expect(stdout).toMatch(/Skipped: suspend .*n1\.14.* is not alive/);
  expect(stdout).not.toContain("Input: suspend");
});
