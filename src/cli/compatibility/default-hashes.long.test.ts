/**
 * Every released scenario still gives its recorded hash at its default parameters and seed.
 *
 * A change to default-hashes.json changes what users' links and journals replay to, so it needs a new engine version.
 */

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readReleased, runCli } from "../../dev/testkit/released.ts";

const pinned = JSON.parse(readFileSync(new URL("./default-hashes.json", import.meta.url), "utf8")) as Record<
  string,
  { until: string; events: number; hash: string }
>;

it("pins every released scenario", () => {
  const { scenarios } = readReleased<{ scenarios: object }>("surface.json");
  expect(Object.keys(pinned)).toEqual(expect.arrayContaining(Object.keys(scenarios)));
});

it.each(Object.entries(pinned))("%s has its pinned hash", async (id, { until, events, hash }) => {
  const { stdout } = await runCli("run", id, "--until", until, "--no-checks", "--json");
  expect(JSON.parse(stdout)).toMatchObject({ events, hash });
});
