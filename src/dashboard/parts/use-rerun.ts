/** Restarts the open run with other parameters, and keeps the curves of the run that it replaces for comparison. */

import { create } from "zustand";
import { defaultsOf, overridesIn } from "#beam/world/parameter-defaults.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { runStore, useRun } from "../state/hooks.ts";
import { reopenWith } from "../state/reopen-with.ts";
import { useSession } from "../state/session-context.tsx";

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

/** Long runs are thinned, so two runs need not have the same samples. */
function valueAt({ curves, timeS }: RunCurves, curve: string, atS: number): number | null {
  return curves[curve]?.[timeS.findIndex((s) => s >= atS)] ?? null;
}

function endOf({ timeS }: RunCurves): number {
  return timeS.at(-1) ?? 0;
}

export function useRerun(current: RunCurves): Rerun {
  const session = useSession();
  const { run: previous, successor } = usePrevious();
  const isSuccessor = useRun((run) => keyOf(run.seed, run.parameters)) === successor;
  return {
    rerun(changes) {
      const { seed, parameters = {}, parameterSpecs = [] } = runStore.getState().assigns.run ?? {};
      const next = overridesIn(parameterSpecs, { ...parameters, ...changes });
      usePrevious.setState({
        run: current,
        successor: keyOf(seed, { ...defaultsOf(parameterSpecs), ...next }),
      });
      void reopenWith(session, changes);
    },
    baseline(curve) {
      if (previous === undefined || !isSuccessor) return {};
      const endS = endOf(previous);
      const last = valueAt(previous, curve, endS);
      // Past its end the legend has no value to show for it.
      const ending = endOf(current) > endS && last !== null ? ` (${last} when it ended at ${endS} s)` : "";
      const values = current.timeS.map((atS) => valueAt(previous, curve, atS));
      return { [`Previous run: ${previous.label}${ending}`]: values };
    },
  };
}
