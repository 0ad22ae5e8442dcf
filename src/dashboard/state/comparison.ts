/**
 * Drives a comparison: asks its worker to run A and B as far as the open run has reached, and stores the replies.
 *
 * Invariants
 * - Each start invalidates the replies to the previous one.
 * - While the run plays, the comparison catches up a few times a second; while it is paused, nothing is requested.
 * - Changing the scenario or features ends it; changing the seed, branch or interventions restarts it with the same variation.
 * - It never changes its subject: it ends when the variation no longer makes a difference to the open run.
 */

import { type Variation, varyRun } from "#analysis/variants/variation.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import type { CompareClient } from "#worker/compare-client.ts";
import type { Look, LookRequest, RunSpec } from "#worker/compare-protocol.ts";
import { explained, LoadError, naming } from "#worker/load-code.ts";
import type { Reply } from "#worker/protocol.ts";
import { inputTitle } from "./compare-messages.ts";
import { type CompareStore, NO_COMPARISON } from "./compare-store.ts";
import type { RunState, RunStore } from "./run-store.ts";

export interface ComparisonOptions {
  readonly store: CompareStore;
  readonly runStore: RunStore;
  /** Returns the spec that determines the open run; null while none is open. */
  readonly readRun: () => RunSpec | null;
  readonly loadClient: () => Promise<CompareClient>;
}

export interface Comparison {
  /** Loads what can be varied in the open scenario. */
  learn(): Promise<void>;
  start(variation: Variation): Promise<void>;
  /** Returns a page's view of B at a given time. */
  look(request: LookRequest): Promise<Reply<Look>>;
  /** Announces a swap: the current A becomes B once the app has opened B. */
  expectSwap(): void;
  stop(): void;
}

const DONE: Reply = { ok: true, value: null };
const FOLLOW_MS = 300;
const FACTS_EVERY_MS = 700;

/** Mutable state that outlives a single comparison. */
interface Memory {
  loading: Promise<CompareClient> | undefined;
  /** Number of the newest start; the answers of earlier ones are void. */
  generation: number;
  /** The generation that is being computed; 0 for none. */
  busyFor: number;
  timer: ReturnType<typeof setTimeout> | undefined;
}

export function createComparison(options: ComparisonOptions): Comparison {
  const { store, runStore, readRun } = options;
  const memory: Memory = { loading: undefined, generation: 0, busyFor: 0, timer: undefined };
  runStore.subscribe((state, before) => onRun(options, memory, { state, before }));
  return {
    async learn() {
      const { scenario, parameters } = readRun() ?? {};
      if (scenario === undefined) return;
      const reply = await ask(options, memory, (client) => client.variations(scenario, parameters));
      if (reply.ok) store.setState({ choices: reply.value });
      else fail(options, memory, reply.error);
    },
    start: (variation) => open(options, memory, variation),
    async look(request) {
      const mine = memory.generation;
      const reply = await ask(options, memory, (client) => client.look(request));
      if (!reply.ok && mine === memory.generation) fail(options, memory, reply.error);
      return reply;
    },
    expectSwap() {
      const { a } = store.getState();
      if (a !== null) store.setState({ variation: { kind: "run", run: a } });
    },
    stop: () => stop(options, memory),
  };
}

/** Sends a request. The first one loads the comparison code and starts its worker. */
async function ask<T>(
  { loadClient }: ComparisonOptions,
  memory: Memory,
  question: (client: CompareClient) => Promise<Reply<T>>,
): Promise<Reply<T>> {
  try {
    memory.loading ??= loadClient();
    const reply = await question(await memory.loading);
    return reply.ok ? reply : { ok: false, error: await explained(reply.error) };
  } catch (error) {
    if (error instanceof LoadError) memory.loading = undefined;
    return {
      ok: false,
      error: naming("The comparison", error instanceof Error ? error.message : String(error)),
    };
  }
}

async function open(options: ComparisonOptions, memory: Memory, variation: Variation): Promise<void> {
  const a = options.readRun();
  if (a === null) return;
  memory.generation++;
  const mine = memory.generation;
  const b = varyRun(a, variation);
  options.store.setState({
    variation,
    a,
    b,
    facts: null,
    sight: null,
    stage: { kind: "running", percent: 0 },
  });
  const reply = await ask(options, memory, async (client) => {
    if (variation.kind !== "features") return client.open(a, b);
    // Only the worker knows which of A's parameters these features have.
    const carried = await client.changeFeatures({ ...a, features: variation.features });
    if (!carried.ok || mine !== memory.generation) return carried.ok ? DONE : carried;
    const fitted = { ...b, parameters: carried.value.parameters };
    options.store.setState({ b: fitted });
    return client.open(a, fitted);
  });
  if (mine !== memory.generation) return;
  if (reply.ok) await follow(options, memory, mine);
  else fail(options, memory, reply.error);
}

