/** Saves the results of the Measure panel when they end, and brings the newest back. The panel shows them beside any run. */

import { pluralize } from "#beam/base/index.ts";
import type { ExperimentState, ExperimentStore, MeasureRun } from "../../state/experiment-store.ts";
import type { Item } from "../../state/saved/items.ts";
import {
  findMeasurements,
  followChosen,
  openMeasurement,
  saveMeasurement,
} from "../../state/saved/measurements.ts";
import { askBeforeLeaving, recall } from "../../state/saved/tab.ts";
import { writeSeconds } from "../../state/virtual-time.ts";

type SavedSeedSearch = Pick<ExperimentState, "hunt" | "shrink">;

export function keepExperiments(store: ExperimentStore): void {
  let isRestoring = false;
  const show = (item: Item): void => {
    isRestoring = true;
    if (item.kind === "seeds") store.setState({ measure: openMeasurement<MeasureRun>(item) });
    else {
      const { hunt, shrink } = openMeasurement<SavedSeedSearch>(item);
      store.setState({ hunt, shrink });
    }
    isRestoring = false;
  };
  const restore = async (kind: "seeds" | "seedSearch", isEmpty: () => boolean): Promise<void> => {
    const items = isEmpty() ? await findMeasurements(kind) : [];
    const item = items.find(({ key }) => key === recall(kind)) ?? items[0];
    if (item !== undefined && isEmpty()) show(item);
  };
  askBeforeLeaving(store, ({ measure, hunt, shrink }) => [measure, hunt, shrink].some(isRunning));
  store.subscribe((now, before) => {
    if (isRestoring) return;
    if (isRunning(before.measure) && !isRunning(now.measure)) saveSeeds(now);
    if ([before.hunt, before.shrink].some(isRunning) && ![now.hunt, now.shrink].some(isRunning))
      saveSeedSearch(now);
    if (!now.isOpen || before.isOpen) return;
    void restore("seeds", () => store.getState().measure === null);
    void restore("seedSearch", () => store.getState().hunt === null);
  });
  followChosen(["seeds", "seedSearch"], (item) => {
    store.getState().verbs?.stop();
    show(item);
    store.setState({ tab: item.kind === "seeds" ? "seeds" : "hunt" });
  });
}

function isRunning(experiment: { readonly status: string } | null): boolean {
  return experiment?.status === "running";
}

function saveSeeds({ measure }: ExperimentState): void {
  if (measure === null || measure.runs.length === 0) return;
  const { scenario, untilUs, parameters } = measure.plan.sweep;
  const detail = `${pluralize(measure.runs.length, "seed")} of ${writeSeconds(untilUs)} s`;
  saveMeasurement({ kind: "seeds", title: scenario, detail, parameters, data: measure });
}

function saveSeedSearch({ hunt, shrink }: ExperimentState): void {
  if (hunt === null || (hunt.progress.seeds === 0 && hunt.progress.found === null)) return;
  const { found, seeds } = hunt.progress;
  saveMeasurement({
    kind: "seedSearch",
    title: hunt.request.scenario,
    detail:
      found === null
        ? pluralize(seeds, "seed")
        : `Seed ${found.seed} fails${shrink?.result ? ", shrunk" : ""}`,
    parameters: found?.parameters ?? {},
    data: { hunt, shrink } satisfies SavedSeedSearch,
  });
}
