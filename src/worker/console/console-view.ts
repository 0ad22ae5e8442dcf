/** The transcript of a node's console at the moment shown. It needs no Elixir. */

import { succeededEntries } from "#analysis/console/succeeded-entries.ts";
import { newestOfEachKind, nextEntryNumber, readTranscript } from "#analysis/console/transcript.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Kill } from "#analysis/timeline/exchanges.ts";
import { labelNode } from "#beam/base/index.ts";
import { formatTerm, type Node, type Process } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { consoleSessionOf } from "#beam/world/console.ts";
import { describeDeadlock } from "#beam/world/deadlock.ts";
import { readTree, type TreeRow } from "#beam/world/read-tree.ts";
import { AGENT_STATES } from "#mabeam/agents/core/index.ts";
import { PLATFORM_ROOT } from "#mabeam/platform/index.ts";
import type { ConsoleExample, ConsoleLine } from "../assigns/console.ts";
import { type LiveView, textParam } from "../live-view.ts";
import { isWaiting } from "./requests.ts";
import { ROADMAP_SNIPPETS } from "./roadmap-snippets.ts";

/**
 * Entries, results and writes that the page shows.
 *
 * @limit Console
 */
const LINES_MAX = 400;
/**
 * Characters of the transcript that the page shows.
 *
 * @limit Console
 */
const CHARACTERS_MAX = 100_000;
/** Finding names for the examples walks all of a node's processes. */
const EXAMPLES_EVERY_US = 1_000_000;

export function createConsoleView(): LiveView<"console"> {
  let found = { key: "", examples: [] as readonly ConsoleExample[] };
  const suggest = createSuggester();
  return {
    name: "console",
    render(run, _driving, params, timeline) {
      const { nodes, nowUs } = run.world;
      const node = nodeFor(run, textParam(params, "node"));
      const transcript = readTranscript(nodes, node);
      const lines = consoleSessionOf(node)
        ? newestOfEachKind(transcript.lines, newest)
        : newest(transcript.lines);
      const hasExamples =
        consoleSessionOf(node) === undefined && (lines.length === 0 || params["examples"] === true);
      const key = `${node.name} ${node.names.size} ${Math.floor(nowUs / EXAMPLES_EVERY_US)}`;
      if (hasExamples && key !== found.key) found = { key, examples: examplesFor(node) };
      const kills = timeline?.exchanges?.kills() ?? [];
      const isOwnOnly = consoleSessionOf(node) !== undefined;
      const present = (all: readonly ConsoleLine[], isLater: boolean): readonly ConsoleLine[] => {
        const some = isOwnOnly ? all.filter((line) => line.node === node.name) : all;
        const own = kills.filter((kill) => kill.isLater === isLater);
        return withSource(joinOutput(withNotices(some, own)), node);
      };
      const later = present(newest(timeline?.exchanges?.laterLines(node, transcript.lines) ?? []), true);
      return {
        node: node.name,
        nodes: nodes.map(({ name, index, up, paused }) => ({
          name,
          label: labelNode(index, run.world.scenario.outsideNode),
          status: up ? (paused ? "paused" : "up") : "down",
        })),
        lines: withDeadlocks(present(lines, false), run, node),
        ...(later.length > 0 && { laterLines: later }),
        ...(consoleSessionOf(node) && {
          reachedInputs: run.notes.map(({ record, context }) => ({ ...record, ...context })),
        }),
        hasEarlierLines: lines.length < transcript.lines.length,
        nextNumber: nextEntryNumber(node),
        isWaiting: isWaiting(run, node, transcript),
        ...(!Number.isFinite(run.world.nextTimeUs()) && { isIdle: true as const }),
        ...(run.deadlocks.lasting && { hasDeadlock: true as const }),
        ...(node.code.has(PLATFORM_ROOT) && { hasPlatform: true as const }),
        examples: hasExamples ? found.examples : [],
        suggestions: suggest(node, transcript.lines),
      };
    },
  };
}

/** Without a choice it is the node of the first entry, so that a link opens on its own lines. */
function nodeFor({ world }: Run, chosen: string): Node {
  const named = (name: string | undefined): Node | undefined =>
    world.nodes.find((node) => node.name === name);
  const first = world.givenInputs().find(({ action }) => action.kind === "console");
  return named(chosen) ?? named(first?.action.target) ?? (world.nodes[0] as Node);
}

function newest(lines: readonly ConsoleLine[]): readonly ConsoleLine[] {
  let characters = 0;
  const lastTooMany = lines.findLastIndex(({ text }) => {
    characters += text.length;
    return characters > CHARACTERS_MAX;
  });
  return lines.slice(lastTooMany + 1).slice(-LINES_MAX);
}

