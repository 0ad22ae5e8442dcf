/** Whether an action is a fault, a cure or a command, and what it declares about its fault. */

import { type Action, isSameAction } from "#beam/world/faults/action.ts";
import type { ActionSpec } from "#beam/world/faults/action-spec.ts";
import type { FaultDeclaration } from "#beam/world/faults/fault-declaration.ts";
import type { World } from "#beam/world/world.ts";

/**
 * An action's role as a user sees it. Its spec's role says whether the nemesis may draw it: a proposal is a fault there, and
 * making an agent Byzantine is not.
 */
export function roleOf(world: World, action: Action): "fault" | "cure" | "order" {
  if (declareFault(world, action) !== undefined) return "fault";
  const spec = observedSpec(world, action);
  if (spec?.fault !== undefined || spec?.retunes !== undefined) return "cure";
  return spec === undefined || spec.family === "load" || spec.role === "order" ? "order" : "cure";
}

/** Undefined for a cure or a command. A fault that declares nothing has its title as its mark. */
export function declareFault(world: World, action: Action): FaultDeclaration | undefined {
  const spec = observedSpec(world, action);
  if (spec?.fault !== undefined) return spec.fault(action, world);
  if (spec?.role !== "fault" || (spec.family === "load" && spec.steps === undefined)) return undefined;
  const end = spec.end?.(action);
  return end !== undefined && isSameAction(end, action) ? undefined : { mark: spec.title, subject: "" };
}

/** The multiple of the normal traffic that an action sets, if it changes the traffic setting of a user's service. */
export function trafficFactorOf(world: Pick<World, "scenario">, action: Action): number | undefined {
  if (action.kind !== "set_config") return undefined;
  const traffic = trafficOf(world);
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
  const opening =
    factor === 1 ? "Traffic returned to normal" : `Traffic went to ${factor} times the normal rate`;
  const cureAction = { ...action, value: trafficOf(world)?.initial } as Action;
  const surge = {
    mark: `${factor}× traffic`,
    effect: "strain",
    subject: "",
    nodes: [],
    cure: "End the surge",
    cureAction,
  } as const;
  return {
    ...spec,
    family: "load",
    retunes: "live",
    opening: () => opening,
    fault: () => (factor > 1 ? surge : undefined),
  };
}

function trafficOf({ scenario }: Pick<World, "scenario">) {
  return scenario.features?.find(({ service }) => service)?.service?.traffic;
}
