/** Entries that an empty console offers, with the names of processes that run on its node. */

import { formatTerm, type Node, type Process } from "../../engine/kernel/index.ts";
import { serverStateOf } from "../../engine/otp/index.ts";
import { readTree, type TreeRow } from "../../engine/world/read-tree.ts";
import { PLATFORM_ROOT } from "../../platform/cluster/index.ts";
import { AGENT_STATES } from "../../platform/mabeam/agents/index.ts";
import type { ConsoleExample } from "../assigns/console.ts";
import { ROADMAP_SNIPPETS } from "./roadmap-snippets.ts";

const PLATFORM = [ROADMAP_SNIPPETS.consensus, ROADMAP_SNIPPETS.discovery, ROADMAP_SNIPPETS.events];

const OWN_SERVER: ConsoleExample = {
  title: "Define a server and call it",
  text: `defmodule Tally do
  use GenServer
  def init(count), do: {:ok, count}
  def handle_call(:next, _from, count), do: {:reply, count + 1, count + 1}
end

{:ok, tally} = GenServer.start(Tally, 0)
GenServer.call(tally, :next)`,
};

const SHORT_STATE_LENGTH = 200;

function hasShortState({ process }: TreeRow): boolean {
  const state = process && serverStateOf(process)?.state;
  return (state ?? null) !== null && formatTerm(state, SHORT_STATE_LENGTH + 1).length <= SHORT_STATE_LENGTH;
}

export function examplesFor(node: Node): readonly ConsoleExample[] {
  return [...(node.code.has(PLATFORM_ROOT) ? PLATFORM : []), ...aboutProcesses(node), OWN_SERVER];
}

function aboutProcesses(node: Node): readonly ConsoleExample[] {
  const names = new Map([...node.names].map(([name, pid]) => [pid, atomText(name)]));
  const rows = node.up ? readTree(node).rows : [];
  /** One with a name is preferred, because its pid changes when it restarts. */
  const choose = (isWanted: (row: TreeRow) => boolean): Process | undefined => {
    const processes = rows.flatMap((row) => (isWanted(row) ? (row.process ?? []) : []));
    return processes.find((process) => names.has(process.pid)) ?? processes[0];
  };
  const about = (process: Process | undefined, title: string, write: (server: string) => string) =>
    process === undefined
      ? []
      : { title, text: write(names.get(process.pid) ?? `pid(0, ${process.pid.serial}, 0)`) };
  const supervisor = choose(({ kind }) => kind === "supervisor");
  const anyServer = choose(({ kind, process }) => kind === "worker" && process?.loop !== undefined);
  const server =
    choose(({ label }) => label === AGENT_STATES) ??
    choose((row) => row.kind === "worker" && hasShortState(row)) ??
    anyServer;
  // The cluster diagram draws the agents, so the death of one shows.
  const agent = choose(({ label }) => /^agent_\d+$/.test(label));
  const victim = agent ?? anyServer ?? choose(({ kind }) => kind === "worker");
  const pidOf = (text: string): string => (text.startsWith("pid(") ? text : `Process.whereis(${text})`);
  return [
    about(supervisor, "List a supervisor's children", (name) => `Supervisor.which_children(${name})`),
    about(server, "Read a server's state", (name) => `:sys.get_state(${name})`),
    about(victim, "Kill a supervised process", (name) => `Process.exit(${pidOf(name)}, :kill)`),
  ].flat();
}

function atomText(name: string): string {
  if (/^Elixir(?:\.[A-Z]\w*)+$/.test(name)) return name.slice("Elixir.".length);
  return /^[a-zA-Z_][\w@]*$/.test(name) ? `:${name}` : `:${JSON.stringify(name).replaceAll("#", "\\#")}`;
}
