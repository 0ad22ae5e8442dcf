/** The inspector's page of a process: what it runs, holds, waits for, and why it last did something. */

import { formatCount, formatDuration, formatTime } from "#analysis/figures/numbers.ts";
import type { Run } from "#analysis/run/run.ts";
import { successorOf } from "#analysis/run/successor.ts";
import { listedUpTo, nodeName, pluralize } from "#beam/base/index.ts";
import {
  formatElixir,
  formatTerm,
  type Node,
  type Process,
  readElixirTable,
  type TableContents,
  type Term,
  type TraceRecord,
} from "#beam/kernel/index.ts";
import { callbackStateOf, entriesInRows, readSupervisor, serverStateOf } from "#beam/otp/index.ts";
import { parsePid } from "#beam/world/input.ts";
import type { Sequence } from "../assigns/sequence.ts";
import type { InspectorAction, InspectorAssigns, InspectorSection } from "../assigns/views.ts";
import { findBySerial } from "./find-by-serial.ts";
import { namesHeldBy } from "./name-lanes.ts";
import { levelOf, namesOf } from "./names.ts";
import { factsOf, statusOf } from "./process-facts.ts";
import { recentMessages } from "./process-messages.ts";
import { purposeOf } from "./process-purpose.ts";
import { toldRow } from "./told-rows.ts";
import { type WhyContext, whyOf } from "./why-rows.ts";
import { newsAbout } from "./why-subject.ts";

const LAST_EVENTS = 12;
const SEARCHED_EVENTS = 3_000;
const STATE_TEXT = 600;
const ELIXIR_STATE_TEXT = 2_000;
const CHILDREN_SHOWN = 30;
/** A string, which stays as it is, or a pid as `inspect` prints it: its first number is 0 on the reader's own node. */
const ELIXIR_PID = /"(?:[^"\\]|\\.)*"|#PID<(\d+)\.(\d+)\.0>/g;

/** Elixir terms get the dashboard's notation for pids, so that a pid in a message can be matched with the links beside it. */
export function inspectProcess(context: WhyContext, target: string): InspectorAssigns {
  const assigns = describeProcess(context, target);
  const id = parsePid(target);
  const home = id?.node ?? 0;
  const withPids = <Row extends object>(row: Row): Row => {
    if (!("text" in row) || typeof row.text !== "string") return row;
    const text = row.text.replace(ELIXIR_PID, (whole, node: string | undefined, serial: string) =>
      node === undefined ? whole : `<${nodeName(node === "0" ? home : Number(node) - 1)}.${serial}>`,
    );
    return text === row.text ? row : { ...row, text };
  };
  const { sections, why } = assigns;
  // Finding the messages reads every node's trace, so the page asks for them only while it shows them.
  const messages = id && context.params["messages"] === true ? messagesOf(context.run, id) : undefined;
  return {
    ...assigns,
    messages: messages && { ...messages, arrows: messages.arrows.map(withPids) },
    sections: sections.map((section) => ({ ...section, rows: section.rows.map(withPids) })),
    why: why && {
      ...why,
      steps: why.steps.map(withPids),
      story: { ...why.story, steps: why.story.steps.map(withPids) },
    },
  };
}

function messagesOf(run: Run, id: { readonly node: number; readonly serial: number }): Sequence {
  const node = run.world.nodes[id.node];
  const process = node && findBySerial(node, id.serial);
  return recentMessages(run, id, process !== undefined && isElixir(process));
}

function describeProcess(context: WhyContext, target: string): InspectorAssigns {
  const { run } = context;
  const id = parsePid(target);
  const node = id === undefined ? undefined : run.world.nodes[id.node];
  const process = id === undefined || node === undefined ? undefined : findBySerial(node, id.serial);
  const recent = id === undefined || node === undefined ? [] : recentEvents(run, id.node, id.serial);
  const last = newsAbout(run, ["pid"], target) ?? recent[0];
  const why = last === undefined ? null : whyOf(context, last);
  if (process === undefined || node === undefined) return gone(context, target, recent, why);
  const facts = factsOf(node, process);
  return {
    target,
    kind: "process",
    title: facts.label,
    subtitle: `${facts.kind} ${target} on ${node.name}${process.suspensions > 0 ? ", suspended" : ""}`,
    about: purposeOf(run.world, process),
    gone: null,
    facts: [
      {
        name: "Supervisor",
        value: facts.supervisor === undefined ? "none" : factsOf(node, facts.supervisor).label,
        target: facts.supervisor?.pid.toString() ?? null,
      },
      { name: "Registered as", value: registeredNames(run, process), target: null },
      ...[
        { name: "Node", value: node.name, target: node.name },
        { name: "Status", value: statusText(process), target: null },
        { name: "Behaviour", value: behaviourOf(process), target: null },
        { name: "Mailbox", value: `${process.mailboxLength} waiting`, target: null },
        { name: "Handled", value: pluralize(process.handled, "message"), target: null },
        { name: "Busy time", value: formatDuration(process.busyUs), target: null },
        { name: "Alive since", value: formatTime(process.spawnedAtUs), target: null },
        { name: "Restarts of this child", value: String(facts.restarts), target: null },
        { name: "Traps exits", value: process.trapExit ? "yes" : "no", target: null },
        ...(process.parent === undefined
          ? []
          : [{ name: "Spawned by", value: process.parent.toString(), target: process.parent.toString() }]),
      ].map((fact) => ({ ...fact, isDetail: true })),
    ],
    sections: [
      ...heldBy(process, node),
      ...tablesOf(node, process),
      mailboxOf(process, node),
      linksOf(process, namesOf(run).withName),
      eventsOf(context, recent),
    ],
    actions: actionsOf(process, target),
    why,
  };
}

