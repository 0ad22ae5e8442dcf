/** The subcommands for working on the simulator, whose code is in `testing/`. Listing them loads none of it. */

import type { Subcommand } from "#api/node/subcommand.ts";

export const SIMULATOR_TOOLS: readonly Subcommand[] = [
  {
    name: "conformance",
    summary: "run OTP scenarios from standard input and write their traces",
    load: async () => (await import("#testing/commands/conformance-command.ts")).conformanceCommand,
  },
  {
    name: "raft",
    summary: "drive a Raft cluster from a script, one command at a time",
    load: async () => (await import("#testing/commands/raft.ts")).raftCommand,
  },
  {
    name: "bench",
    summary: "benchmark messages, calls, spawns, restarts, timers and ETS tables against the BEAM",
    load: async () => (await import("#testing/commands/bench/bench.ts")).benchCommand,
  },
  {
    name: "speed",
    summary: "measure a scenario's speed against real time, with and without invariant checks",
    load: async () => (await import("#testing/commands/speed.ts")).speedCommand,
  },
  {
    name: "experiments",
    summary: "benchmark the background worker pool, or the shrinking of seeded bugs",
    load: async () => (await import("#testing/commands/experiments/experiments.ts")).experimentsCommand,
  },
  {
    name: "engines",
    summary: "check that Node, Chromium, Firefox and WebKit give identical hashes",
    load: async () => (await import("#testing/commands/engines/engines.ts")).enginesCommand,
  },
  {
    name: "travel",
    summary: "benchmark time travel (seek, step back) and check that it preserves the state hash",
    load: async () => (await import("#testing/commands/travel.ts")).travelCommand,
  },
];

export const loadNatsBenchmark = () => import("#testing/commands/nats-benchmark.ts");
