/** One row of the comparison: the user's run, repeated under one protocol. */

import type { JobHost } from "../../analysis/experiments/feature-job.ts";
import type { RunOrder } from "../../analysis/experiments/order.ts";
import type { Run } from "../../analysis/run/run.ts";
import { runVariant } from "../../analysis/variants/run-variant.ts";
import { varyRun } from "../../analysis/variants/variation.ts";
import { assert, SECOND_US } from "../../engine/base/index.ts";
import type { InputRecord } from "../../engine/world/input.ts";
import {
  costsOf,
  type Levels,
  readObjectives,
  readRecentLevels,
  readSessions,
  readTeam,
  type SessionCosts,
  type SessionReading,
  takePlatformSample,
} from "../../platform/cluster/index.ts";
import type { ProtocolName } from "../../platform/mabeam/protocols/index.ts";
import { agreedValues, type Values } from "../../platform/tuning/model/index.ts";
import { platform } from "../dashboard/index.ts";

export interface ComparisonJob extends RunOrder {
  readonly protocol: ProtocolName;
  readonly inputs: readonly InputRecord[];
  readonly seconds: number;
}

export interface ComparisonRow extends SessionCosts {
  readonly protocol: ProtocolName;
  readonly accepted: number;
  /** The team's mean on the validation rows at the end; R² for regression. */
  readonly accuracy: number | null;
  /** The agreed values at the end, and what they then give each interest. */
  readonly values: Values;
  readonly levels: Levels;
  /** At how many whole seconds a service-level objective was missed. */
  readonly missedS: number;
  /** The first invariant that the run broke. */
  readonly violation: string | null;
}

export function runComparisonJob(
  job: ComparisonJob,
  { scenario = platform, resources }: JobHost,
): ComparisonRow {
  const { protocol, seconds } = job;
  // Read every second, because nodes trace only their newest sessions, and forget them in a crash.
  const sessions = new Map<number, SessionReading>();
  let missedS = 0;
  const onSecond = ({ world }: Run): void => {
    if (readObjectives(world.nodes).some(({ status }) => status === "missed")) missedS++;
    for (const session of readSessions(world.nodes)) {
      const known = sessions.get(session.number);
      const isForgotten = known?.isDecided === true && known.messages.length > session.messages.length;
      if (!isForgotten) sessions.set(session.number, session);
    }
  };
  const variant = varyRun(job, { kind: "parameter", name: "protocol", value: protocol });
  const ended = runVariant({ scenario, resources }, variant, seconds * SECOND_US, { checks: true, onSecond });
  assert(ended.ok, ended.ok ? "" : ended.error);
  const run = ended.value;
  const team = readTeam(run.world.nodes);
  const all = [...sessions.values()];
  return {
    protocol,
    ...costsOf(all),
    accepted: all.filter(({ isDecided, state }) => isDecided && state !== "rejected").length,
    accuracy: takePlatformSample(run.world.nodes).accuracy?.mean ?? null,
    values: agreedValues(team, Object.keys(team.variables)),
    levels: readRecentLevels(run.world.nodes, run.world.nowUs),
    missedS,
    violation: run.checks.firstViolation?.checker ?? null,
  };
}
