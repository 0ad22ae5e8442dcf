/** What a process does, in one sentence. A scenario or feature describes its own modules in `purposes`. */

import { formatTerm, type Process } from "../../engine/kernel/index.ts";
import { callbackStateOf, isSupervisor } from "../../engine/otp/index.ts";
import type { World } from "../../engine/world/world.ts";

/** The services that scenarios share, by module. */
const PURPOSES: Readonly<Record<string, string>> = {
  agent_directory: "Lists this node’s agents and their status.",
  agent_manager: "Adds, moves and stops agents on request.",
  agent_replicas: "Keeps checkpoints of the agents of other nodes.",
  agent_states: "Saves what the agents have learnt, so that a restart keeps it.",
  alerts: "Raises an alert when a metric crosses its threshold.",
  backend_monitor: "Checks the registry’s backend, and switches it when needed.",
  circuit_breakers: "Stops calls to a service that keeps failing.",
  comms: "Carries requests and published messages between agents.",
  comms_helper: "Helps to deliver requests between agents.",
  config_server: "Validates the settings, and shares them with the other nodes.",
  consensus: "Agrees with the other nodes on one log of decisions, using Raft.",
  coordination_monitor: "Watches the progress of each proposal and participant.",
  copy_keeper: "Starts and stops processes on this node for the distributed supervisor.",
  data_pool: "Lends a limited number of connections for loading data.",
  distributed_supervisor: "Keeps each of its children running on one node of the cluster.",
  event_store: "Keeps this node’s recent events in order.",
  feature_flags: "Holds the flags that switch the roadmap’s fixes on and off.",
  flagged_servers: "Moves servers under supervision, or out of it, when their flag changes.",
  health_monitor: "Checks that each service still answers.",
  learner: "Trains the model, and votes on its settings.",
  process_registry: "Maps names to processes, so that others find them after a restart.",
  rate_limits: "Limits how often a service may be called.",
  registry_bench: "Runs the registry’s drills and benchmarks.",
  registry_partition: "Keeps a Registry’s names, and is linked to their holders.",
  registry_tables: "Owns the registry’s tables, so that they survive a crash of the registry.",
  root: "Starts this node’s supervision tree.",
  service_registry: "Lets processes look a service up, or wait for it.",
  slo_monitor: "Checks whether the service-level objectives are met.",
  telemetry: "Turns this node’s events into metrics.",
  test_runner: "Runs test suites on the live system.",
  tuning_server: "Runs this node’s part of each trial of a new value.",
  variables: "Holds the agreed settings, and runs the votes that change them.",
};

export function purposeOf({ scenario }: World, process: Process): string {
  if (isSupervisor(process))
    return "Supervises the processes below it, and decides which to restart after a crash.";
  const server = callbackStateOf(process)?.module;
  const module = server ?? process.loop?.name ?? process.initialCall[0];
  const described = [scenario.messages?.purposes ?? {}, PURPOSES].find((all) => Object.hasOwn(all, module));
  if (described !== undefined) return described[module] as string;
  return server === undefined
    ? "Runs a function until that returns or crashes."
    : `Holds a state, and handles one message at a time with the callbacks of ${formatTerm(server)}.`;
}
