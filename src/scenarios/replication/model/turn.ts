/** A protocol step in progress: a mutable draft of the next state, and the step's outputs. */

import type { Draft } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import type { AgreementConfig, AgreementMoment, AgreementStep, Answer, Outgoing } from "./protocol.ts";

type Configured = { readonly config: AgreementConfig };

export interface Turn<S extends Term & Configured> {
  readonly next: Draft<S>;
  readonly moment: AgreementMoment;
  readonly messages: Outgoing[];
  readonly answers: Answer[];
}

export function takeTurn<S extends Term & Configured>(
  before: S,
  moment: AgreementMoment,
  act: (turn: Turn<S>) => void,
): AgreementStep<S> {
  const next = { ...(before as Configured) } as Draft<S>;
  const turn: Turn<S> = { next, moment, messages: [], answers: [] };
  act(turn);
  return { state: turn.next as S, messages: turn.messages, answers: turn.answers };
}

export function tellOthers(
  { next, messages }: { readonly next: Configured; readonly messages: Outgoing[] },
  body: readonly Term[],
): void {
  for (const to of othersOf(next.config)) messages.push({ to, body });
}

export function othersOf({ node, members }: AgreementConfig): readonly number[] {
  return members.filter((member) => member !== node);
}

/** A random other member; undefined if there is none. */
export function anyOther(config: AgreementConfig, random: number): number | undefined {
  const others = othersOf(config);
  return others[random % Math.max(1, others.length)];
}

export function isMajority({ members }: AgreementConfig, count: number): boolean {
  return 2 * count > members.length;
}

/** The time of the next attempt after a conflict: a random backoff of up to `answerUs`. */
export function backOffUs({ config }: Configured, { nowUs, random }: AgreementMoment): number {
  return nowUs + 1 + (random % config.answerUs);
}
