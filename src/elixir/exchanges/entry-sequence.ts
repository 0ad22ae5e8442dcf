/** An exchange as a sequence diagram, and as a count for the transcript. */

import { type Participant, type SequenceArrow, withSharedLifeline } from "#analysis/console/sequence.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import type { EntrySequence, Kill } from "#analysis/timeline/exchanges.ts";
import { nodeName, pluralize } from "#beam/base/index.ts";
import type { Node, Pid, Term } from "#beam/kernel/index.ts";
import { isOrderly, isRpcResult } from "#beam/otp/index.ts";
import { type Exchange, STEPS_MAX, type Step } from "./exchange-log.ts";
import { identityOf } from "./identities.ts";
import { stepText } from "./step-text.ts";
import { isSpawn, type VisibleStep, visibleSteps } from "./visible-steps.ts";

/** A diagram of more than `above` steps opens with its `first` and `last` ones. */
const FOLD = { above: 50, first: 20, last: 8 } as const;
/**
 * Lifelines of an entry's sequence diagram. Further processes share the last one.
 *
 * @limit Console
 */
const LIFELINES_MAX = 13;

/** Printing runs Elixir code, and a view asks in every frame. */
const texts = new WeakMap<Step, string>();
const readings = new WeakMap<Exchange, { readonly key: string; readonly steps: readonly VisibleStep[] }>();

function stepsOf(exchange: Exchange): readonly VisibleStep[] {
  const key = `${exchange.steps.length} ${exchange.spanCount}`;
  const known = readings.get(exchange);
  if (known?.key === key) return known.steps;
  const steps = visibleSteps(exchange);
  readings.set(exchange, { key, steps });
  return steps;
}

const isTruncated = (exchange: Exchange): boolean =>
  exchange.truncatedAt !== undefined || stepsOf(exchange).length > STEPS_MAX;

/** Undefined for the exchange of an entry. */
export function killOf(exchange: Exchange, nodes: readonly Node[]): Kill | undefined {
  const { entry: id, kill, evaluator, node, seq } = exchange;
  const [victim] = kill === undefined ? [] : participantsOf(exchange, [evaluator], []);
  if (kill === undefined || victim === undefined) return undefined;
  return {
    id,
    ...kill,
    node: nodeName(node),
    name: victim.name,
    isLater: seq > (nodes[node]?.trace.seq ?? 0),
  };
}

/** Undefined if the entry has caused nothing. */
export function countOf(exchange: Exchange): string | undefined {
  const steps = stepsOf(exchange).slice(0, STEPS_MAX);
  const [spawns, exits, states] = [
    isSpawn,
    ({ kind }: Step) => kind === "exit",
    ({ kind }: Step) => kind === "state",
  ].map((isOne) => steps.filter(isOne).length) as [number, number, number];
  const counts = { message: steps.length - spawns - exits - states, spawn: spawns, exit: exits };
  const [noun, count] = Object.entries(counts).find(([, some]) => some > 0) ?? [];
  if (noun === undefined || count === undefined) return undefined;
  return isTruncated(exchange) ? `${count}+ ${noun}s` : pluralize(count, noun);
}

export function entrySequence(
  exchange: Exchange,
  nodes: readonly Node[],
  isUnfolded: boolean,
): EntrySequence {
  const all = stepsOf(exchange).slice(0, STEPS_MAX);
  const count = all.length > FOLD.above ? all.length - FOLD.first - FOLD.last : 0;
  const steps = isUnfolded ? all : all.toSpliced(FOLD.first, count);
  const ends = steps.length === 0 ? [] : [exchange.evaluator, ...steps.flatMap(({ from, to }) => [from, to])];
  const pids = new Map(ends.map((pid) => [String(pid), pid]));
  const places = new Map([...pids.keys()].map((id, place) => [id, place]));
  const arrows = steps.map((step): SequenceArrow => {
    const { kind, node, seq, index, term } = step;
    const recorded = exchange.steps[index] as Step;
    const text = texts.get(recorded) ?? asSeenFrom(exchange.node, stepText(step));
    texts.set(recorded, text);
    return {
      ...{ kind, text, event: eventIdText(node, seq) },
      from: places.get(String(step.from)) ?? 0,
      to: places.get(String(step.to)) ?? 0,
      ...((kind === "exit" || kind === "exit signal") && isCrash(term) && { trouble: "crash" }),
      ...(isLost(exchange, index) && { trouble: "lost" }),
      ...(seq > (nodes[node]?.trace.seq ?? 0) && { isLater: true }),
    };
  });
  const sequence = { participants: participantsOf(exchange, [...pids.values()], arrows), arrows };
  return {
    ...(pids.size > LIFELINES_MAX ? withSharedLifeline(sequence, LIFELINES_MAX - 1) : sequence),
    ...(count > 0 && { fold: { at: FOLD.first, count, isOpen: isUnfolded } }),
    entry: exchange.entry,
    isTruncated: isTruncated(exchange),
  };
}

/** `:rpc` returns its result as an exit reason. */
const isCrash = (reason: Term): boolean => !isOrderly(reason) && !isRpcResult(reason);

/** A message to another node counts as lost until it arrives. The arrivals of a truncated exchange are not all known. */
function isLost({ steps, losses, arrivals, truncatedAt }: Exchange, index: number): boolean {
  const { node, to } = steps[index] as Step;
  return losses.has(index) || (node !== to.node && !arrivals.has(index) && truncatedAt === undefined);
}

/** A string, which stays as it is; a closure; or the node's number in a pid or a reference. */
const OPAQUE = /"(?:[^"\\]|\\.)*"|(#Function<[^>]*>)|(#PID<|#Reference<)(\d+)\./g;

/** An observer has no node, whereas the console prints 0 for its own. A closure's numbers tell a reader nothing. */
export function asSeenFrom(home: number, text: string): string {
  return text.replace(OPAQUE, (whole, closure, start, node) => {
    if (closure !== undefined) return "fn";
    return Number(node) === home + 1 ? `${start}0.` : whole;
  });
}

/** As the console of the node `home` prints it. */
function pidText({ node, serial }: Pick<Pid, "node" | "serial">, home: number): string {
  return `#PID<${node === home ? 0 : node + 1}.${serial}.0>`;
}

/** A process shows its pid if it shares its name with another, or if another's message mentions it. */
function participantsOf(
  exchange: Exchange,
  pids: readonly Pid[],
  arrows: readonly SequenceArrow[],
): Participant[] {
  const named = pids.map((process) => {
    const [id, pid] = [String(process), pidText(process, exchange.node)];
    const known = identityOf(exchange, process)?.name ?? id;
    const name = known === id || known.startsWith("#PID<") ? pid : known;
    return { id, pid, name: process.node === exchange.node ? name : `${name} on ${nodeName(process.node)}` };
  });
  return named.map(({ id, name, pid }, place) => {
    const isMentioned = arrows.some(({ from, text }) => from !== place && text.includes(pid));
    const isNeeded = isMentioned || named.some((other) => other.name === name && other.id !== id);
    return isNeeded && !name.includes(pid) ? { id, name, pid } : { id, name };
  });
}
