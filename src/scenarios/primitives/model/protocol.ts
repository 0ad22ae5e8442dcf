/** The messages and times of a synchronous round. */

import type { VectorClock } from "#foundation/shared-data/index.ts";
import type { EventRef } from "./causality.ts";
import type { Switches } from "./switches.ts";

/** Rounds open no more often. */
export const ROUND_US = 1_000_000;
/** How long the barrier waits beyond the slowest configured arrival. It allows for a commit across regions. */
export const BARRIER_TIMEOUT_US = 1_200_000;
/** How long an agent has to show that it can reach a barrier. */
export const PROBE_US = 400_000;
/** Each party costs log entries in every round. Further agents go on averaging by gossip. */
export const PARTIES_MAX = 24;

/** The host's message to every agent. One that is no member answers it with a probe, to join the next round. */
export type Invitation = {
  readonly round: number;
  readonly host: number;
  readonly members: readonly string[];
  readonly openedUs: number;
  /** From `openedUs`: when this agent is done with its part, and when the host gives up. */
  readonly arrivalUs: number;
  readonly deadlineUs: number;
  readonly switches: Switches;
};

/** Of an agent's model and of its control model, which gets the same treatment. */
export type Weights = { readonly model: Float32Array; readonly control: Float32Array };

export type Contribution = {
  readonly from: EventRef;
  readonly clock: VectorClock;
  readonly weights: Weights;
};

export type Average = {
  readonly round: number;
  readonly inputs: readonly EventRef[];
  /** The contributions' clocks, merged. */
  readonly clock: VectorClock;
  readonly weights: Weights;
};
