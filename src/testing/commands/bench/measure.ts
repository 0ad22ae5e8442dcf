/**
 * Measures benchmark cases in the current engine: warm-up passes, then measured ones, each on a fresh world whose setup is not
 * timed.
 *
 * Each pass records wall time and, where available, CPU time (all threads, including the garbage collector), which stays
 * meaningful on a busy machine.
 */

import { ensure, retainShape } from "#beam/base/index.ts";
import { BENCH_CASES, type BenchCase, type PreparedCase } from "../../bench/kernel/index.ts";
import { highestOf, medianOf, quantileOf } from "../measuring/statistics.ts";

/** The clocks and memory readings that an engine provides. */
export interface Host {
  /** A clock with fractions of a millisecond. */
  nowMs(): number;
  /** Processor time this engine has used, or undefined when the host cannot tell. */
  cpuMs(): number | undefined;
  /** Bytes in use after a full collection, or undefined when the host cannot tell. */
  heapBytes(): Promise<number | undefined>;
}

/** What is to be measured, and how long it may take. */
export interface Order {
  readonly id: string;
  /** Operations, or the population when `ofPopulation`. */
  readonly size: number;
  readonly ofPopulation: boolean;
  readonly warmUps: number;
  readonly passes: number;
  /** No further pass starts after this much time, but one is always measured. */
  readonly budgetMs: number;
  /** An isolate that has not replied by then is terminated, so that one slow case cannot use up the session. */
  readonly timeoutMs: number;
}

export interface Pass {
  readonly operations: number;
  readonly wallMs: number;
  readonly cpuMs?: number;
}

/** How long slices of one pass took. */
export interface Slices {
  readonly p99Ms: number;
  readonly worstMs: number;
}

/** The result of one order. */
export interface Sample {
  readonly id: string;
  readonly passes: readonly Pass[];
  /** Hash of all events, equal in every engine. It holds several hashes if passes differ, which indicates a bug. */
  readonly hash: string;
  readonly eventsPerOperation: number;
  readonly bytesPerProcess?: number;
  readonly slices?: Slices;
}

/**
 * Runs every case once at a small size, so that the JIT has seen the same mix of code as in the real app. The worlds are
 * retained, as the app's is: otherwise a garbage collection between passes discards compiled code and type feedback.
 */
export function warmUpAll(): void {
  for (const { prepare, quickSize } of BENCH_CASES) {
    const prepared = prepare(quickSize / 10);
    prepared.run();
    retainShape(prepared);
  }
}

/** Carries out an order. */
export async function measure(order: Order, host: Host): Promise<Sample> {
  const shape = ensure(
    BENCH_CASES.find(({ id }) => id === order.id),
    `there is no benchmark case "${order.id}"`,
  );
  const taken: Taken[] = [];
  const startMs = host.nowMs();
  for (let i = 0; i < order.warmUps + order.passes; i++) {
    if (taken.length > order.warmUps && host.nowMs() - startMs > order.budgetMs) break;
    taken.push(await takePass(shape, order, host));
  }
  const measured = taken.slice(order.warmUps);
  const bytes = measured.flatMap(({ bytesPerProcess }) => bytesPerProcess ?? []);
  const slices = measured.flatMap((pass) => pass.slices ?? []);
  return {
    id: order.id,
    passes: measured.map(({ pass }) => pass),
    hash: Array.from(new Set(taken.map(({ hash }) => hash))).join(" "),
    eventsPerOperation: taken[0]?.eventsPerOperation ?? 0,
    ...(bytes.length > 0 ? { bytesPerProcess: medianOf(bytes) } : {}),
    ...(slices.length > 0 ? { slices: middleSlices(slices) } : {}),
  };
}

interface Taken extends Omit<Sample, "id" | "passes"> {
  readonly pass: Pass;
}

async function takePass(shape: BenchCase, order: Order, host: Host): Promise<Taken> {
  const isWeighed = shape.leavesProcesses === true && !order.ofPopulation;
  const before = isWeighed ? await host.heapBytes() : undefined;
  const prepared = prepare(shape, order);
  const eventsBefore = prepared.events();
  const { pass, slices } = time(shape, prepared, host);
  const eventsPerOperation = (prepared.events() - eventsBefore) / pass.operations;
  const after = isWeighed ? await host.heapBytes() : undefined;
  const hash = prepared.hash();
  const weight =
    before === undefined || after === undefined
      ? {}
      : { bytesPerProcess: (after - before) / pass.operations };
  return { pass, hash, eventsPerOperation, ...weight, ...(slices === undefined ? {} : { slices }) };
}

function prepare(shape: BenchCase, { size, ofPopulation }: Order): PreparedCase {
  if (!ofPopulation) return shape.prepare(size);
  return ensure(shape.population, `${shape.id} has no population`).prepare(size);
}

/** Times a prepared case, in one go or in its slices. */
function time(
  shape: BenchCase,
  prepared: PreparedCase,
  host: Host,
): { readonly pass: Pass; readonly slices: Slices | undefined } {
  const lengthsMs: number[] = [];
  let operations = 0;
  const cpuBefore = host.cpuMs();
  const startMs = host.nowMs();
  if (shape.sliceEvents === undefined) operations = prepared.run();
  else {
    let done = 0;
    do {
      const sliceMs = host.nowMs();
      done = prepared.runSlice(shape.sliceEvents);
      lengthsMs.push(host.nowMs() - sliceMs);
      operations += done;
    } while (done === shape.sliceEvents);
  }
  const wallMs = host.nowMs() - startMs;
  const cpuAfter = host.cpuMs();
  const cpu = cpuBefore === undefined || cpuAfter === undefined ? {} : { cpuMs: cpuAfter - cpuBefore };
  const slices = { p99Ms: quantileOf(lengthsMs, 0.99), worstMs: highestOf(lengthsMs) };
  return { pass: { operations, wallMs, ...cpu }, slices: lengthsMs.length > 0 ? slices : undefined };
}

/** Takes the median over the passes, so that one long stall of the machine is not blamed on the engine. */
function middleSlices(slices: readonly Slices[]): Slices {
  return {
    p99Ms: medianOf(slices.map(({ p99Ms }) => p99Ms)),
    worstMs: medianOf(slices.map(({ worstMs }) => worstMs)),
  };
}
