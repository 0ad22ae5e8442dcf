/** Runs and stores the newest search. It goes on while another page or one of its runs is open, and is saved when it ends. */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { RunOrder } from "#analysis/experiments/order.ts";
import type { SearchPlan, SearchState } from "#analysis/experiments/search-types.ts";
import { labelVariable } from "#analysis/narration/variable-wording.ts";
import { pluralize } from "#beam/base/index.ts";
import { runSearch } from "#worker/run-search.ts";
import { codeIn } from "#worker/user-code.ts";
import type { Item } from "../../../state/saved/items.ts";
import { openMeasurement, saveMeasurement } from "../../../state/saved/measurements.ts";
import { askBeforeLeaving } from "../../../state/saved/tab.ts";
import { writeSeconds } from "../../../state/virtual-time.ts";
import { openPool } from "../sweep/sweep-store.ts";

export interface StartedSearch {
  readonly plan: SearchPlan;
  /** Identifies the run that it repeats. */
  readonly baseKey: string;
  /** The page on which it was started. */
  readonly link: string;
  readonly state: SearchState;
  readonly status: "running" | "stopped" | "done";
}

export const adviceStore: StoreApi<{ readonly search: StartedSearch | null }> = createStore(() => ({
  search: null,
}));

askBeforeLeaving(adviceStore, ({ search }) => search?.status === "running");

let current: AbortController | undefined;

/** Resolves to whether the search has run to its end. */
export async function startSearch(plan: SearchPlan, baseKey: string, link: string): Promise<boolean> {
  stopSearch();
  current = new AbortController();
  const { signal } = current;
  const pool = openPool();
  const show = (state: SearchState): void => {
    const status = state.stage === "done" ? "done" : "running";
    update({ plan, baseKey, link, state, status });
  };
  show({ runs: [], stage: "search", ranges: null, didAgentsHarm: false });
  const { stage } = await runSearch(
    plan,
    (jobs, onReply) => Promise.all(jobs.map(async (job) => onReply(job, await pool.run(job.order)))),
    (state) => signal.aborted || show(state),
    signal,
  );
  pool.rest();
  return stage === "done" && !signal.aborted;
}

export function stopSearch(): void {
  current?.abort();
  const { search } = adviceStore.getState();
  if (search?.status === "running") update({ ...search, status: "stopped" });
}

/** A search takes minutes, so its answer stays for every run of this scenario and code, also after the advice is applied. */
export function subjectOf({ scenario, parameters }: Pick<RunOrder, "scenario" | "parameters">): string {
  return JSON.stringify([scenario, codeIn(parameters)]);
}

function update(search: StartedSearch): void {
  const { status, plan, state } = search;
  const { scenario, parameters, untilUs } = plan.run;
  if (status !== "running" && state.runs.length > 0) {
    const title = `${scenario}: ${plan.variables.map(labelVariable).join(", ")}`;
    const detail = `${pluralize(state.runs.length, "run")} of ${writeSeconds(untilUs)} s${status === "stopped" ? ", stopped" : ""}`;
    saveMeasurement({ kind: "search", title, detail, parameters, data: search });
  }
  adviceStore.setState({ search });
}

export function showSavedSearch(item: Item): StartedSearch {
  stopSearch();
  const search = openMeasurement<StartedSearch>(item);
  adviceStore.setState({ search });
  return search;
}
