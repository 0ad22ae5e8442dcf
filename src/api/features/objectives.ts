/** A feature's service-level objectives. */

import {
  OBJECTIVE_DEFAULTS,
  RESERVED_OBJECTIVE_IDS,
  type ServiceLevelObjective,
} from "../../platform/cluster/index.ts";
import { refuseUnknown } from "../arguments.ts";
import type { ServiceObjectiveOption } from "../feature-options.ts";
import { entriesOf, requireTypes } from "./options.ts";

const OPTIONS = [
  "target",
  "title",
  "goal",
  "burnRate",
  "shortWindowMs",
  "longWindowMs",
  "minBadEvents",
  "maxSilenceMs",
];

/** The monitors evaluate twice a second, and keep each evaluation of the long window. */
const DURATION_MS = { min: 1_000, max: 600_000 };

export function objectiveDefinitions(
  where: string,
  objectives: Readonly<Record<string, ServiceObjectiveOption>> | undefined,
): readonly ServiceLevelObjective[] {
  return entriesOf(where, objectives).map(([id, option]) => {
    if (!/^[a-z][a-z0-9_]{0,59}$/.test(id) || id in {})
      throw new Error(
        `${where}: "${id}" must be up to 60 lower-case letters, digits and _, such as cache_hits`,
      );
    if (RESERVED_OBJECTIVE_IDS.includes(id))
      throw new Error(`${where}: the platform has an objective or alert named "${id}"; choose another name`);
    refuseUnknown(`${where}: ${id}`, option, OPTIONS);
    requireTypes(`${where}: ${id}`, option, "string", ["title", "goal"]);
    return objectiveOf(`${where}: ${id}`, id, option);
  });
}

function objectiveOf(where: string, id: string, option: ServiceObjectiveOption): ServiceLevelObjective {
  const refuse = (name: keyof ServiceObjectiveOption, wanted: string): never => {
    throw new Error(`${where}: ${name} must be ${wanted}; got ${JSON.stringify(option[name])}`);
  };
  const durationUs = (name: "shortWindow" | "longWindow" | "maxSilence"): number => {
    const { [`${name}Ms` as const]: ms = OBJECTIVE_DEFAULTS[`${name}Us`] / 1_000 } = option;
    if (typeof ms === "number" && ms >= DURATION_MS.min && ms <= DURATION_MS.max)
      return Math.round(ms * 1_000);
    return refuse(`${name}Ms`, `a number from ${DURATION_MS.min} to ${DURATION_MS.max}`);
  };
  const { target, title = id, goal = "Outcomes are good" } = option;
  if (typeof target !== "number" || !(target > 0 && target < 1))
    refuse("target", "a share above 0 and below 1, such as 0.99");
  // No window can use the budget faster than one in which every event is bad.
  const fastest = 1 / (1 - target);
  const { burnRate = Math.min(OBJECTIVE_DEFAULTS.burnRate, (1 + fastest) / 2) } = option;
  if (typeof burnRate !== "number" || !(burnRate >= 1 && burnRate <= fastest))
    refuse("burnRate", `a number from 1 to ${Number(fastest.toPrecision(4))}, at which every event is bad`);
  const { minBadEvents = OBJECTIVE_DEFAULTS.minBadEvents } = option;
  if (!Number.isInteger(minBadEvents) || minBadEvents < 1) refuse("minBadEvents", "a whole number from 1");
  const [shortWindowUs, longWindowUs] = [durationUs("shortWindow"), durationUs("longWindow")];
  if (shortWindowUs >= longWindowUs)
    throw new Error(
      `${where}: shortWindowMs (${shortWindowUs / 1_000}) must be less than longWindowMs (${longWindowUs / 1_000})`,
    );
  const maxSilenceUs = option.maxSilenceMs === null ? null : durationUs("maxSilence");
  return { id, title, goal, target, burnRate, shortWindowUs, longWindowUs, minBadEvents, maxSilenceUs };
}
