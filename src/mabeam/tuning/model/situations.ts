/** What the log, the coordinator and an agent each know when they take a step of the loop. */

import type { Term } from "#beam/kernel/index.ts";
import type { VariablesState } from "../../variables/index.ts";
import type { HasDefect } from "./bugs.ts";
import type { Sampling, TrialRequest, Window } from "./commands.ts";
import type { LiveStudy, Loop } from "./config.ts";
import type { LoopView, Trial, Values } from "./state.ts";

/** The replicated state while one log entry is applied to it. */
export interface Draft {
  state: VariablesState & LoopView;
  /** Those of the variables machine. */
  readonly notices: Term[];
  readonly loop: Loop;
  readonly index: number;
  readonly hasDefect: HasDefect;
}

export type WantedTrial = Pick<Trial, "source" | "purpose" | "changes" | "by" | "proposal"> & Partial<Trial>;

/** A node's latest windows, oldest first. */
export type Heard = { readonly node: number; readonly atUs: number; readonly windows: readonly Window[] };

/** What the coordinator knows when it looks at a running trial. */
export interface TrialSituation {
  readonly view: LoopView;
  readonly trial: Trial;
  readonly heard: readonly Heard[];
  /** How long the trial has been without progress. */
  readonly waitedUs: number;
}

/** What the coordinator knows when it looks at a study. */
export interface StudySituation {
  readonly view: LoopView;
  readonly study: LiveStudy;
  readonly heard: readonly Heard[];
}

/** What an agent knows when it searches. */
export interface Sampler {
  readonly loop: Loop;
  readonly view: LoopView;
  readonly sampling: Sampling;
  readonly hasDefect?: HasDefect;
  /** The agents that are up. */
  readonly team?: readonly string[];
}

/** An agent's next step on the variables of a live study. */
export type Plan =
  | { readonly propose: Pick<Trial, "changes"> }
  | ({ readonly tryValues: Values; readonly further?: readonly Values[] } & Pick<
      TrialRequest,
      "epoch" | "interest"
    >);
