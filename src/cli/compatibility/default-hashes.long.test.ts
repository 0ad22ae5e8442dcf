// @module-tag gate
/**
 * Every released scenario gives its recorded run at its default parameters and seed, as the command line runs it: without a trace
 * and with SIMD. The golden traces have the smaller parameters of campaigns and those of the presets.
 *
 * default-hashes.json belongs to the current engine version: changing it after a release needs a new one.
 */

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { RELEASES, readReleased, runCli } from "#testing/testkit/released.ts";

const hashes: Record<string, { until: string; events: number; hash: string }> = JSON.parse(
  readFileSync(new URL("./default-hashes.json", import.meta.url), "utf8"),
);

it("pins every released scenario", () => {
  const released = RELEASES.flatMap((release) =>
    Object.keys(readReleased<{ scenarios: object }>(release, "surface.json").scenarios),
  );
  expect(Object.keys(hashes)).toEqual(expect.arrayContaining(released));
});

// thousand-nodes needs over half of the usual time limit, which a busy machine exceeds.
it.each(Object.entries(hashes))(
  "%s has its pinned hash",
  async (id, { until, events, hash }) => {
    const { stdout } = await runCli("run", id, "--until", until, "--no-checks", "--json");
    expect(JSON.parse(stdout)).toMatchObject({ events, hash });
  },
  600_000,
);
