/**
 * torn-write: on every node a write takes 5 ms to become durable, and nodes crash in the middle of one. After the restart, that
 * write is corrupt or missing. Is any acknowledged operation lost?
 */

import { summaryIn } from "#analysis/catalog.ts";
import { optionalScript } from "#beam/world/fault-script.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { registersUnderFire } from "./under-fire.ts";

const SLOW_DISKS = `
  at 100 ms: disk of n1 is slow, sync 5 ms
  at 100 ms: disk of n2 is slow, sync 5 ms
  at 100 ms: disk of n3 is slow, sync 5 ms
  at 100 ms: disk of n4 is slow, sync 5 ms
  at 100 ms: disk of n5 is slow, sync 5 ms
`;

export const tornWrite: Scenario = {
  ...registersUnderFire,
  ...summaryIn(manifest, "torn-write"),
  ...optionalScript(
    registersUnderFire.parameters,
    `
    at 3 s: crash n1, disk torn for 400 ms
    at 5 s: crash n3, disk torn for 100 ms
    at 5.002 s: crash n4, disk torn for 150 ms
    at 7 s: crash n2, disk torn for 300 ms
    at 7.1 s: crash n5, disk torn for 300 ms
    at 9 s: crash n1, disk torn for 200 ms
    at 9.001 s: crash n2, disk torn for 200 ms
    at 9.003 s: crash n3, disk torn for 200 ms
  `,
    SLOW_DISKS,
  ),
};
