/**
 * Spans of operations, for observers. The requester marks the beginning, and whoever makes the result visible marks the end
 * under the same key, so no message has to carry a time stamp and an operation that is lost has no end.
 *
 * An operation is named by the flag that decides whether it blocks. Times are those of each node's own clock.
 *
 * Invariant: spans are observations, so they change neither a run nor its hash.
 */

import { memoizeByName } from "#beam/base/index.ts";
import type { Context, Node, ObservationLog, Term } from "#beam/kernel/index.ts";
import { isFlagOff } from "../feature-flags/index.ts";

/** A node keeps the newest intervals in which it traced anything: ten seconds of a frequent operation, more of a rare one. */
const INTERVAL_US = 500_000;
const INTERVALS_KEPT = 20;

export type TracedCall = {
  readonly node: number;
  readonly isBlocking: boolean;
  readonly startUs: number;
  /** Null while there is no result. */
  readonly endUs: number | null;
  /** The caller got an error in place of a result. */
  readonly isFailed: boolean;
  readonly argument?: Term;
  readonly answer?: Term;
};

type End = { readonly key: string; readonly atUs: number };
type Fact = End | (TracedCall & { readonly key?: string });

const logOf = memoizeByName((call): ObservationLog => ({ name: `call/${call}`, keysKept: INTERVALS_KEPT }));

function note(ctx: Context, call: string, nowUs: number, fact: Fact): void {
  ctx.observe(logOf(call), Math.floor(nowUs / INTERVAL_US), fact);
}

/** For a result that comes back to the requester, now. */
export function traceCall(
  ctx: Context,
  call: string,
  { startUs, isFailed, argument, answer }: Pick<TracedCall, "startUs" | "isFailed" | "argument" | "answer">,
): void {
  const endUs = ctx.now();
  const isBlocking = isFlagOff(ctx, call);
  note(ctx, call, endUs, { node: ctx.node, isBlocking, startUs, endUs, isFailed, argument, answer });
}

export function traceBegin(ctx: Context, call: string, key: string): void {
  const [startUs, isBlocking] = [ctx.now(), isFlagOff(ctx, call)];
  note(ctx, call, startUs, { key, node: ctx.node, isBlocking, startUs, endUs: null, isFailed: false });
}

/** Ends every span with this key that has begun and is still open. */
export function traceEnd(ctx: Context, call: string, key: string): void {
  const atUs = ctx.now();
  note(ctx, call, atUs, { key, atUs });
}

/** The recent operations of all nodes, in the order of their beginning. */
export function readCallTrace(nodes: readonly Node[], call: string): readonly TracedCall[] {
  const logs = nodes.flatMap(({ observations }) => observations.read()[logOf(call).name] ?? []);
  // Before this, some node may have forgotten an end, and the span would look lost.
  const completeFromUs = Math.max(
    0,
    ...logs.map((log) => (log.size < INTERVALS_KEPT ? 0 : Math.min(...log.keys()) * INTERVAL_US)),
  );
  const facts = logs.flatMap((log) => [...log.values()].flat() as Fact[]);
  const endsUs = new Map<string | undefined, number[]>();
  for (const fact of facts)
    if ("atUs" in fact) endsUs.set(fact.key, [...(endsUs.get(fact.key) ?? []), fact.atUs]);
  return facts
    .flatMap((fact): TracedCall | [] => {
      if ("atUs" in fact || (fact.endUs ?? fact.startUs) < completeFromUs) return [];
      const later = endsUs.get(fact.key)?.filter((atUs) => atUs >= fact.startUs) ?? [];
      return later.length === 0 ? fact : { ...fact, endUs: Math.min(...later) };
    })
    .sort((a, b) => a.startUs - b.startUs);
}
