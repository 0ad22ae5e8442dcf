/** What the agent layer's processes do, in one sentence each, by module. */

export const AGENT_LAYER_PURPOSES: Readonly<Record<string, string>> = {
  agent_directory: "Lists this node’s agents and their status.",
  agent_manager: "Adds, moves and stops agents on request.",
  agent_replicas: "Keeps checkpoints of the agents of other nodes.",
  agent_states: "Saves what the agents have learnt, so that a restart keeps it.",
  comms: "Carries requests and published messages between agents.",
  comms_helper: "Helps to deliver requests between agents.",
  coordination_monitor: "Watches the progress of each proposal and participant.",
  learner: "Trains the model, and votes on its settings.",
  slo_monitor: "Checks whether the service-level objectives are met.",
  tuning_server: "Runs this node’s part of each trial of a new value.",
  variables: "Holds the agreed settings, and runs the votes that change them.",
};
