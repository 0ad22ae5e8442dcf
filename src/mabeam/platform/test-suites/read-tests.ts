/** What a node's test runner is doing. Apart from the runner, so that the list of actions loads no suite. */

import type { Node } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { type Suite, TEST_RUNNER, type TestResult } from "./result.ts";

export const QUEUE_MAX = 12;

export interface TestsReading {
  /** The suite that is running, then those that wait. */
  readonly queue: readonly Suite[];
  /** Oldest first. */
  readonly results: readonly TestResult[];
}

export function readTests(node: Node): TestsReading {
  const pid = node.up ? node.names.get(TEST_RUNNER) : undefined;
  const process = pid && node.find(pid);
  const state = (process && serverStateOf(process)?.state) as TestsReading | undefined;
  return { queue: state?.queue ?? [], results: state?.results ?? [] };
}

export function hasRoomForTests(node: Node | undefined): boolean {
  return node?.up === true && node.names.has(TEST_RUNNER) && readTests(node).queue.length < QUEUE_MAX;
}