/** Advances both runs until they catch up with the open run. */
async function follow(options: ComparisonOptions, memory: Memory, mine: number): Promise<void> {
  if (memory.busyFor === mine) return;
  memory.busyFor = mine;
  let factsAtMs = performance.now();
  for (let isThere = false; !isThere;) {
    const goalUs = goalOf(options.runStore.getState());
    const reply = await ask(options, memory, (client) => client.advance(goalUs));
    if (mine !== memory.generation) return;
    if (!reply.ok) return fail(options, memory, reply.error);
    isThere = reply.value.atUs >= goalUs;
    if (isThere || performance.now() - factsAtMs > FACTS_EVERY_MS) {
      const facts = await ask(options, memory, (client) => client.facts());
      if (mine !== memory.generation) return;
      if (!facts.ok) return fail(options, memory, facts.error);
      options.store.setState({ facts: facts.value });
      factsAtMs = performance.now();
    }
    const percent = goalUs === 0 ? 100 : Math.min(100, Math.floor((100 * reply.value.atUs) / goalUs));
    options.store.setState({ stage: isThere ? { kind: "ready" } : { kind: "running", percent } });
  }
  memory.busyFor = 0;
}

interface RunChange {
  readonly state: RunState;
  readonly before: RunState;
}

function onRun(options: ComparisonOptions, memory: Memory, { state, before }: RunChange): void {
  const { variation, stage, a, facts } = options.store.getState();
  const { run } = state.assigns;
  if (variation === null || a === null || stage.kind === "problem" || run === undefined) return;
  // The variation may name a parameter that is gone. Swapping A and B changes the features on purpose.
  const hasOtherFeatures = run.features !== before.assigns.run?.features && variation.kind !== "run";
  if (
    run.scenario !== a.scenario ||
    (hasOtherFeatures &&
      run.parameters["with" satisfies keyof PlatformParameters] !==
        (a.parameters?.["with" satisfies keyof PlatformParameters] ?? ""))
  ) {
    stop(options, memory);
    return;
  }
  if (isOtherRun(state, before)) {
    const now = options.readRun();
    if (now !== null && JSON.stringify(now) !== JSON.stringify(a)) {
      if (JSON.stringify(varyRun(now, variation)) !== JSON.stringify(now))
        void open(options, memory, variation);
      else stop(options, memory, { kind: "problem", text: describeEnd(variation) });
      return;
    }
  }
  if (memory.busyFor === memory.generation || goalOf(state) <= (facts?.atUs ?? 0)) return;
  memory.timer ??= setTimeout(() => {
    memory.timer = undefined;
    if (options.store.getState().facts !== null) void follow(options, memory, memory.generation);
  }, FOLLOW_MS);
}

function fail(options: ComparisonOptions, memory: Memory, text: string): void {
  options.store.setState({ stage: { kind: "problem", text } });
  endWorker(memory);
}

function stop({ store }: ComparisonOptions, memory: Memory, stage = NO_COMPARISON.stage): void {
  endWorker(memory);
  const { isOpen, areGhostsOn, choices } = store.getState();
  // After a problem the scenario is the same, so the form can still offer its parameters.
  store.setState({
    ...NO_COMPARISON,
    isOpen,
    areGhostsOn,
    stage,
    ...(stage.kind === "problem" && { choices }),
  });
}

function describeEnd(variation: Variation): string {
  return variation.kind === "without_input"
    ? `The comparison has ended, because this run no longer has the action that B left out (${inputTitle(variation.input)}).`
    : "The comparison has ended, because this run is now the same as B.";
}

function endWorker(memory: Memory): void {
  memory.generation++;
  memory.busyFor = 0;
  clearTimeout(memory.timer);
  memory.timer = undefined;
  // A client that failed to load needs no cleanup.
  void memory.loading?.then(
    (client) => client.end(),
    () => undefined,
  );
  memory.loading = undefined;
}

/** How far the open branch has been simulated. */
function goalOf({ assigns: { run, timeline } }: RunState): number {
  return Math.max(timeline?.frontierUs ?? 0, run?.nowUs ?? 0);
}

function isOtherRun({ assigns: now }: RunState, { assigns: before }: RunState): boolean {
  return (
    (now.run?.events ?? 0) < (before.run?.events ?? 0) ||
    now.run?.seed !== before.run?.seed ||
    now.run?.scenario !== before.run?.scenario ||
    now.run?.features !== before.run?.features ||
    now.timeline?.inputs !== before.timeline?.inputs ||
    now.timeline?.branch !== before.timeline?.branch
  );
}
