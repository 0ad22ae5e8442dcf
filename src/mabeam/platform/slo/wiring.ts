/** What a cluster needs for its health to follow outcomes. */

import { assert } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { namedServer } from "#beam/otp/index.ts";
import { installCircuitWatch } from "#foundation/circuit-breaker/index.ts";
import { type HookValue, valuesOf } from "#foundation/hooks/index.ts";
import { installDiskWatch } from "#foundation/service/index.ts";
import type { ClusterExtension } from "../features/feature.ts";
import { ADDED_ALERT_RULES, ALERT_RULES } from "../foundation/alert-rules.ts";
import { sloMonitorModule } from "./monitor.ts";
import { SERVICE_LEVEL_OBJECTIVES } from "./objective.ts";
import { SLO_MONITOR } from "./report.ts";
import { outcomeRules } from "./rules.ts";
import { installTrainingWatch, TRAINING_OBJECTIVES } from "./training.ts";

/** The ids that the platform's own objectives and alert rules have. */
export const RESERVED_OBJECTIVE_IDS: readonly string[] = [
  ...ALERT_RULES,
  ...outcomeRules(TRAINING_OBJECTIVES),
].map(({ id }) => id);

/** The hook values of a run, with the platform's objectives and an alert rule for every objective. */
export function withObjectiveHooks(hooks: readonly HookValue[], isTraining: boolean): readonly HookValue[] {
  const all = [...(isTraining ? TRAINING_OBJECTIVES : []).map(SERVICE_LEVEL_OBJECTIVES.add), ...hooks];
  const rules = outcomeRules(valuesOf(SERVICE_LEVEL_OBJECTIVES, all));
  const ids = [...rules, ...valuesOf(ADDED_ALERT_RULES, hooks)].map(({ id }) => id);
  const twice = ids.find((id, index) => ids.indexOf(id) < index);
  assert(twice === undefined, `two objectives or alert rules are named "${twice}"; rename one of them`);
  return [...all, ...rules.map(ADDED_ALERT_RULES.add)];
}

export const SLO_MONITORING: ClusterExtension = {
  modules: [sloMonitorModule],
  children: () => [namedServer(SLO_MONITOR)],
  services: [{ name: SLO_MONITOR, dependsOn: [] }],
};

/** To be called in the `init` of the root supervisor, so that the tables outlast every service. */
export function installOutcomeWatches(ctx: Context): void {
  installTrainingWatch(ctx);
  installCircuitWatch(ctx);
  installDiskWatch(ctx);
}
