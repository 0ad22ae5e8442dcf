/** The code and the supervisor of a managed registry: the tables' owner, the server, then the monitor (rest_for_one). */

import type { Module, Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor } from "#beam/otp/index.ts";
import { legacyBackend } from "../backends/legacy-backend.ts";
import { optimisedBackend } from "../backends/optimised-backend.ts";
import { partitionedBackend } from "../backends/partitioned-backend.ts";
import {
  backendModule,
  backendNamed,
  PROCESS_REGISTRY,
  REGISTRY_SUPERVISOR,
  TABLE_HOLDER,
} from "../index.ts";
import { BACKEND_MONITOR, backendMonitorModule } from "./backend-monitor.ts";
import { handleCommand } from "./commands.ts";
import { replicatedTarget } from "./replicated-target.ts";
import { createSwitchableBackend, type RegistryPolicy } from "./switchable-backend.ts";

const SUPERVISOR = "managed_registry_sup";

/** `costUs`: virtual time the server takes for a request; the node's usual time unless given. */
type Options = { readonly costUs?: number };

function worker(name: string, args: Term, options: Options = {}): ChildSpec {
  return { id: name, start: ["gen_server", "start_link", [name, args, { name, ...options }]] };
}

/** In addition to `REGISTRY_MODULES`. The policy's backends must include `table`. */
export function managedRegistryModules(policy: RegistryPolicy): readonly Module[] {
  const switchable = createSwitchableBackend(policy, (ctx, state, command) =>
    handleCommand(ctx, policy, state, command),
  );
  const supervisor = defineSupervisor(SUPERVISOR, (ctx, options: Options) => {
    const backends = [switchable, ...policy.backends.map((name) => backendNamed(ctx.code, name))];
    const children = [
      worker(
        TABLE_HOLDER,
        backends.flatMap(({ tables = [] }) => tables),
      ),
      worker(PROCESS_REGISTRY, { backend: "switchable", nodes: [] }, options),
      worker(BACKEND_MONITOR, null),
    ];
    return ["ok", [{ strategy: "rest_for_one" }, children]];
  });
  return [
    supervisor,
    backendMonitorModule,
    backendModule("switchable", switchable),
    backendModule("partitioned", partitionedBackend),
    backendModule("optimised", optimisedBackend),
    backendModule("legacy", legacyBackend),
    ...(policy.backends.includes("replicated") ? [backendModule("replicated", replicatedTarget)] : []),
  ];
}

/** Takes the place of `registryChild`. */
export function managedRegistryChild(options: Options = {}): ChildSpec {
  const args = [SUPERVISOR, options, { name: REGISTRY_SUPERVISOR }];
  return { id: REGISTRY_SUPERVISOR, start: ["supervisor", "start_link", args], type: "supervisor" };
}
