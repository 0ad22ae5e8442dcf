/** The alert rules on outcomes. Each fires on the SLO monitor's condition with the same id. */

import type { AlertRule } from "#foundation/alerts/index.ts";
import { conditionRule } from "../foundation/alert-rules.ts";
import type { ServiceLevelObjective } from "./objective.ts";

export const OBJECTIVE_NO_DATA = "objective_no_data";
export const CIRCUIT_OPEN = "circuit_open";
export const DISK_REFUSES_WRITES = "disk_refuses_writes";

export function outcomeRules(objectives: readonly ServiceLevelObjective[]): readonly AlertRule[] {
  return [
    ...objectives.map(({ id, title }) => conditionRule(id, `${title} objective missed`)),
    conditionRule(OBJECTIVE_NO_DATA, "No data for an objective"),
    conditionRule(CIRCUIT_OPEN, "Circuit open"),
    conditionRule(DISK_REFUSES_WRITES, "Disk refuses writes"),
  ];
}
