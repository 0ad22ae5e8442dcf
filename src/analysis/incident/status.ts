/** Whether an incident is over. It is judged by what clients get and by what runs again, and never by the result of a vote. */

import { SECOND_US } from "../../engine/base/index.ts";
import type { Incident, Response } from "./incident.ts";

interface Progress {
  readonly nowUs: number;
  /** The time of the next action; infinite if there is none. */
  readonly untilUs: number;
  /** Infinite while clients are harmed, and undefined if they were not. */
  readonly harmEndUs: number | undefined;
  /** Whether a response is still under way. */
  readonly isWaiting: boolean;
}

/** After this much harm, the response counts as having failed so far. */
const PATIENCE_US = 15 * SECOND_US;
const DEAD_ENDS: readonly Response["kind"][] = ["no_majority", "no_failover", "no_restart"];
const REPAIRS: readonly Response["kind"][] = ["election", "failover", "rejoin", "restart", "rollback"];

export function judge(
  { atUs, responses, dip, impact }: Pick<Incident, "atUs" | "responses" | "dip" | "impact">,
  { nowUs, untilUs, harmEndUs, isWaiting }: Progress,
): Pick<Incident, "status" | "endUs"> {
  const has = (kind: Response["kind"]): boolean => responses.some((one) => one.kind === kind);
  const open = (status: Incident["status"]): ReturnType<typeof judge> => ({
    status: untilUs === Infinity ? status : "interrupted",
    endUs: null,
  });
  const dipEndUs = dip?.fell ? (dip.recovered?.atUs ?? Infinity) : undefined;
  const harmEndsUs = [harmEndUs, dipEndUs].filter((us) => us !== undefined);
  if (DEAD_ENDS.some(has) || responses.some((one) => one.kind === "report" && one.isFailure))
    return open("unresolved");
  if (harmEndsUs.some((us) => us >= untilUs))
    return open(nowUs - atUs > PATIENCE_US && !isWaiting ? "unresolved" : "ongoing");
  if (has("refusal") && harmEndsUs.length === 0) return { status: "refused", endUs: atUs };
  const repairsUs = responses.flatMap((one) => (REPAIRS.includes(one.kind) ? (one.atUs ?? []) : []));
  // Only a whole second after the action shows that it has done no harm.
  const measuredUs = (Math.ceil(atUs / SECOND_US) + 1) * SECOND_US;
  // A finished repair does not wait for that second if there are no clients, or if the next record counts it.
  const isRepaired = repairsUs.length > 0 && (impact === null || untilUs !== Infinity);
  const isKnown = harmEndsUs.length > 0 || isRepaired;
  if (isWaiting || (!isKnown && Math.min(nowUs, untilUs) < measuredUs)) return open("pending");
  const endUs = Math.max(atUs, ...harmEndsUs, ...repairsUs);
  return { status: harmEndsUs.length + repairsUs.length > 0 ? "fixed" : "harmless", endUs };
}
