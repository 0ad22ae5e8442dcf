/**
 * What a kind of session is: a pure function from the outputs of the stages so far to the next stage or the result, and the
 * work that an agent does for one step.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { PackedModel } from "#ml/learning/index.ts";
import type { Outcome, Session } from "../model/session.ts";
import type { SessionData } from "./data.ts";

export type Task<Input extends Term = Term> = {
  /** Unique in its stage. */
  readonly title: string;
  /** Set if the task needs this agent's own model. Any agent can run the others. */
  readonly agent?: string;
  readonly input: Input;
};

export interface Work<Output> {
  readonly output: Output;
  readonly text: string;
  readonly flops: number;
}

/** The outputs of a finished stage, in the order of its tasks and without the skipped ones. */
export type Stage<Output> = readonly {
  readonly agent: string;
  readonly title: string;
  readonly output: Output;
}[];

export interface Workflow<Input extends Term, Output extends Term> {
  /** The least and the greatest number of agents that take part. */
  readonly participants: readonly [least: number, most: number];
  question(session: Session, data: SessionData): string;
  next(
    session: Session,
    stages: readonly Stage<Output>[],
    data: SessionData,
  ): readonly Task<Input>[] | Outcome;
  work(input: Input, data: SessionData, ownModel: PackedModel): Work<Output>;
}

export const TOO_FEW_AGENTS: Outcome = { status: "failed", error: "insufficient_participants" };
