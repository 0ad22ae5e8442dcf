/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "platform",
  title: "Multi-agent platform",
  provides: ["variables", "raft", "membership"],
  scenarios: [
    {
      id: "platform",
      title: "Multi-agent platform",
      group: "Multi-agent ML",
      summary:
        "Supervised agents on a simulated Elixir/OTP cluster train a neural network and vote on its hyperparameters through Raft.",
      keywords: ["MABEAM", "agent", "health", "fault injection", "batch_size", "voting", "telemetry"],
      position: 5,
      defaultSpeed: 1,
      opensWith: "overview",
    },
  ],
  pages: [
    {
      id: "overview",
      title: "Overview",
      hint: "Agent coordination, variable optimisation and telemetry on one screen",
      keywords: ["batch_size", "dashboard", "propose", "momentum", "home"],
      icon: "M3 3h6v8H3zM12 3h5v4h-5zM12 10h5v7h-5zM3 14h6v3H3z",
      group: "Overview",
      position: 10,
    },
    {
      id: "agents",
      title: "Agents",
      hint: "Status, metrics, votes and predictions of each agent, and its lifecycle",
      keywords: ["lifecycle", "predictions", "accuracy"],
      icon: "M10 2.5l6.5 3.75v7.5L10 17.5l-6.5-3.75v-7.5zM10 10v0",
      group: "Agents",
      position: 10,
    },
    {
      id: "data",
      title: "Data",
      hint: "Train the agents on your own CSV file",
      keywords: ["CSV", "upload", "import", "dataset", "own data", "penguins", "regression"],
      icon: "M3 4h14v12H3zM3 8h14M3 12h14M8 4v12",
      group: "Agents",
      position: 15,
    },
    {
      id: "registry",
      title: "Registry",
      hint: "Registered names of services and agents, with pids and metadata",
      keywords: ["ProcessRegistry", "names", "pid", "lookup"],
      icon: "M3 3h7l7 7-7 7-7-7zM7 7v0",
      group: "Runtime",
      position: 40,
    },
    {
      id: "services",
      title: "Services",
      hint: "Health, dependencies, configuration and fallback state",
      keywords: ["health", "ConfigServer", "EventStore", "dependencies"],
      icon: "M3 4h14v5H3zM3 11h14v5H3zM6 6.5v0M6 13.5v0",
      group: "Runtime",
      position: 50,
    },
    {
      id: "bottlenecks",
      title: "Bottlenecks",
      hint: "Hot calls with their latency, mailbox depth and staleness; Comms; the data service",
      icon: "M3 4h14l-5.5 6.5V16h-3v-5.5z",
      group: "Runtime",
      position: 55,
    },
    {
      id: "alerts",
      title: "Alerts",
      hint: "Alerts on coordination, and your own Prometheus rules",
      keywords: ["alarm", "firing", "threshold", "PromQL", "Prometheus rules"],
      icon: "M4 14h12l-1.5-2.5V8a4.5 4.5 0 00-9 0v3.5zM8.5 17h3",
      group: "Observe",
      position: 70,
    },
  ],
} as const satisfies FeatureManifest;
