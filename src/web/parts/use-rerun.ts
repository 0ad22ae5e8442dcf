/** Restarts the open run with other parameters, and keeps the curves of the run that it replaces for comparison. */

import { create } from "zustand";
import type { Parameters } from "../../engine/world/scenario.ts";
import { useSession } from "../shell/session-context.tsx";
import { runStore, useRun } from "../state/hooks.ts";
import { reopenWith } from "../state/reopen-with.ts";

type Values = readonly (number | null)[];

export interface RunCurves {
  /** What set this run apart, for the legend. */
  readonly label: string;
  readonly timeS: readonly number[];
  readonly curves: Readonly<Record<string, Values>>;
}

export interface Rerun {
  /** Keeps the seed and the other parameters. */
  readonly rerun: (changes: Parameters) => void;
  /** A curve of the previous run on this run's time axis, as `baselines` of a `TimeSeries`. */
  readonly baseline: (curve: string) => Readonly<Record<string, Values>>;
}

/** Outside the component, which is unmounted while a run opens. `successor` is the only run that it is shown in. */
const usePrevious = create<{ readonly run?: RunCurves; readonly successor?: string }>(() => ({}));

function keyOf(seed: unknown, parameters: Parameters | undefined): string {
  return JSON.stringify([seed, Object.entries(parameters ?? {}).sort()]);
}

export function useRerun(current: RunCurves): Rerun {
  const session = useSession();
  const { run: previous, successor } = usePrevious();
  const isSuccessor = useRun((run) => keyOf(run.seed, run.parameters)) === successor;
  return {
    rerun(changes) {
      const { seed, parameters } = runStore.getState().assigns.run ?? {};
      usePrevious.setState({ run: current, successor: keyOf(seed, { ...parameters, ...changes }) });
      void reopenWith(session, changes);
    },
    baseline(curve) {
      if (previous === undefined || !isSuccessor) return {};
      // Long runs are thinned, so the two axes need not have the same samples.
      const valueAt = (atS: number) => previous.curves[curve]?.[previous.timeS.findIndex((s) => s >= atS)];
      return { [`Previous run: ${previous.label}`]: current.timeS.map((atS) => valueAt(atS) ?? null) };
    },
  };
}
