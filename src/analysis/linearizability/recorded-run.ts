/** Records a history by collecting client events while the run advances, because a run keeps only its newest events. */

import { assert } from "../../engine/base/index.ts";
import { CLIENT_EVENTS } from "../../engine/world/client-events.ts";
import type { DomainEvent } from "../../engine/world/domain-log.ts";
import type { Run } from "../run/run.ts";
import { freedLocks, LOCK_FREED } from "./freed-locks.ts";
import { historyOf } from "./history-of.ts";
import type { Operation } from "./operation.ts";

/** Events per slice, few enough that no domain event is dropped before it is collected. */
const SLICE_EVENTS = 2_000;

/** Runs from the start to `untilUs` and returns the clients' operations in call order. */
export function recordHistory(run: Run, untilUs: number): readonly Operation[] {
  const heard: DomainEvent[] = [];
  let told = 0;
  assert(run.domain.count === 0, "a history is recorded from the beginning of a run");
  for (;;) {
    const handled = run.advance(untilUs, SLICE_EVENTS);
    heard.push(...run.domain.since(told).filter(({ name }) => isOfHistory(name)));
    told = run.domain.count;
    if (handled > 0 && !run.stopped && run.world.nowUs < untilUs) continue;
    const operations = historyOf(heard);
    return [...freedLocks(heard, operations), ...operations];
  }
}

function isOfHistory(name: string): boolean {
  return name === LOCK_FREED || Object.hasOwn(CLIENT_EVENTS, name);
}
