/** Whether an action is a fault, a cure or a command, and which fault a cure ends. */

import { type Action, fieldOf, isSameAction } from "../../engine/world/faults/action.ts";
import type { ActionSet } from "../../engine/world/faults/action-set.ts";
import type { ActionSpec } from "../../engine/world/faults/action-spec.ts";
import type { World } from "../../engine/world/world.ts";

/**
 * An action's role as a user sees it. Its spec's role says whether the nemesis may draw it: a proposal is a fault there, and
 * making an agent Byzantine is not.
 */
export function roleOf(action: Action, actions: ActionSet): "fault" | "cure" | "order" {
  if (action.kind === "set_agent_behaviour")
    return fieldOf(action, "behaviour") === "correct" ? "cure" : "fault";
  if (action.kind === "set_coordinator_behaviour")
    return fieldOf(action, "handling") === "count" ? "cure" : "fault";
  const spec = actions.find(action.kind);
  if (spec === undefined || (spec.family === "load" && spec.steps === undefined)) return "order";
  // Some faults are ended by the same action with harmless values, such as a loss of 0%.
  const end = spec.end?.(action);
  return end !== undefined && isSameAction(end, action) ? "cure" : spec.role;
}

/** Whether `action` does what `end`, a fault's own cure, would do. */
export function isEndOf(action: Action, end: Action): boolean {
  if (action.kind === "heal_all") return /^(heal_links?|rejoin|unclog_link)$/.test(end.kind);
  if (action.kind === "calm_all") return end.kind === "calm_link" || end.kind === "loss";
  if (action.kind === "restart_node" && end.kind === "resume_node") return action.target === end.target;
  return Object.entries(end).every(
    ([field, value]) => String(value) === String(action[field as keyof Action]),
  );
}

/** The multiple of the normal traffic that an action sets, if it changes the traffic setting of a user's service. */
export function trafficFactorOf({ scenario }: Pick<World, "scenario">, action: Action): number | undefined {
  if (action.kind !== "set_config") return undefined;
  const traffic = scenario.features?.find(({ service }) => service)?.service?.traffic;
  const { path, value } = action;
  if (traffic?.path !== path || typeof value !== "number" || value < traffic.min || value > traffic.max)
    return undefined;
  return Number((value / traffic.initial).toPrecision(3));
}

/** An action's definition for observers. A change of a service's traffic setting is a change of the load to them. */
export function observedSpec(
  world: Pick<World, "scenario" | "actions">,
  action: Action,
): ActionSpec | undefined {
  const [spec, factor] = [world.actions.find(action.kind), trafficFactorOf(world, action)];
  if (spec === undefined || factor === undefined) return spec;
  const opening = {
    text: factor === 1 ? "Traffic returned to normal" : `Traffic went to ${factor} times the normal rate`,
    ...(factor > 1 && { lasting: "the traffic surge went on" }),
  };
  return { ...spec, family: "load", retunes: "live", opening: () => opening };
}
