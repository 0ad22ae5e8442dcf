/** The messages between the coordinator and the agents. */

import type { Pid } from "#beam/kernel/index.ts";
import type { Growth, Histograms, LossSums, Tree } from "#ml/boosting/index.ts";
import type { Tuned } from "./parameters.ts";
import type { Candidate } from "./search.ts";
import type { FitSpec, ShardId } from "./training-data.ts";

/** Names committed trees. An agent reads them from its node's replica of the log, which may not have the newest round yet. */
export type Committed = FitSpec & {
  readonly id: number;
  readonly trees: number;
  readonly newest: readonly Tree[];
};

/** One agent runs a trial. Every other job has a part for each shard. */
export type Job =
  | { readonly kind: "trial"; readonly candidate: Candidate; readonly current: Tuned }
  | { readonly kind: "histograms"; readonly fit: Committed; readonly growth: Growth }
  | { readonly kind: "loss"; readonly fit: Committed; readonly growth: Growth }
  | { readonly kind: "test"; readonly fit: Committed; readonly rounds: number };

export interface Results {
  readonly trial: { readonly loss: number; readonly rounds: number };
  readonly histograms: Histograms;
  readonly loss: { readonly train: LossSums; readonly validation: LossSums };
  readonly test: LossSums;
}

export type Result = Results[Job["kind"]];

/** `[BOOSTING, "request", request]`. The key and the shard decide the answer, whichever coordinator asks and whichever agent answers. */
export type Request = ShardId & { readonly key: string; readonly job: Job; readonly replyTo: Pid };

/** `[BOOSTING, "answer", answer]`. The result is null if the agent cannot afford the job. */
export type Answer = {
  readonly key: string;
  readonly shard: number;
  readonly agent: string;
  readonly result: Result | null;
};

/** The row of the table `BOOSTING` in which each coordinator publishes its node's replica. */
export const AGREED_ROW = "agreed";
