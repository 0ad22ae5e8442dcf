/**
 * Vector clocks for a selection of events, numbered 1, 2, 3 … on each host as log viewers expect.
 *
 * The hosts are the nodes, followed by the outside world, whose events are the inputs. The causal log gives each event's
 * causal past as stamps; a clock here counts the selected events of each host in that past. So the clocks of two selected
 * events agree with happened-before over the whole window, even when the path between them leads through unselected events.
 *
 * Invariants
 * - Records come in the order of `readWindow`: causes before effects.
 * - A host's own entry increases by one with each of its selected events. Events before the window count as 0.
 */

import { INPUT_NODE, type TraceRecord } from "#beam/kernel/index.ts";
import { CausalLog, NO_EVENT } from "../causality/causal-log.ts";

export interface ClockedEvent {
  /** Index of a node, or the number of nodes for the world outside. */
  readonly host: number;
  /** By host, the number of selected events in this event's causal past. */
  readonly clock: readonly number[];
  readonly atUs: number;
  /** Undefined for an input. */
  readonly record: TraceRecord | undefined;
  /** Place of the input in the journal, from 1; 0 for an event of a node. */
  readonly input: number;
}

export interface ClockRequest {
  readonly nodes: number;
  readonly records: readonly TraceRecord[];
  /** When each input took effect, in the order of the journal. */
  readonly inputTimesUs: readonly number[];
  /** The current time. Later inputs have not happened yet. */
  readonly untilUs: number;
  readonly isChosen: (record: TraceRecord) => boolean;
}

/** The selected events and the inputs with their clocks, in time order. An input precedes its effects. */
export function vectorClocks(request: ClockRequest): ClockedEvent[] {
  const { nodes, records, inputTimesUs, untilUs, isChosen } = request;
  const hosts = nodes + 1;
  const capacity = records.length + inputTimesUs.length + 1;
  const log = new CausalLog({ nodes: hosts, lines: hosts, capacity });
  const stamps = Array.from({ length: hosts }, (): number[] => []);
  const events: ClockedEvent[] = [];
  const clockOf = (at: number): number[] =>
    Array.from(log.clockOf(at), (stamp, host) => countUpTo(stamps[host] as readonly number[], stamp));
  const inputs = inputTimesUs
    .map((atUs, index) => ({ atUs, input: index + 1 }))
    .sort((a, b) => a.atUs - b.atUs || a.input - b.input);
  let next = 0;
  const addInputs = (limitUs: number): void => {
    for (; next < inputs.length; next++) {
      const { atUs, input } = inputs[next] as (typeof inputs)[number];
      if (atUs > limitUs) return;
      (stamps[nodes] as number[]).push(next + 1);
      inputOrdinals.set(input, log.append(nodes, nodes, next + 1, NO_EVENT));
      const clock = clockOf(inputOrdinals.get(input) as number);
      events.push({ host: nodes, clock, atUs, record: undefined, input });
    }
  };
  const inputOrdinals = new Map<number, number>();
  for (const record of records) {
    addInputs(record.timeUs);
    const { node, seq, timeUs: atUs, cause } = record;
    const known =
      cause === undefined
        ? NO_EVENT
        : cause.node === INPUT_NODE
          ? (inputOrdinals.get(cause.seq) ?? NO_EVENT)
          : log.find(cause.node, cause.seq);
    const at = log.append(node, node, seq, known);
    if (!isChosen(record)) continue;
    (stamps[node] as number[]).push(seq);
    events.push({ host: node, clock: clockOf(at), atUs, record, input: 0 });
  }
  addInputs(untilUs);
  return events;
}

/** How many of the ascending stamps are not larger than `stamp`. */
function countUpTo(stamps: readonly number[], stamp: number): number {
  let low = 0;
  let high = stamps.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((stamps[middle] as number) <= stamp) low = middle + 1;
    else high = middle;
  }
  return low;
}
