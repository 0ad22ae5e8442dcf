/**
 * The actions that start and stop background experiments, over the experiment store.
 *
 * Invariants
 * - Starting one experiment stops the one before; an answer of a stopped one changes nothing (each has a number).
 * - The workers live from the first experiment until the panel is closed.
 */

import type { SeedResult } from "#analysis/experiments/order.ts";
import { planSeeds } from "#analysis/experiments/sweep.ts";
import type { Client } from "#worker/client.ts";
import type { SeedSearchProgress } from "#worker/experiments.ts";
import { naming } from "#worker/load-code.ts";
import type { Experiments } from "#worker/open-experiments.ts";
import type { Reply } from "#worker/protocol.ts";
import type {
  ExperimentActions,
  ExperimentState,
  ExperimentStore,
  SeedSearchRequest,
} from "./experiment-store.ts";
import { type OpenMoment, openMoment } from "./open-moment.ts";
import type { RunStore } from "./run-store.ts";
import { addNotice, type UiStore } from "./ui-store.ts";
import { SEED_MAX } from "./url-state.ts";

export interface ExperimentOptions {
  readonly store: ExperimentStore;
  readonly client: Pick<Client, "open" | "inputs" | "settings">;
  readonly runStore: RunStore;
  readonly uiStore: UiStore;
  /** Loads the experiments module and creates its worker pool. */
  readonly load: () => Promise<Experiments>;
}

const NOTHING_YET: SeedSearchProgress = { seeds: 0, events: 0, others: 0, found: null };
/** The error for an experiment that needs an open run. */
const NO_RUN = "No run is open yet.";

/** The context of one experiment: the experiments API, and a check that it has not been superseded. */
interface Turn {
  readonly facade: Experiments;
  readonly isCurrent: () => boolean;
}

export function createExperimentActions(options: ExperimentOptions): ExperimentActions {
  const { store } = options;
  let turns = 0;
  let loading: Promise<Experiments> | undefined;

  const load = async (): Promise<Experiments | null> => {
    loading ??= options.load();
    try {
      const facade = await loading;
      store.setState({ facade });
      return facade;
    } catch (error) {
      loading = undefined;
      store.setState({
        problem: naming("The experiments", error instanceof Error ? error.message : String(error)),
      });
      return null;
    }
  };
  const stop = (): void => {
    turns++;
    store.getState().facade?.pool.cancel();
    store.setState(stopped(store.getState()));
  };
  const begin = async (): Promise<Turn | null> => {
    stop();
    const turn = turns;
    store.setState({ problem: null });
    const facade = await load();
    return facade === null || turn !== turns ? null : { facade, isCurrent: () => turn === turns };
  };
  return {
    async openPanel() {
      store.setState({ isOpen: true });
      await load();
    },
    closePanel() {
      stop();
      store.getState().facade?.pool.rest();
      store.setState({ isOpen: false });
    },
    async measure(request) {
      const turn = await begin();
      if (turn !== null) await measure(options, turn, request);
    },
    async hunt(request) {
      const turn = await begin();
      if (turn !== null) await hunt(options, turn, request);
    },
    async shrink() {
      const turn = await begin();
      if (turn !== null) await shrink(options, turn);
    },
    stop,
    openSeed: (seed) => openSeed(options, seed),
    openFound: (form) => openFound(options, form),
  };
}

/** The state with whatever runs marked as stopped; what was found stays. */
function stopped({ measure, hunt, shrink }: ExperimentState): Partial<ExperimentState> {
  const end = <T extends { readonly status: string }>(run: T | null): T | null =>
    run?.status === "running" ? { ...run, status: "stopped" } : run;
  return { measure: end(measure), hunt: end(hunt), shrink: end(shrink) };
}

async function measure(
  { store, client, runStore }: ExperimentOptions,
  { facade, isCurrent }: Turn,
  { count, untilUs }: { readonly count: number; readonly untilUs: number },
): Promise<void> {
  const { run } = runStore.getState().assigns;
  if (run === undefined) return store.setState({ problem: NO_RUN });
  const first = Math.min(run.seed, SEED_MAX - count + 1);
  const seeds = Array.from({ length: count }, (_, i) => first + i);
  const inputs = client.inputs().filter(({ atUs }) => atUs <= untilUs);
  const { scenario } = run;
  const { parameters = {}, defects = [] } = client.settings();
  const plan = planSeeds({ scenario, seeds, inputs, untilUs, defects, parameters });
  store.setState({ measure: { status: "running", plan, share: 0, events: 0, runs: [] } });
  await facade.runSweep(facade.pool, plan, (progress) => {
    const status = progress.runs.length === plan.jobs.length ? "done" : "running";
    if (isCurrent()) store.setState({ measure: { status, plan, ...progress } });
  });
}

