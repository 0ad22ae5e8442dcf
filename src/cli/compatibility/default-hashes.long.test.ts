/**
 * Every released scenario still gives its recorded run at its default parameters and seed.
 *
 * default-hashes.json belongs to the current engine version: changing it after a release needs a new one.
 * default-moments.json was recorded with the release that brought each scenario, and outlasts engine versions.
 */

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { defaultRunOf } from "../../dev/testkit/moments.ts";
import { RELEASES, readReleased } from "../../dev/testkit/released.ts";

const read = (file: string) => JSON.parse(readFileSync(new URL(file, import.meta.url), "utf8"));
const hashes: Record<string, { until: string; events: number; hash: string }> = read("./default-hashes.json");
const moments: Record<string, Record<string, string>> = read("./default-moments.json");

const scenariosOf = (release) =>
  Object.keys(readReleased<{ scenarios: object }>(release, "surface.json").scenarios);

it("pins every released scenario", () => {
  expect(Object.keys(hashes)).toEqual(expect.arrayContaining(RELEASES.flatMap(scenariosOf)));
  const newer = [...new Set(RELEASES.flatMap(scenariosOf))].filter(
    (id) => !scenariosOf("0e92253").includes(id),
  );
  expect(Object.keys(moments)).toEqual(newer);
});

// thousand-nodes needs over half of the usual time limit, which a busy machine exceeds.
it.each(Object.entries(hashes))(
  "%s has its pinned moments and hash",
  async (id, { until, events, hash }) => {
    const run = await defaultRunOf(id, until);
    expect(run.moments).toMatchObject(moments[id] ?? {});
    expect(run).toMatchObject({ events, hash });
  },
  600_000,
);
