/** Runs and stores the newest search. It goes on while another page or one of its runs is open, and its results stay until the next search. */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { SearchPlan, SearchState } from "../../../analysis/experiments/search-types.ts";
import { runSearch } from "../../../host/run-search.ts";
import { openPool } from "../sweep/sweep-store.ts";

export interface StartedSearch {
  readonly plan: SearchPlan;
  /** Identifies the run that it repeats. */
  readonly baseKey: string;
  readonly state: SearchState;
  readonly status: "running" | "stopped" | "done";
}

export const adviceStore: StoreApi<{ readonly search: StartedSearch | null }> = createStore(() => ({
  search: null,
}));

let current: AbortController | undefined;

/** Resolves to whether the search has run to its end. */
export async function startSearch(plan: SearchPlan, baseKey: string): Promise<boolean> {
  stopSearch();
  current = new AbortController();
  const { signal } = current;
  const pool = openPool();
  const show = (state: SearchState): void => {
    const status = state.stage === "done" ? "done" : "running";
    adviceStore.setState({ search: { plan, baseKey, state, status } });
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
  if (search?.status === "running") adviceStore.setState({ search: { ...search, status: "stopped" } });
}