async function hunt(
  { store, client, runStore }: ExperimentOptions,
  { facade, isCurrent }: Turn,
  request: SeedSearchRequest,
): Promise<void> {
  const { scenario, first, count, checker, seededBug, strikes } = request;
  const isOpenScenario = runStore.getState().assigns.run?.scenario === scenario;
  // The seeds in the seeded-bug catalogue are valid only with a campaign's parameters.
  const parameters = isOpenScenario && seededBug === null ? (client.settings().parameters ?? {}) : {};
  const defects = seededBug === null ? [] : [seededBug];
  const show = (status: "running" | "done" | "stopped", progress: SeedSearchProgress): void =>
    store.setState({ hunt: { status, request, progress } });
  store.setState({ shrink: null });
  show("running", NOTHING_YET);
  const plan = { scenario, parameters, defects, strikes, first, count, checker };
  const reply = await facade.searchSeeds(facade.pool, plan, (progress) => {
    if (isCurrent()) show("running", progress);
  });
  if (!isCurrent()) return;
  const reached = reply.ok ? reply.value : (store.getState().hunt?.progress ?? NOTHING_YET);
  show(reply.ok ? "done" : "stopped", reached);
  store.setState(problemOf(reply));
}

async function shrink({ store }: ExperimentOptions, { facade, isCurrent }: Turn): Promise<void> {
  const { hunt: hunted } = store.getState();
  const found = hunted?.progress.found;
  if (hunted === null || found === null || found === undefined) return;
  const { scenario, seededBug } = hunted.request;
  const from = found.inputs.length;
  const start = { inputs: found.inputs, tries: 0 };
  store.setState({ shrink: { status: "running", from, progress: start, result: null } });
  const plan = { scenario, defects: seededBug === null ? [] : [seededBug], found };
  const reply = await facade.shrinkFound(facade.pool, plan, (progress) => {
    if (isCurrent()) store.setState({ shrink: { status: "running", from, progress, result: null } });
  });
  if (!isCurrent()) return;
  const progress = store.getState().shrink?.progress ?? start;
  const result = reply.ok ? reply.value.result : null;
  const status = reply.ok ? "done" : "stopped";
  store.setState({ shrink: { status, from, progress, result }, ...problemOf(reply) });
}

async function openSeed(options: ExperimentOptions, seed: number): Promise<void> {
  const { measure: measured } = options.store.getState();
  const outcome = measured?.runs.find((one) => one.seed === seed)?.outcome;
  if (measured === null || !outcome) return;
  const run = measured.plan.sweep;
  const { reachedUs: atUs, hash } = outcome;
  await open(options, { ...run, seed, atUs, hash });
}

async function openFound(options: ExperimentOptions, form: "whole" | "shrunk"): Promise<void> {
  const { hunt: hunted, shrink: shrunk } = options.store.getState();
  const found: SeedResult | null = (form === "whole" ? hunted?.progress.found : shrunk?.result) ?? null;
  if (hunted === null || found === null || found.before === null) return;
  const { scenario, seededBug } = hunted.request;
  const { seed, parameters, inputs, before } = found;
  const defects = seededBug === null ? [] : [seededBug];
  await open(options, { scenario, seed, parameters, inputs, defects, ...before });
}

/** Reports the result in the panel, or as a notice if the panel has been closed meanwhile. */
async function open(options: ExperimentOptions, moment: OpenMoment): Promise<void> {
  const { store, uiStore } = options;
  store.setState({ arrival: null });
  const reply = await openMoment(options, moment, (arrival) => {
    if (store.getState().isOpen) store.setState({ arrival });
    else addNotice(uiStore, arrival.isSame ? "info" : "problem", arrival.text);
  });
  store.setState(problemOf(reply));
}

function problemOf(reply: Reply<unknown>): Pick<ExperimentState, "problem"> {
  return { problem: reply.ok ? null : reply.error };
}
