/**
 * Supervisor of the registry: the holder of the tables, then the server.
 *
 * rest_for_one: the server may die alone, and its entries stay; when the holder dies the tables are gone, and the
 * server has to begin anew.
 */

import type { Context } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor } from "#beam/otp/index.ts";
import type { BackendName } from "./backends/backend-module.ts";
import { TABLE_HOLDER } from "./backends/registry-tables.ts";
import { PROCESS_REGISTRY } from "./registry-state.ts";

/** Module and local name of the supervisor. */
export const REGISTRY_SUPERVISOR = "registry_sup";

/** How a node's registry is started. */
export type RegistryConfig = {
  /** Default: `table`. The other backends run under `managed-registry`. */
  readonly backend?: Extract<BackendName, "map" | "table" | "replicated">;
  /** `replicated` only: indexes of the nodes that share their names, including this one. */
  readonly nodes?: readonly number[];
  /** Virtual time that the server takes per request. Default: the node's usual cost. */
  readonly costUs?: number;
};

export const registrySupervisorModule = defineSupervisor(
  REGISTRY_SUPERVISOR,
  (_ctx: Context, { backend = "table", nodes = [], costUs }: RegistryConfig) => {
    const holder = worker(TABLE_HOLDER, null);
    const server = worker(PROCESS_REGISTRY, { backend, nodes }, costUs);
    return ["ok", [{ strategy: "rest_for_one" }, backend === "table" ? [holder, server] : [server]]];
  },
);

/** The registry of a node, to be put under its root supervisor. */
export function registryChild(config: RegistryConfig = {}): ChildSpec {
  const start = [
    "supervisor",
    "start_link",
    [REGISTRY_SUPERVISOR, config, { name: REGISTRY_SUPERVISOR }],
  ] as const;
  return { id: REGISTRY_SUPERVISOR, start, type: "supervisor" };
}

type ServerArgs = Required<Pick<RegistryConfig, "backend" | "nodes">>;

function worker(module: string, args: ServerArgs | null, costUs?: number): ChildSpec {
  const options = costUs === undefined ? { name: module } : { name: module, costUs };
  return { id: module, start: ["gen_server", "start_link", [module, args, options]] };
}
