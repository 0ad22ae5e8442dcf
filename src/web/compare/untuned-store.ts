/**
 * "Compare without tuning": keeps a worker's copy of the open run, with `tuning=off`, at the time on the screen.
 *
 * Invariant: `curves` are those of the open run's seed, parameters and inputs up to their time, or null.
 */

import { useEffect } from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import type { CompareClient } from "../../host/compare-client.ts";
import type { RunSpec, UntunedCurves } from "../../host/compare-protocol.ts";
import { loadCompare } from "../../host/load-compare.ts";
import { useSession } from "../shell/session-context.tsx";
import { runStore } from "../state/hooks.ts";
import { specOfHash } from "../state/run-spec.ts";
import type { Session } from "../state/session.ts";

export interface Untuned {
  readonly curves: UntunedCurves | null;
  readonly problem: string | null;
}

const NOTHING: Untuned = { curves: null, problem: null };
/** The copy moves in steps of this length. */
const STEP_US = 500_000;

const untunedStore = createStore<Untuned>(() => NOTHING);

/** What the chart says of the two runs, for others to quote. Null until the copy has caught up. */
export const differenceStore = createStore<string | null>(() => null);

export function useUntunedSentence(): string | null {
  return useStore(differenceStore);
}

/** It outlives the page that shows it, so that coming back does not start the copy again. */
let client: Promise<CompareClient> | undefined;
let followed: RunSpec | null = null;

function end(state: Untuned): void {
  void client?.then(
    (one) => one.end(),
    () => undefined,
  );
  [client, followed] = [undefined, null];
  untunedStore.setState(state);
}

/** What determines a run up to a time. */
function pastOf(spec: RunSpec | null, untilUs: number): string {
  return JSON.stringify(spec && { ...spec, inputs: spec.inputs.filter(({ atUs }) => atUs <= untilUs) });
}

/** Returns the function that stops following. */
function follow(session: Session): () => void {
  let [isBusy, isStopped, askedStep] = [false, false, -1];
  let identity: readonly unknown[] = [];
  const catchUp = async (): Promise<void> => {
    const { run, timeline } = runStore.getState().assigns;
    if (isStopped || run === undefined || untunedStore.getState().problem !== null) return;
    const now = [run.scenario, run.seed, run.parameters, timeline?.runId, timeline?.branch, timeline?.inputs];
    if (now.some((part, at) => part !== identity[at])) {
      const [spec, untilUs] = [
        specOfHash(session.linkHash(), runStore),
        untunedStore.getState().curves?.atUs ?? 0,
      ];
      if (pastOf(spec, untilUs) !== pastOf(followed, untilUs)) untunedStore.setState(NOTHING);
      [identity, followed, askedStep] = [now, spec, -1];
    }
    const [spec, step] = [followed, Math.floor(run.nowUs / STEP_US)];
    if (isBusy || spec === null || step === askedStep) return;
    isBusy = true;
    client ??= loadCompare();
    const reply = await client
      .then((one) => one.followUntuned(spec, step * STEP_US))
      .catch(
        (error: unknown) =>
          ({ ok: false, error: error instanceof Error ? error.message : String(error) }) as const,
      );
    isBusy = false;
    if (isStopped) return;
    if (spec === followed) {
      if (!reply.ok) return end({ curves: null, problem: reply.error });
      untunedStore.setState({ curves: reply.value });
      if (reply.value.isThere) askedStep = step;
    }
    return catchUp();
  };
  const unsubscribe = runStore.subscribe(() => void catchUp());
  void catchUp();
  return () => {
    isStopped = true;
    unsubscribe();
  };
}

export function useUntuned(isOn: boolean): Untuned {
  const session = useSession();
  useEffect(() => (isOn ? follow(session) : end(NOTHING)), [isOn, session]);
  return useStore(untunedStore);
}
