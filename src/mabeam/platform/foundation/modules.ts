/** The code of the Foundation, and the health checks that make the platform's existing servers services. */

import type { Module, Term } from "#beam/kernel/index.ts";
import { createAlertsModule } from "#foundation/alerts/index.ts";
import { configServerModule } from "#foundation/config/index.ts";
import { CONSENSUS, type ConsensusState, leaderOf } from "#foundation/consensus/index.ts";
import { eventStoreService } from "#foundation/event-store/index.ts";
import { createHealthMonitor, healthAlertsSource } from "#foundation/health/index.ts";
import { PROCESS_REGISTRY, REGISTRY_MODULES } from "#foundation/registry/index.ts";
import { asService, HEALTHY, type ServiceHooks } from "#foundation/service/index.ts";
import { serviceRegistryModule } from "#foundation/service-discovery/index.ts";
import { FLAGGED_SERVER_MODULES } from "#foundation/spawn-sites/index.ts";
import { telemetryModule } from "#foundation/telemetry/index.ts";
import { AGENT_DIRECTORY, AGENT_STATES } from "../../agents/core/index.ts";
import { type CoordinatorState, VARIABLES } from "../../coordination/index.ts";
import { isBeingMeasured } from "../../tuning/processes/progress.ts";
import { isUndecidedOrPending } from "../../variables/index.ts";
import { HEALTH_CALLS } from "../calls/health-calls.ts";
import { MANAGED_REGISTRY_MODULES } from "../registry/modules.ts";
import { foundationSupervisor } from "./supervisor.ts";

const consensusHooks: ServiceHooks<ConsensusState> = {
  health: (_ctx, { raft }) =>
    leaderOf(raft) === null
      ? {
          status: "degraded",
          reason: "no leader",
          conditions: [{ rule: "no_leader", subject: "cluster", value: 1 }],
        }
      : HEALTHY,
};

const variablesHooks: ServiceHooks<CoordinatorState> = {
  health(ctx, { view, outstanding }) {
    const subjects = view.proposals
      .filter((one) => isUndecidedOrPending(one.state) && !isBeingMeasured(ctx, view, one))
      .map(({ number }) => `proposal ${number}`);
    // Without a leader a proposal does not even reach the log.
    if (outstanding.some(({ key }) => key.startsWith("open:")))
      subjects.push(`new proposal on ${ctx.nodeName}`);
    return {
      ...HEALTHY,
      conditions: subjects.map((subject) => ({ rule: "proposal_stalled", subject, value: 1 })),
    };
  },
};

const HOOKS = new Map<string, object>([
  [PROCESS_REGISTRY, {}],
  [CONSENSUS, consensusHooks],
  [VARIABLES, variablesHooks],
  [AGENT_DIRECTORY, {}],
  [AGENT_STATES, {}],
]);

/** The same code, in which consensus, the servers of the agent layer and those in `others` follow the service behaviour. */
export function withServiceBehaviour(
  modules: readonly Module[],
  others: readonly string[] = [],
): readonly Module[] {
  return Array.from(new Set(modules), (module) => {
    const hooks = HOOKS.get(module.name) ?? (others.includes(module.name) ? {} : undefined);
    const isWrapped = "serviceHooks" in (module.callbacks ?? {});
    return hooks === undefined || isWrapped ? module : asService(module, hooks as ServiceHooks<Term>);
  });
}

/** Takes the place of `FOUNDATION_MODULES`. */
export const PLATFORM_FOUNDATION_MODULES: readonly Module[] = [
  foundationSupervisor,
  ...FLAGGED_SERVER_MODULES,
  asService(telemetryModule),
  ...withServiceBehaviour(REGISTRY_MODULES),
  ...MANAGED_REGISTRY_MODULES,
  serviceRegistryModule,
  eventStoreService,
  configServerModule,
  createHealthMonitor(HEALTH_CALLS),
  asService(createAlertsModule(healthAlertsSource)),
];