function gone(
  context: WhyContext,
  target: string,
  recent: readonly TraceRecord[],
  why: InspectorAssigns["why"],
): InspectorAssigns {
  const next = successorOf(context.run, target);
  return {
    target,
    kind: "process",
    title: namesOf(context.run).childName(target) ?? `Process ${target}`,
    subtitle: "not alive",
    gone:
      next === undefined
        ? "This process has exited."
        : "This process has exited. Its supervisor has restarted it under a new pid.",
    facts: next === undefined ? [] : [{ name: "Restarted as", value: next, target: next }],
    sections: [eventsOf(context, recent)],
    actions: [],
    why,
  };
}

function registeredNames(run: Run, { pid, name }: Process): string {
  const names = [...new Set(namesHeldBy(run, pid))];
  return names.length > 0 ? listedUpTo(3, names) : formatTerm(name ?? "no name");
}

function statusText(process: Process): string {
  const status = statusOf(process);
  if (status !== "blocked") return status;
  return process.isHandling ? "blocked inside a handler" : "blocked, waiting for a message";
}

function isElixir(process: Process): boolean {
  return callbackStateOf(process)?.module.startsWith("Elixir.") ?? process.initialCall[0] === "elixir";
}

function behaviourOf(process: Process): string {
  const server = callbackStateOf(process);
  if (server !== undefined) return `${process.loop?.name}, module ${formatTerm(server.module)}`;
  if (isElixir(process)) return "Elixir process";
  const [module, fn] = process.initialCall;
  return process.loop?.name ?? `${module}:${fn}`;
}

/** For a supervisor, shows its flags and children instead of its internal tables. */
function heldBy(process: Process, node: Node): InspectorSection[] {
  const view = readSupervisor(process);
  if (view === undefined && isElixir(process)) {
    // A process that is not a server keeps its variables in its call frames.
    const server = callbackStateOf(process);
    const texts = server === undefined ? [] : [formatElixir(server.state, ELIXIR_STATE_TEXT, node)];
    return [
      {
        title: "State",
        rows: texts.map((text) => ({ text, detail: null, target: null })),
        empty: "No state.",
      },
    ];
  }
  if (view === undefined) return [stateOf((serverStateOf(process) ?? process).state)];
  const { module, strategy, intensity, period, autoShutdown, children } = view;
  const rows = children.slice(0, CHILDREN_SHOWN).map(({ id, pid, restart, type }) => ({
    text: `${formatTerm(id ?? type)} ${pid ?? "not running"}`,
    detail: restart,
    target: typeof pid === "object" ? pid.toString() : null,
  }));
  const title =
    rows.length < children.length ? `First ${rows.length} of ${children.length} children` : "Children";
  return [stateOf({ module, strategy, intensity, period, autoShutdown }), { title, rows, empty: "None." }];
}

function stateOf(state: Term): InspectorSection {
  const isRecord =
    typeof state === "object" && state !== null && !Array.isArray(state) && !ArrayBuffer.isView(state);
  const entries = isRecord ? Object.entries(state as { readonly [key: string]: Term }) : [];
  return {
    title: "State",
    rows: isRecord
      ? entries.map(([key, value]) => ({ text: key, detail: formatTerm(value, STATE_TEXT), target: null }))
      : [{ text: formatTerm(state, STATE_TEXT), detail: null, target: null }],
    empty: "No state.",
  };
}

