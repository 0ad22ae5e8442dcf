/** Measures event density and cost per event on one worker, over the start of a run. */

import { findScenario, withFeaturesOf } from "../../catalog/scenarios.ts";
import type { WindowMetrics } from "../../engine/world/shards/mode.ts";
import { openMember, type WorldOrder } from "../../engine/world/shards/order.ts";

/** The first half of the prefix is a warm-up. It measures CPU time, so that load on the machine does not affect the choice. */
export function measurePrefix(
  order: Omit<WorldOrder, "shards">,
  prefixUs: number,
): Pick<WindowMetrics, "eventsPerWindow" | "eventUs"> {
  const ignore = (): void => undefined;
  const found = findScenario(order.scenario);
  const scenario = found.ok ? withFeaturesOf(found.value, order.parameters) : found;
  if (!scenario.ok) throw new Error(scenario.error);
  const opened = openMember(
    scenario.value,
    { ...order, shard: 0, shards: 1 },
    { post: ignore, onReached: ignore },
  );
  if (!opened.ok) throw new Error(opened.error);
  const member = opened.value;
  member.start();
  member.advance(Math.floor(prefixUs / 2));
  const before = member.figures();
  const startedUs = processorUs();
  member.advance(prefixUs);
  const spentUs = processorUs() - startedUs;
  const after = member.figures();
  const events = Math.max(1, after.events - before.events);
  const rounds = Math.max(1, after.rounds - before.rounds);
  return { eventsPerWindow: events / rounds, eventUs: spentUs / events };
}

/** Processor time of this process in µs. */
function processorUs(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}
