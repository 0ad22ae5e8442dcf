/** The state of the process that repeats the test, and what an observer records of the tests that sleep. */

import type { Node } from "#beam/kernel/index.ts";
import { serverModuleOf, serverStateOf } from "#beam/otp/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import type { World } from "#beam/world/world.ts";

export const TESTER = "tester";
export const SERVICE = "slow_starter";

export type Plan = {
  /** Null if the test waits for the service's ready message instead of sleeping. */
  readonly sleepUs: number | null;
  /** How many times as long the service takes. */
  readonly slowness: number;
  readonly cleansUp: boolean;
};

export type Tester = {
  readonly plan: Plan;
  readonly tests: number;
  readonly failed: number;
  readonly left: number;
  /** How long the newest tests took, in µs. */
  readonly tookUs: readonly number[];
};

export function testerOf(node: Node): Tester | undefined {
  const process = processAt(node, TESTER);
  const server = process && serverStateOf(process);
  return server?.module === TESTER ? (server.state as unknown as Tester) : undefined;
}

/** A sleeping test never learns when its service became ready. */
export interface Sleeps {
  readonly tests: number;
  readonly failed: number;
  /** For each of the newest tests, how long its service took; null if the test failed. */
  readonly readyUs: readonly (number | null)[];
  readonly currentUs: number | null;
}

export const TESTS_KEPT = 40;
const NO_SLEEPS: Sleeps = { tests: 0, failed: 0, readyUs: [], currentUs: null };

export function sleepsIn({ measured }: Pick<World, "measured">): Sleeps {
  return (measured as Sleeps | undefined) ?? NO_SLEEPS;
}

/** The tests that sleep are on the first node. */
export function measureSleeps(world: World): Sleeps {
  const known = sleepsIn(world);
  const node = world.nodes[0] as Node;
  const { tests = 0, failed = 0 } = testerOf(node) ?? {};
  if (tests < known.tests) return NO_SLEEPS;
  if (tests > known.tests) {
    const readyUs = failed > known.failed ? null : known.currentUs;
    return { tests, failed, readyUs: [...known.readyUs.slice(1 - TESTS_KEPT), readyUs], currentUs: null };
  }
  if (known.currentUs !== null) return known;
  const service = node.slots.find((process) => process && serverModuleOf(process) === SERVICE);
  const isReady = service !== undefined && serverStateOf(service)?.state === true;
  return isReady ? { ...known, currentUs: world.nowUs - service.spawnedAtUs } : known;
}