function mailboxOf(process: Process, node: Node): InspectorSection {
  return {
    title: "Mailbox",
    rows: process.mail().map(({ from, body, atUs }) => ({
      text: isElixir(process) ? formatElixir(body, STATE_TEXT, node) : formatTerm(body),
      detail: `${from === undefined ? "" : `from ${from.toString()}, `}arrived ${formatTime(atUs)}`,
      target: from?.toString() ?? null,
    })),
    empty: "Empty.",
  };
}

function linksOf(process: Process, withName: (pid: string) => string): InspectorSection {
  const links = process.linkedPids().map((pid) => ({
    text: `linked to ${withName(pid.toString())}`,
    detail: null,
    target: pid.toString(),
  }));
  const monitors = process.monitored().map((object) => {
    const text = formatTerm(object as Term);
    return { text: `monitors ${withName(text)}`, detail: null, target: text.startsWith("<") ? text : null };
  });
  return { title: "Links and monitors", rows: [...links, ...monitors], empty: "None." };
}

function eventsOf({ run, params }: WhyContext, recent: readonly TraceRecord[]): InspectorSection {
  const { nameOf } = namesOf(run);
  return {
    title: "Last events",
    rows: recent.slice(0, LAST_EVENTS).map((record) => {
      const row = toldRow(run, record, levelOf(params["level"]), nameOf);
      return { text: row.text, detail: `${row.kind}, ${formatTime(row.atUs)}`, target: row.id };
    }),
    empty: "None in the retained trace.",
  };
}

function recentEvents(run: Run, nodeIndex: number, serial: number): TraceRecord[] {
  const trace = run.world.nodes[nodeIndex]?.trace;
  const found: TraceRecord[] = [];
  if (trace === undefined) return found;
  const oldest = Math.max(trace.oldest(), trace.seq - SEARCHED_EVENTS);
  for (let seq = trace.seq; seq >= oldest && found.length < LAST_EVENTS; seq--) {
    const record = trace.read(seq);
    if (record?.actor === serial) found.push(record);
  }
  return found;
}

function actionsOf(process: Process, target: string): InspectorAction[] {
  return [
    { label: "Kill", key: "K", danger: true, action: { kind: "kill_process", target, reason: "kill" } },
    { label: "Crash", key: "X", danger: true, action: { kind: "kill_process", target, reason: "crash" } },
    process.suspensions > 0
      ? { label: "Resume", key: "P", danger: false, action: { kind: "resume_process", target } }
      : { label: "Suspend", key: "P", danger: true, action: { kind: "suspend_process", target } },
  ];
}

// The ETS tables that a process owns, as sections of the inspector.

/** Of the tables in which the Elixir runtime keeps its own records. */
const RUNTIME_PREFIX = "$";
const TABLES_MAX = 20;
const ROWS_MAX = 50;
const ROW_LENGTH_MAX = 200;

function tablesOf(node: Node, process: Process): readonly InspectorSection[] {
  const isRegistry = callbackStateOf(process)?.module === "registry_partition";
  const asElixir = (term: Term): string => formatElixir(term, ROW_LENGTH_MAX, node);
  const sections: InspectorSection[] = [];
  for (const table of node.tables.values()) {
    if (table.owner !== process.pid) continue;
    const rows: [key: Term, value: Term][] = [];
    for (const row of table.rows) if (rows.push(row) === ROWS_MAX) break;
    const contents = { name: table.name, size: table.rows.size, rows };
    const ets = readElixirTable(table.name, rows[0]?.[1], ROWS_MAX);
    if (ets !== undefined) sections.push(sectionOf(ets, asElixir));
    else if (isRegistry) {
      // A Registry's other table is an index of the same entries.
      if (!table.name.endsWith(".entries")) continue;
      const entries = entriesInRows(rows);
      const size = entries.length + contents.size - rows.length;
      sections.push(sectionOf({ name: table.name, size, rows: entries.slice(0, ROWS_MAX) }, asTerm));
    } else if (!table.name.startsWith(RUNTIME_PREFIX)) sections.push(sectionOf(contents, asTerm));
    if (sections.length > TABLES_MAX)
      return sections.with(-1, { title: "More tables", rows: [], empty: `Only ${TABLES_MAX} are shown.` });
  }
  return sections;
}

function asTerm(term: Term): string {
  return formatTerm(term, ROW_LENGTH_MAX);
}

function sectionOf({ name, size, rows }: TableContents, write: (term: Term) => string): InspectorSection {
  const rest = size > rows.length ? [`and ${formatCount(size - rows.length)} more`] : [];
  return {
    title: `Table ${write(name)}`,
    rows: [...rows.map(write), ...rest].map((text) => ({ text, detail: null, target: null })),
    empty: "No rows.",
  };
}
