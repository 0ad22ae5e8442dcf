/** The invariant of the health monitor. */

import { nodeName } from "#beam/base/index.ts";
import { serverRule, serviceChanges } from "../checkers/index.ts";
import { HEALTH_MONITOR, type HealthState, healthStateOf } from "./health-state.ts";

export const silenceIsUnhealthy = serverRule<HealthState>(
  {
    id: "health_notices_silence",
    title: "Health check accuracy: a service whose check has timed out is reported as unhealthy.",
    source: "Liveness probes",
    appliesTo: ({ report }) => report?.services.some(({ status }) => status === "unhealthy") === true,
  },
  serviceChanges(HEALTH_MONITOR, healthStateOf),
  (before, { report, probes, timeoutUs }) => {
    if (report === null || report === before.report) return undefined;
    const statusOf = (name: string): string =>
      report.services.find((one) => one.name === name)?.status ?? "healthy";
    const missed = probes.find(
      ({ kind, name, askedUs }) =>
        kind !== "agent" &&
        report.atUs - (askedUs ?? report.atUs) >= timeoutUs &&
        statusOf(name) !== "unhealthy",
    );
    return (
      missed &&
      `${missed.name} on ${nodeName(report.node)} does not answer and is reported as ${statusOf(missed.name)}`
    );
  },
);
