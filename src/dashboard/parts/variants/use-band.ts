/** The band of a variable of the open run. Its variants are computed only while a page shows it and the tab is visible. */

import { useEffect, useMemo } from "react";
import { useStore } from "zustand";
import { type Band, readBand } from "#analysis/variants/band.ts";
import { omitInputs, type RunSpec } from "#analysis/variants/variation.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { ParameterValue } from "#beam/world/scenario.ts";
import { loadCompare } from "#worker/load-compare.ts";
import { runStore } from "../../state/hooks.ts";
import { specOfHash } from "../../state/run-spec.ts";
import type { Session } from "../../state/session.ts";
import { useSession } from "../../state/session-context.tsx";
import { BandRunner } from "./band-store.ts";
import { loadRecording } from "./recording.ts";

const WORKERS_MAX = 4;
/** How long the workers keep their worlds after the page has closed, in case the visitor comes back. */
const KEPT_MS = 120_000;

const runner = new BandRunner({
  // The page and the open run keep a processor each.
  workers: Math.max(1, Math.min(WORKERS_MAX, (globalThis.navigator?.hardwareConcurrency ?? 1) - 2)),
  loadClient: loadCompare,
  loadRecording,
});
let releasing: ReturnType<typeof setTimeout> | undefined;

/** Returns the function that stops following. */
function followOpenRun(session: Session, variable: string | null, chosen: ParameterValue | null): () => void {
  let [identity, moment]: (readonly unknown[])[] = [];
  let spec: RunSpec | null = null;
  const update = (): void => {
    const { run, timeline, tuning } = runStore.getState().assigns;
    if (run === undefined || document.hidden) {
      moment = undefined;
      runner.pause();
      return;
    }
    const { scenario, seed, parameters, defects, inputs } = run;
    const isSeeking = run.seekPercent !== null;
    const omitted = tuning?.data?.interveningEntries;
    const now = [
      omitted,
      isSeeking,
      scenario,
      seed,
      parameters,
      defects,
      inputs,
      timeline?.runId,
      timeline?.branch,
      timeline?.inputs,
    ];
    if (now.some((part, at) => part !== identity?.[at])) {
      const open = specOfHash(session.linkHash(), runStore);
      const next = open && omitInputs(open, omitted ?? []);
      if (JSON.stringify(next) !== JSON.stringify(spec)) spec = next;
      identity = now;
    }
    if (isSeeking) {
      moment = undefined;
      runner.pause(spec);
      return;
    }
    const nowS = Math.floor(run.nowUs / SECOND_US);
    const asked = [spec, nowS, run.playing];
    if (spec === null || asked.every((part, at) => part === moment?.[at])) return;
    moment = asked;
    runner.ask({ run: spec, variable, chosen, nowS, isPlaying: run.playing });
  };
  clearTimeout(releasing);
  const unsubscribe = runStore.subscribe(update);
  document.addEventListener("visibilitychange", update);
  update();
  return () => {
    unsubscribe();
    document.removeEventListener("visibilitychange", update);
    runner.pause();
    if (runner.store.getState().problem !== null) runner.release();
    else releasing = setTimeout(() => runner.release(), KEPT_MS);
  };
}

const NO_BAND: Band = {
  variables: [],
  domain: null,
  unit: null,
  periods: [],
  rows: [],
  untilS: 0,
  untuned: null,
  best: null,
  chosen: null,
  rule: null,
  builtIn: null,
  progress: { done: 0, total: 0 },
  isSearched: false,
  isComplete: false,
  problem: null,
};

/**
 * `chosen` is the visitor's own value, which is computed first. No total goes beyond `shownS`, the last whole second that the page
 * has of the open run, which falls during a rewind. The result is null until the run's variables are known.
 */
export function useBand(variable: string | null, chosen: ParameterValue | null, shownS: number): Band | null {
  const session = useSession();
  useEffect(() => followOpenRun(session, variable, chosen), [session, variable, chosen]);
  const { question, records, problem } = useStore(runner.store);
  const untilS = Math.min(question?.untilS ?? 0, shownS);
  return useMemo(() => {
    const band = question && readBand({ ...question, variable, chosen, untilS }, records);
    return problem === null ? band : { ...(band ?? NO_BAND), problem };
  }, [question, records, problem, variable, chosen, untilS]);
}
