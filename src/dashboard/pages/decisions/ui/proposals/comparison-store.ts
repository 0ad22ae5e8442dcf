/** The comparison of all protocols in pool workers. It goes on while another page is open. */

import { createStore } from "zustand/vanilla";
import {
  COMPARISON_RUNNER,
  type ComparisonJob,
  type ComparisonRow,
} from "#analysis/variants/protocol-comparison.ts";
import { pluralize } from "#beam/base/index.ts";
import { runStore } from "../../../../state/hooks.ts";
import { createJobBatch } from "../../../../state/job-batch.ts";
import type { CoordinationData } from "../../view/proposals/assigns.ts";
import { orderWith, setupKey } from "./current-run.ts";

const SECONDS = { min: 12, afterLastInput: 5, max: 120 };
/** A team with interests needs several live trials to settle. */
const SETTLING_S = 30;

interface ComparisonState {
  /** What was compared; null before the first comparison. */
  readonly subject: {
    /** See `setupKey`. */
    readonly setup: string;
    readonly seconds: number;
    readonly protocols: CoordinationData["protocols"];
    readonly text: string;
    readonly metric: CoordinationData["metric"];
  } | null;
}

export const subjectStore = createStore<ComparisonState>(() => ({ subject: null }));

/** Results by protocol. */
export const batch = createJobBatch<ComparisonRow>();

export async function compareProtocols(
  { protocol: own, interests, inputs, metric }: CoordinationData,
  protocols: CoordinationData["protocols"],
): Promise<void> {
  const [order, { run }] = [orderWith({ protocol: own }), runStore.getState().assigns];
  if (order === undefined || run === undefined) return;
  const lastInputS = Math.ceil((inputs.at(-1)?.atUs ?? 0) / 1_000_000);
  const wantedS =
    interests.length > 1
      ? Math.max(Math.ceil(run.nowUs / 1_000_000), lastInputS + SETTLING_S)
      : lastInputS + SECONDS.afterLastInput;
  const seconds = Math.min(SECONDS.max, Math.max(SECONDS.min, wantedS));
  const { scenario, seed, parameters } = order;
  const repeated = inputs.filter(({ atUs }) => atUs < seconds * 1_000_000).length;
  const text = `Seed ${seed}, first ${seconds} s, ${pluralize(repeated, "input")} of yours. One seed is one sample.`;
  const setup = setupKey(run, inputs, seconds);
  subjectStore.setState({ subject: { setup, seconds, protocols, text, metric } });
  batch.store.setState({ results: {} });
  await batch.start(
    protocols.map((protocol) => {
      const job: ComparisonJob = { ...order, protocol, inputs, seconds };
      const title = `The run under ${protocol}`;
      return { key: protocol, title, order: { feature: COMPARISON_RUNNER, scenario, parameters, job } };
    }),
  );
}
