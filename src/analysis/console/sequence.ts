/** The data of a sequence diagram, and how a message is named in one. */

import { isTagged, Pid, readTagRef, type Term } from "#beam/kernel/index.ts";
import type { CausalRelation } from "../causality/relation.ts";

export interface Sequence {
  readonly participants: readonly Participant[];
  /** Oldest first. */
  readonly arrows: readonly SequenceArrow[];
  /** Of a long sequence: its middle part has `count` arrows and begins at `at`. While it is closed, `arrows` lacks them. */
  readonly fold?: { readonly at: number; readonly count: number; readonly isOpen: boolean };
  /** In order. Each is a heading above the arrow at the place `at`, or below the last one. */
  readonly phases?: readonly { readonly at: number; readonly label: string; readonly isShort: boolean }[];
}

export interface Participant {
  readonly id: string;
  readonly name: string;
  /** Present where the name alone does not identify the process. */
  readonly pid?: string;
  /** A word or two under the name, such as "primary". */
  readonly note?: string;
  /** The note must say so too. */
  readonly isFaulty?: boolean;
}

type MessageKind = "call" | "cast" | "reply" | "message" | "ack" | "system";

export interface SequenceArrow {
  /** The event to which it rewinds. */
  readonly event: string;
  /** Places in `participants`. They are equal for a timer, a message to oneself, an exit and a change of state. */
  readonly from: number;
  readonly to: number;
  /** `receive`: the entry takes a message that it did not cause. `note`: any other event on one lifeline. */
  readonly kind:
    | MessageKind
    | "receive"
    | "timer"
    | "exit signal"
    | "spawn"
    | "spawn_link"
    | "exit"
    | "state"
    | "note";
  readonly text: string;
  /** The other process, where one lifeline stands for several. */
  readonly peer?: string;
  /** A message that nobody got, or an exit or exit signal with an abnormal reason. */
  readonly trouble?: "lost" | "crash";
  /** It happens after the moment shown. */
  readonly isLater?: true;
  /** It has been sent and not received. */
  readonly isUnderWay?: true;
  /** Its time as text, for the margin. */
  readonly time?: string;
  /** How long the message took. */
  readonly delayUs?: number;
  /** How its event is ordered against the selected one. Set it only if all messages are known, also those that are not drawn. */
  readonly relation?: CausalRelation;
  /** It is on the path between two selected events. */
  readonly isOnPath?: true;
}

/** Removes OTP's envelope, which leaves what the code wrote. */
export function unwrap(message: Term): readonly [MessageKind, Term] {
  if (!Array.isArray(message)) return ["message", message];
  const [first, second, third] = message as readonly Term[];
  if (message.length === 2 && first === "$gen_cast") return ["cast", second];
  if (message.length === 2 && readTagRef(first) !== undefined) return ["reply", second];
  if (message.length !== 3) return ["message", message];
  if (first === "$gen_call") return ["call", third];
  if (first === "system" && Array.isArray(second) && second[0] instanceof Pid) return ["system", third];
  const isStartResult =
    (isTagged(third, "ok") && third[1] === second) || isTagged(third, "error") || third === "ignore";
  return first === "ack" && second instanceof Pid && isStartResult ? ["ack", third] : ["message", message];
}

/** Gives the first `count` participants a lifeline each, and all others one together. */
export function withSharedLifeline(sequence: Sequence, count: number): Sequence {
  const { participants } = sequence;
  const arrows = sequence.arrows.map((arrow): SequenceArrow => {
    const { from, to } = arrow;
    const others = [...new Set([from, to])].flatMap((end) => (end < count ? [] : (participants[end] ?? [])));
    if (others.length === 0) return arrow;
    const peer = others.map(({ name, pid }) => (pid === undefined ? name : `${name} ${pid}`)).join(" to ");
    return { ...arrow, from: Math.min(count, from), to: Math.min(count, to), peer };
  });
  return { ...sequence, participants: [...participants.slice(0, count), { id: "", name: "others" }], arrows };
}