const isPlain = ({ figure, lint }: ConsoleLine): boolean => figure === undefined && lint === undefined;

/** `IO.write` continues the line before it. */
function joinOutput(lines: readonly ConsoleLine[]): readonly ConsoleLine[] {
  const joined: ConsoleLine[] = [];
  for (const line of lines) {
    const last = joined.at(-1);
    const isOutput = line.kind === "stdio" || line.kind === "stderr";
    if (isOutput && last?.kind === line.kind && last.node === line.node && isPlain(last) && isPlain(line))
      joined[joined.length - 1] = { ...last, text: last.text + line.text };
    else joined.push(line);
  }
  return joined;
}

// What the console's view adds in a session: kills, which lines belong to the source, and what to enter next.

/** A path may have spaces, so it is found by its end. */
const END_OF_PLACE = /\.exs?(?=:(\d+))/g;

function placeIn({ kind, text }: ConsoleLine, files: ReadonlySet<string>): ConsoleLine["place"] {
  const start = kind === "error" ? 0 : text.search(/^warning: |\[error\] /m);
  if (kind === "entry" || kind === "result" || start === -1) return undefined;
  for (const match of text.slice(start).matchAll(END_OF_PLACE)) {
    const end = start + match.index + match[0].length;
    const [file] = [...files].filter((one) => text.endsWith(one, end)).sort((a, b) => b.length - a.length);
    if (file !== undefined) return { file, line: Number(match[1]) };
  }
  return undefined;
}

function withSource(lines: readonly ConsoleLine[], node: Node): readonly ConsoleLine[] {
  const session = consoleSessionOf(node);
  if (session === undefined) return lines;
  return lines.map((line) => {
    if (line.kind === "entry" && line.text === session.scriptEntries[line.number - 1])
      return { ...line, isScript: true };
    // The editor marks all lints at once.
    const place = line.lint ? undefined : placeIn(line, session.files);
    return place === undefined ? line : { ...line, place };
  });
}

/** What `clear/0` prints (elixir/library/console/session.ex). The page needs no escape codes to clear its console. */
const CANNOT_CLEAR = "Cannot clear the screen because ANSI escape codes are not enabled on this shell\n";

/** Adds a notice for each kill, and puts one in place of the output of `clear/0`. */
function withNotices(lines: readonly ConsoleLine[], kills: readonly Kill[]): readonly ConsoleLine[] {
  const all = lines.map(
    (line): ConsoleLine =>
      line.text === CANNOT_CLEAR ? { ...line, kind: "notice", text: "", isClear: true } : line,
  );
  for (const { id, atUs, node, name } of kills) {
    const next = all.findIndex((line) => !line.isKill && (line.atUs >= atUs || line.status === "queued"));
    const notice: ConsoleLine = {
      id,
      atUs,
      node,
      kind: "notice",
      number: 0,
      text: `You killed ${name}.`,
      isKill: true,
    };
    all.splice(next === -1 ? all.length : next, 0, notice);
  }
  return all;
}

/** Adds a notice for each deadlock. In a scenario, those from before the console's first line are left out. */
function withDeadlocks(
  lines: readonly ConsoleLine[],
  { deadlocks }: Run,
  node: Node,
): readonly ConsoleLine[] {
  const all = [...lines];
  for (const deadlock of deadlocks.found) {
    const { atUs, members } = deadlock;
    const after = all.findLastIndex((line) => line.atUs <= atUs && line.status !== "queued");
    if (after === -1 && consoleSessionOf(node) === undefined) continue;
    const id = `deadlock ${atUs} ${members[0]?.pid}`;
    all.splice(after + 1, 0, {
      id,
      atUs,
      node: node.name,
      kind: "notice",
      number: 0,
      text: describeDeadlock(deadlock),
    });
  }
  return all;
}

/** Suggesting reads all the source, so it is repeated only when the entries or the processes have changed. */
function createSuggester(): (node: Node, lines: readonly ConsoleLine[]) => readonly string[] {
  let last: { node: Node; key: string; texts: readonly string[] } | undefined;
  return (node, lines) => {
    const session = consoleSessionOf(node);
    if (session === undefined) return [];
    const entries = succeededEntries(lines);
    const processes = node.processes();
    const key = [node.names.size, processes.length, processes.at(-1)?.pid.serial, ...entries].join();
    if (last?.node !== node || last.key !== key) last = { node, key, texts: session.suggest(node, entries) };
    return last.texts;
  };
}

// Entries that an empty console offers, with the names of processes that run on its node.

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

function examplesFor(node: Node): readonly ConsoleExample[] {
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
