/**
 * green-for-years: a Raft test that always passes. Five servers have uniform latency, and three crash and restart in turn. A
 * seeded bug goes unnoticed, because every live server has written an entry before the leader gets the first acknowledgement.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { twoHalves } from "./two-halves.ts";

const { invitation: _ofAnotherStory, campaignParameters: _others, ...cluster } = twoHalves;

export const greenForYears: Scenario = {
  ...cluster,
  ...summaryIn(manifest, "green-for-years"),
  link: { latencyUs: { kind: "constant", value: 2_000 }, minUs: 2_000, lossPpm: 0 },
  script: scriptOf(`
    at 2 s: crash n1 for 600 ms
    at 4 s: crash n2 for 600 ms
    at 6 s: crash n3 for 600 ms
  `),
};
