/** The comparison of all protocols in pool workers. It goes on while another page is open. */

import { createStore } from "zustand/vanilla";
import type { JobOutcome } from "../../../analysis/experiments/order.ts";
import { createExperimentPool, type ExperimentPool, poolSizeFor } from "../../../host/experiment-pool.ts";
import { startExperimentWorker } from "../../../host/start-experiment-worker.ts";
import { runStore } from "../../../web/state/hooks.ts";
import type { ComparisonJob, ComparisonRow } from "../compare.ts";
import { manifest } from "../manifest.ts";
import type { CoordinationData } from "../view/assigns.ts";
import { orderUnder, setupKey } from "./current-run.ts";

const SECONDS = { min: 12, afterLastInput: 5, max: 120 };

interface ComparisonState {
  /** What was compared; null before the first comparison. */
  readonly subject: {
    /** See `setupKey`. */
    readonly setup: string;
    readonly seconds: number;
    readonly text: string;
    readonly metric: CoordinationData["metric"];
  } | null;
  readonly rows: readonly ComparisonRow[];
  /** Null unless jobs are running. */
  readonly pool: ExperimentPool | null;
  readonly problem: string | null;
}

export const comparisonStore = createStore<ComparisonState>(() => ({
  subject: null,
  rows: [],
  pool: null,
  problem: null,
}));

export async function compareProtocols({
  protocol: own,
  protocols,
  inputs,
  metric,
}: CoordinationData): Promise<void> {
  const [order, { run }] = [orderUnder(own), runStore.getState().assigns];
  if (order === undefined || run === undefined) return;
  stopComparison();
  const lastInputS = Math.ceil((inputs.at(-1)?.atUs ?? 0) / 1_000_000);
  const seconds = Math.min(SECONDS.max, Math.max(SECONDS.min, lastInputS + SECONDS.afterLastInput));
  const { scenario, seed, parameters } = order;
  const repeated = inputs.filter(({ atUs }) => atUs < seconds * 1_000_000).length;
  const text = `Seed ${seed}, first ${seconds} s, ${repeated} ${repeated === 1 ? "input" : "inputs"} of yours. One seed is one sample.`;
  const pool = createExperimentPool(startExperimentWorker, poolSizeFor(navigator.hardwareConcurrency ?? 1));
  const isCurrent = (): boolean => comparisonStore.getState().pool === pool;
  const setup = setupKey(run, inputs, seconds);
  comparisonStore.setState({ subject: { setup, seconds, text, metric }, rows: [], pool, problem: null });
  await Promise.all(
    protocols.map(async (protocol) => {
      const job: ComparisonJob = { ...order, protocol, inputs, seconds };
      const reply = await pool.run({ kind: "job", feature: manifest.id, scenario, parameters, job });
      if (!isCurrent()) return;
      if (!reply.ok)
        return comparisonStore.setState({ problem: `The run under ${protocol} failed: ${reply.error}` });
      const rows = [...comparisonStore.getState().rows, (reply.value as JobOutcome).result as ComparisonRow];
      comparisonStore.setState({
        rows: rows.sort((a, b) => protocols.indexOf(a.protocol) - protocols.indexOf(b.protocol)),
      });
    }),
  );
  if (isCurrent()) stopComparison();
}

export function stopComparison(): void {
  const { pool } = comparisonStore.getState();
  comparisonStore.setState({ pool: null });
  pool?.rest();
}
