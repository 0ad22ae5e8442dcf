/** How an Elixir application shows in the event log, the charts and the summary. */

import { formatElixir, formatTerm, isTagged, type Node, type Term } from "#beam/kernel/index.ts";
import { callbackStateOf } from "#beam/otp/index.ts";
import { CONSOLE_EVENT, type ConsoleFact } from "#beam/world/console.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { DeclaredMessages, Messages } from "#beam/world/messages.ts";
import { readTree, type TreeRow } from "#beam/world/read-tree.ts";
import type { ScenarioChart } from "#beam/world/scenario.ts";
import {
  type CompiledProject,
  NODEDOWN_EVENT,
  NODEUP_EVENT,
  OUTPUT_EVENT,
  outputTextOf,
  printValue,
  TELEMETRY_EVENT,
  telemetryOn,
} from "#elixir/index.ts";

const LINES_MAX = 8;
const STATE_LENGTH_MAX = 200;

/** Without the logger's time, which every view of events has already, and without colours. */
const lineOf = ({ data }: DomainEvent): string =>
  outputTextOf(data)
    .replace(/\p{Cc}(?<!\s)\[[\d;]*m/gu, "")
    .trim()
    .replace(/^\d\d:\d\d:\d\d\.\d{3} /, "");

const isRoutine = (event: DomainEvent): boolean => lineOf(event).slice(0, 200).includes("[debug] ");

const NODEDOWN_CAUSES = {
  timeout: "the net tick timed out",
  crash: "that node stopped",
  disconnect: "the program disconnected them",
  overlap: ":global prevents overlapping partitions",
};

export const CONNECTION_MESSAGES: DeclaredMessages = {
  [NODEUP_EVENT]: { operator: "{node} is connected to {peer}.", importance: 2 },
  [NODEDOWN_EVENT]: {
    operator: "{node} lost its connection to {peer}, because {why}.",
    importance: 2,
    fields: ({ data }) => ({ peer: data.peer, why: NODEDOWN_CAUSES[data.cause] }),
  },
};

const CONSOLE_LINE_LENGTH_MAX = 200;

function consoleLineOf({ kind, number, text }: ConsoleFact): string {
  const start = text.slice(0, CONSOLE_LINE_LENGTH_MAX).replace(/\s+/g, " ");
  const line = text.length > CONSOLE_LINE_LENGTH_MAX ? `${start}…` : start;
  if (number === 0) return line;
  if (kind === "entry") return `iex(${number})> ${line}`;
  if (kind === "error") return `entry ${number} failed with ${line}`;
  return line === "" ? `entry ${number} ended` : `entry ${number} returned ${line}`;
}

export function messagesOf(program: CompiledProject["program"]): Messages {
  const formatValue = (term: Term, limit: number): string =>
    formatTerm(printValue(term, limit, program) ?? term, limit);
  return {
    formatValue,
    en: {
      "otp.child_start_failed": {
        operator: "On {node}, {id} could not be started: {reason}.",
        // Programs look a child up by trying to start it.
        importance: ({ data }) => (isTagged(data.reason, "already_started") ? 1 : 2),
      },
      ...CONNECTION_MESSAGES,
      [CONSOLE_EVENT]: {
        operator: "{node}: {text}",
        fields: ({ data }) => ({ text: consoleLineOf(data) }),
      },
      [OUTPUT_EVENT]: {
        operator: "{node}: {text}",
        importance: (event) => (isRoutine(event) ? 1 : 2),
        fields: (event) => ({ text: lineOf(event).replace(/\s*\n\s*/g, " ") }),
      },
      [TELEMETRY_EVENT]: {
        operator: "{node}: telemetry event {event} with {measurements} and {metadata}",
        fields: ({ data }) => {
          const { event, measurements, metadata } = data;
          return {
            event,
            measurements: formatValue(measurements, 120),
            metadata: formatValue(metadata, 120),
          };
        },
      },
    } satisfies DeclaredMessages,
  };
}

function countsOf(nodes: readonly Node[]): (readonly [string, number])[] {
  const counts = new Map<string, number>();
  for (const [event, count] of nodes.flatMap(telemetryOn))
    counts.set(event, (counts.get(event) ?? 0) + count);
  return [...counts];
}

/** For exports and claims. The Telemetry page draws each event by itself instead. */
export const TELEMETRY_CHART: ScenarioChart = {
  id: "telemetry_events",
  title: "Telemetry events",
  unit: "per s",
  kind: "count",
  read: (nodes) => Object.fromEntries(countsOf(nodes).slice(0, LINES_MAX)),
};

function rowOf({ label, depth, process, child, supervisor }: TreeRow, node: Node): object {
  const server = process && callbackStateOf(process);
  const state = server === undefined ? "" : formatElixir(server.state, STATE_LENGTH_MAX, node);
  return {
    process: "  ".repeat(depth - 1) + label,
    pid: process?.pid.toString() ?? "not running",
    restarts: child?.restarts ?? 0,
    state: supervisor?.strategy ?? state,
  };
}

/** Each node's supervision trees with the servers' states, and how often each telemetry event was executed. */
export function summaryOf(nodes: readonly Node[]): object {
  const trees = nodes.map((node) => [
    node.name,
    node.up ? readTree(node).rows.map((row) => rowOf(row, node)) : "down",
  ]);
  const telemetry = countsOf(nodes).map(([event, count]) => ({ event, count }));
  return { ...Object.fromEntries(trees), ...(telemetry.length > 0 && { telemetry }) };
}
