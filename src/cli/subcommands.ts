/** The subcommands, in the order of the overview. Listing them loads none of their code. */

import type { FolderCommand } from "#api/node/folder-command.ts";
import type { Subcommand } from "#api/node/subcommand.ts";
import { COMMAND_LISTS } from "#catalog/generated/commands.ts";
import { SIMULATOR_TOOLS } from "#catalog/simulator-tools.ts";

const FIRST: readonly Subcommand[] = [
  {
    name: "serve",
    summary: "serve the dashboard on this machine",
    load: async () => (await import("./serve.ts")).serveCommand,
  },
  {
    name: "list",
    summary: "list or search the scenarios, and show features and their parameters",
    load: async () => (await import("./list.ts")).listCommand,
  },
  {
    name: "run",
    summary: "run a scenario or replay a journal at full speed and print its hash",
    load: async () => (await import("./run.ts")).runCommand,
  },
  {
    name: "measure",
    summary: "repeat a run over seeds and values, to find which value to set",
    load: async () => (await import("./measure/measure-command.ts")).measureCommand,
  },
  {
    name: "campaign",
    summary: "fuzz many seeds with random faults while checking all invariants",
    load: async () => (await import("./campaign/campaign.ts")).campaignCommand,
  },
];

const ELIXIR: readonly Subcommand[] = [
  {
    name: "iex",
    summary: "open an Elixir console on a node of a running scenario",
    load: async () => (await import("./iex/iex.ts")).iexCommand,
  },
  {
    name: "elixir",
    summary: "run an Elixir script on a simulated node",
    load: async () => (await import("./elixir.ts")).elixirCommand,
  },
  {
    name: "test",
    summary: "run ExUnit tests under many schedules, to find races",
    load: async () => (await import("./ex-unit/test-command.ts")).testCommand,
  },
  {
    name: "diagnose",
    summary: "find unsupervised processes, bottlenecks, unused backends, leaks and sleeps in Elixir code",
    load: async () => (await import("./diagnose/diagnose-command.ts")).diagnoseCommand,
  },
];

const TEACHING: readonly Subcommand[] = [
  {
    name: "lab",
    summary: "list the labs, check a solution, or grade a class",
    load: async () => (await import("./labs/lab-command.ts")).labCommand,
  },
  {
    name: "chapter",
    summary: "print a chapter of the course to edit, or check and publish your own",
    load: async () => (await import("./chapter/chapter-command.ts")).chapterCommand,
  },
];

const FURTHER: readonly Subcommand[] = [
  {
    name: "export",
    summary: "export a run: replay page, Perfetto, ShiViz, CSV, Prometheus, OTLP, ONNX, MLflow",
    load: async () => (await import("./export.ts")).exportCommand,
  },
  {
    name: "optimise",
    summary: "benchmark hyperparameter samplers on test functions: regret per trial over many seeds",
    load: async () => (await import("./optimise.ts")).optimiseCommand,
  },
  {
    name: "worker",
    summary: "take jobs of campaign, measure, optimise and roadmap from a NATS server",
    load: async () => (await import("./nats/worker-command.ts")).workerCommand,
  },
  {
    name: "alerts",
    summary: "evaluate Prometheus alert rules on a run's metrics, or export the platform's rules",
    load: async () => (await import("./alerts.ts")).alertsCommand,
  },
  {
    name: "history",
    summary: "export a run's client history as JSON lines, or check it for linearizability",
    load: async () => (await import("./history.ts")).historyCommand,
  },
];

function withContext({ name, summary, load }: FolderCommand): Subcommand {
  return {
    name,
    summary,
    async load() {
      const { usage, run } = await load();
      return {
        usage,
        run: async (args) => run(args, (await import("./command-context.ts")).COMMAND_CONTEXT),
      };
    },
  };
}

function listedAfter(name: string | undefined): readonly Subcommand[] {
  return COMMAND_LISTS.flat()
    .filter((command) => command.listedAfter === name)
    .map(withContext)
    .flatMap(withFollowers);
}

function withFollowers(subcommand: Subcommand): readonly Subcommand[] {
  return [subcommand, ...listedAfter(subcommand.name)];
}

export interface SubcommandGroup {
  readonly title: string;
  readonly subcommands: readonly Subcommand[];
}

/** What `mabeam --help` lists, beginning with what most users need. */
export const FOR_USERS: readonly SubcommandGroup[] = [
  { title: "Start here", subcommands: FIRST.flatMap(withFollowers) },
  { title: "Your Elixir", subcommands: ELIXIR.flatMap(withFollowers) },
  { title: "Teaching", subcommands: TEACHING.flatMap(withFollowers) },
  {
    title: "Tables, exports, NATS and Kubernetes",
    subcommands: [...listedAfter(undefined), ...FURTHER.flatMap(withFollowers)],
  },
];

/** What `mabeam --help --all` lists. */
export const ALL_GROUPS: readonly SubcommandGroup[] = [
  ...FOR_USERS,
  { title: "For working on the simulator", subcommands: SIMULATOR_TOOLS },
];

export const SUBCOMMANDS: readonly Subcommand[] = ALL_GROUPS.flatMap(({ subcommands }) => subcommands);
