/**
 * A log for ShiViz (bestchai.bitbucket.io/shiviz): space-time diagrams from vector clocks.
 *
 * The first line is the regular expression of an event, the second the delimiter of executions (empty, as there is only
 * one), and then comes one line per event. Hosts are the nodes, and `outside` for the inputs.
 *
 * It includes messages between nodes (sent, and first handled), exits, node starts and stops, connections, inputs, and
 * narrated domain events. ShiViz lays out every event in memory, so a run without an archive gives only its newest
 * `EVENTS_MAX`. The clocks start at the first event that is written.
 */

import { EVENT_KIND, type EventKind, type TraceRecord } from "#beam/kernel/index.ts";
import { describeAction } from "#beam/world/input.ts";
import type { World } from "#beam/world/world.ts";
import { isNarrated } from "../narration/narrate.ts";
import type { Run } from "../run/run.ts";
import { emittedName } from "./event-name.ts";
import { chooseDescription } from "./private-values.ts";
import { type ProcessNames, processNames, readWindow } from "./trace-window.ts";
import { type ClockedEvent, vectorClocks } from "./vector-clocks.ts";

/** Above some thousands the diagram takes minutes to draw. */
const EVENTS_MAX = 2_000;

/** How ShiViz reads a line: virtual time, host, vector clock, text. */
export const SHIVIZ_LINE = "(?<time>\\S+) (?<host>\\S+) (?<clock>\\{.*?\\}) (?<event>.*)";

const ALWAYS: ReadonlySet<EventKind> = new Set<EventKind>([
  EVENT_KIND.boot,
  EVENT_KIND.exited,
  EVENT_KIND.net_sent,
  EVENT_KIND.node_down,
  EVENT_KIND.node_up,
  EVENT_KIND.input,
]);

export function writeShiviz(run: Run, hidesValues = false): string {
  const { world } = run;
  const all = readWindow(run, Number.POSITIVE_INFINITY).records;
  const isChosen = (record: TraceRecord): boolean => isExported(record, world);
  const records = run.archive ? all : all.slice(startOfNewest(all, EVENTS_MAX, isChosen));
  const names = processNames(world, records);
  const { inputs } = world;
  const inputTimesUs = inputs.map(({ atUs }) => atUs);
  const nodes = world.nodes.length;
  const events = vectorClocks({ nodes, records, inputTimesUs, untilUs: world.nowUs, isChosen });
  const hostNames = [...world.nodes.map(({ name }) => name), "outside"];
  const lines = events.map((event) => {
    const text =
      event.record === undefined
        ? inputText(world, event.input)
        : recordText(event.record, names, hidesValues);
    // An event is one line, and a value given by the user may contain line breaks.
    const oneLine = text.replace(/[\s\u0085]+/g, " ");
    return `${secondsText(event.atUs)} ${hostNames[event.host]} ${clockText(event, hostNames)} ${oneLine}`;
  });
  return `${[SHIVIZ_LINE, "", ...lines].join("\n")}\n`;
}

function isExported(record: TraceRecord, { scenario }: World): boolean {
  if (ALWAYS.has(record.kind)) return true;
  const name = emittedName(record);
  if (name !== undefined) return isNarrated(name, scenario.messages);
  return record.cause !== undefined && record.cause.node !== record.node;
}

/** Index of the record from which the window holds only the newest `eventsMax` selected events. */
function startOfNewest(
  records: readonly TraceRecord[],
  eventsMax: number,
  isChosen: (record: TraceRecord) => boolean,
): number {
  let count = 0;
  for (let i = records.length - 1; i >= 0; i--) {
    if (isChosen(records[i] as TraceRecord)) count++;
    if (count > eventsMax) return i + 1;
  }
  return 0;
}

function inputText({ inputs, actions }: World, number: number): string {
  const input = inputs[number - 1];
  return input === undefined
    ? `input ${number}`
    : `input ${number}: ${describeAction(input.action, actions)}`;
}

function recordText(record: TraceRecord, names: ProcessNames, hidesValues: boolean): string {
  const text = chooseDescription(hidesValues)(record);
  return record.actor === 0 ? text : `${names(record.node, record.actor)} ${text}`;
}

/** Omits zero entries, since a missing entry means 0. */
function clockText({ clock }: ClockedEvent, hostNames: readonly string[]): string {
  const heard = clock.flatMap((count, host) => (count === 0 ? [] : [`"${hostNames[host]}":${count}`]));
  return `{${heard.join(",")}}`;
}

function secondsText(us: number): string {
  return `${Math.floor(us / 1_000_000)}.${String(us % 1_000_000).padStart(6, "0")}`;
}
