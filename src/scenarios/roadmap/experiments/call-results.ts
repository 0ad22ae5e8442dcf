/** Judges traced operations: how long each took until its correct result was there. */

import type { Node, Term } from "#beam/kernel/index.ts";
import { sameTerm } from "#beam/otp/index.ts";
import { readCallTrace, type TracedCall } from "#foundation/call-trace/index.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import type { ObservedRun, Readings } from "../criteria/criterion.ts";

type ResultFigure = "worstMs" | "operations" | "failures" | "wrong";
export type ReadFigure = ResultFigure | "promptPercent" | "oldestMs";

/** A read counts as prompt if its correct answer takes less than this. */
export const PROMPT_MS = 1;

/** The operations that began between two times, in seconds. */
export function callsBetween(
  { run }: ObservedRun,
  call: string,
  [from, until]: readonly [number, number],
): readonly TracedCall[] {
  return readCallTrace(run.world.nodes, call).filter(
    ({ startUs }) => startUs >= from * 1_000_000 && startUs < until * 1_000_000,
  );
}

export function hasResult({ endUs, isFailed }: TracedCall): boolean {
  return endUs !== null && !isFailed;
}

/** An operation that failed or was answered wrongly never has its result, so it counts until now. */
export function timeResults(
  { run }: ObservedRun,
  calls: readonly TracedCall[],
  isCorrect: (call: TracedCall) => boolean = () => true,
): Readings<ResultFigure> {
  const answered = calls.filter(hasResult);
  const correct = new Set(answered.filter(isCorrect));
  const tookUs = calls.map(
    (call) => (correct.has(call) ? Number(call.endUs) : run.world.nowUs) - call.startUs,
  );
  return {
    worstMs: calls.length === 0 ? null : Math.max(...tookUs) / 1_000,
    operations: calls.length,
    failures: calls.length - answered.length,
    wrong: answered.length - correct.size,
  };
}

/** A server is suspended on these nodes; times are in seconds. */
export interface Pause {
  readonly server: string;
  readonly nodes: readonly string[];
  readonly at: number;
  readonly lasts: number;
}

export function planOf(pauses: readonly Pause[]): string {
  return pauses
    .flatMap(({ server, nodes, at, lasts }) =>
      nodes.map((node) => `at ${at} s: suspend ${node}:${server} for ${lasts} s`),
    )
    .join("\n");
}

/** A hot call that reads a server's data while that server is paused. */
export interface ReadCheck {
  readonly call: string;
  readonly pause: Pause;
  /** What is true on a node now, taken from the source of the data and not from the read table. Immutable. */
  truthOn(node: Node): unknown;
  /** Default: the answer equals the truth. */
  agrees?(call: TracedCall, truth: never): boolean;
}

type Truth = { readonly truth: unknown; readonly sinceUs: number };

/** How far a running server's table may be behind its source. */
const LAG_US = 50_000;

/**
 * Records the truth from now on, and returns the function that judges the reads so far. An answer is correct if it was true
 * during the read or just before, or, while the server is paused, at some time since the pause began.
 */
export function watchReads(
  observed: ObservedRun,
  checks: readonly ReadCheck[],
): (check: ReadCheck, between: readonly [number, number]) => Readings<ReadFigure> {
  const { world } = observed.run;
  const histories = new Map(checks.map((check) => [check, world.nodes.map((): Truth[] => [])]));
  world.observer = (node) => {
    if (node.ran?.name !== CONSENSUS) return;
    for (const [{ truthOn }, byNode] of histories) {
      const [history = [], truth] = [byNode[node.index], truthOn(node)];
      if (history.at(-1)?.truth !== truth) history.push({ truth, sinceUs: node.nowUs });
    }
  };
  return (check, between) => {
    const calls = callsBetween(observed, check.call, between);
    const agesUs = new Map(
      calls.map((call) => [call, ageUsOf(check, call, histories.get(check)?.[call.node] ?? [])]),
    );
    const isCorrect = (call: TracedCall): boolean =>
      Number(agesUs.get(call)) <=
      LAG_US + pausedUs(check.pause, world.nodes[call.node] as Node, call.startUs);
    const correct = calls.filter((call) => hasResult(call) && isCorrect(call));
    const prompt = correct.filter(({ startUs, endUs }) => Number(endUs) - startUs < PROMPT_MS * 1_000);
    return {
      ...timeResults(observed, calls, isCorrect),
      promptPercent: calls.length === 0 ? null : (100 * prompt.length) / calls.length,
      oldestMs: Math.max(0, ...correct.map((call) => Number(agesUs.get(call)))) / 1_000,
    };
  };
}

/** For how long the answer had been out of date when the read began; infinite if it was never true. */
function ageUsOf({ agrees = equals }: ReadCheck, call: TracedCall, history: readonly Truth[]): number {
  const at = history.findLastIndex(
    ({ truth, sinceUs }) => sinceUs <= Number(call.endUs) && agrees(call, truth as never),
  );
  if (at < 0) return Number.POSITIVE_INFINITY;
  return Math.max(0, call.startUs - (history[at + 1]?.sinceUs ?? call.startUs));
}

function equals({ answer }: TracedCall, truth: Term): boolean {
  return sameTerm(answer, truth);
}

function pausedUs({ nodes, at, lasts }: Pause, node: Node, nowUs: number): number {
  const sinceUs = nowUs - at * 1_000_000;
  return nodes.includes(node.name) && sinceUs >= 0 && sinceUs <= lasts * 1_000_000 + LAG_US ? sinceUs : 0;
}

/** Gives the figures of one hot call names of their own, so that an experiment can return those of several. */
export function prefixed(call: string, figures: Readings): Readings {
  return Object.fromEntries(Object.entries(figures).map(([name, value]) => [`${call}.${name}`, value]));
}
