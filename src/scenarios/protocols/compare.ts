/** One row of the comparison: the user's run, repeated under one protocol. */

import type { JobHost } from "#analysis/experiments/job-runner.ts";
import type { Run } from "#analysis/run/run.ts";
import type { ComparisonJob, ComparisonRow } from "#analysis/variants/protocol-comparison.ts";
import { runVariant } from "#analysis/variants/run-variant.ts";
import { varyRun } from "#analysis/variants/variation.ts";
import { assert, SECOND_US } from "#beam/base/index.ts";
import {
  costsOf,
  readObjectives,
  readRecentLevels,
  readSessions,
  readValuesInForce,
  type SessionReading,
  takePlatformSample,
} from "#mabeam/platform/index.ts";
import { platform } from "../platform/index.ts";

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
  const all = [...sessions.values()];
  return {
    protocol,
    ...costsOf(all),
    accepted: all.filter(({ isDecided, state }) => isDecided && state !== "rejected").length,
    accuracy: takePlatformSample(run.world.nodes).accuracy?.mean ?? null,
    values: readValuesInForce(run.world.nodes),
    levels: readRecentLevels(run.world.nodes, run.world.nowUs),
    missedS,
    violation: run.checks.firstViolation?.checker ?? null,
  };
}
