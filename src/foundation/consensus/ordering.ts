/**
 * How the log applies ordered commands. Sessions let commands arrive in any order and know only one client. A stream
 * spans clients: a user's request may be submitted by several nodes, and still takes effect once.
 *
 * Invariant: the serials that take effect in a stream only grow, and none does before its `after`.
 */

import { isTagged, type Term } from "#beam/kernel/index.ts";
import type { Order } from "./entry.ts";
import { type Applied, type AppliedEntry, DEFERRED, type StateMachine } from "./state-machine.ts";

/** Seeded bug: ordered commands take effect in the order in which they reach the log. */
const IGNORES_REQUEST_ORDER = "log_ignores_request_order";

/** The answer to a copy of a command that has been applied or refused before. */
export const DUPLICATE = "$duplicate";

/** For each stream, the serial of the last command that was applied or refused. */
export type Streams = { readonly [stream: string]: number };

/** The outcome of a user's request. */
export type Report = { readonly inputSeq: number; readonly refusal: string | undefined };

type OrderedStep = Applied<Term> & { readonly streams?: Streams; readonly report?: Report };

/** A state machine refuses a command with `["refused", …, sentence]`. */
export function refusalIn(answer: Term): string | undefined {
  return isTagged(answer, "refused") ? String(answer.at(-1)) : undefined;
}

export function applyInOrder(
  machine: StateMachine<Term>,
  { machineState: state, $order: streams }: { readonly machineState: Term; readonly $order?: Streams },
  entry: AppliedEntry,
  { inputSeq, stream, serial, after, canWait, refusal }: Order,
): OrderedStep {
  const ignoresOrder = entry.hasDefect?.(IGNORES_REQUEST_ORDER) === true;
  const last = streams?.[stream] ?? 0;
  if (ignoresOrder ? serial === last : serial <= last) return { state, answer: DUPLICATE, notices: [] };
  if (after > last && !ignoresOrder) return { state, answer: DEFERRED, notices: [] };
  const applied =
    refusal === null
      ? machine.apply(state, { ...entry, canWait })
      : { state, answer: ["refused", refusal], notices: [] };
  if (applied.answer === DEFERRED) return applied;
  const step = { ...applied, streams: { ...streams, [stream]: serial } };
  return inputSeq === 0 ? step : { ...step, report: { inputSeq, refusal: refusalIn(applied.answer) } };
}
