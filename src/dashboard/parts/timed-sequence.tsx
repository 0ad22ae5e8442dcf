/** The sequence diagram of messages that a model has recorded with their times, in the order in which they were sent. */
import type { ReactNode } from "react";
import { formatDuration } from "#analysis/figures/numbers.ts";
import type { Sequence, SequenceArrow } from "#worker/assigns/sequence.ts";
import { SequenceDiagram } from "./sequence-diagram.tsx";

interface TimedMessage {
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly sentUs: number;
  /** Null for a message that is lost or still under way. */
  readonly receivedUs: number | null;
  readonly detail?: string | undefined;
}

interface TimedMessages {
  readonly lanes: readonly {
    readonly id: string;
    readonly label: string;
    readonly note?: string | undefined;
    /** Any tone marks the participant as faulty. */
    readonly tone?: string | undefined;
  }[];
  /** Those from or to a participant without a lane are left out. */
  readonly messages: readonly TimedMessage[];
  /** In order of time. */
  readonly phases: readonly {
    readonly label: string;
    readonly startUs: number;
    /** `text` replaces "4 reached, 5 needed". */
    readonly quorum?:
      | { readonly reached: number; readonly needed: number; readonly text?: string }
      | undefined;
  }[];
}

export function TimedSequence(
  props: TimedMessages & { readonly label: string; readonly empty: string },
): ReactNode {
  const sequence = orderMessages(props);
  if (sequence.arrows.length === 0) return <p className="hint">{props.empty}</p>;
  return <SequenceDiagram {...sequence} label={props.label} isDense />;
}

/** The footnote counts the messages by kind. */
export function orderMessages({
  lanes,
  messages,
  phases,
}: TimedMessages): Sequence & { readonly footnote: string } {
  const laneOf = (id: string): number => lanes.findIndex((lane) => lane.id === id);
  // Equal messages of one moment follow each other, so that they share a row. A second copy for the same receiver begins another.
  const contents = messages.map(({ from, sentUs, kind, detail }) => `${from} ${sentUs} ${kind} ${detail}`);
  const ranks = new Map(
    messages.map((message, at) => {
      const copies = messages.filter(
        ({ to }, other) => other < at && to === message.to && contents[other] === contents[at],
      );
      return [message, copies.length * messages.length + contents.indexOf(contents[at] ?? "")];
    }),
  );
  const rankOf = (message: TimedMessage): number => ranks.get(message) ?? 0;
  const drawn = messages
    .filter(({ from, to }) => laneOf(from) >= 0 && laneOf(to) >= 0)
    .sort((a, b) => a.sentUs - b.sentUs || laneOf(a.from) - laneOf(b.from) || rankOf(a) - rankOf(b));
  const startUs = drawn[0]?.sentUs ?? 0;
  const endUs = Math.max(startUs, ...drawn.map(({ sentUs, receivedUs }) => receivedUs ?? sentUs));
  const kinds = drawn.map(({ kind }) => kind);
  const counts = [...new Set(kinds)].map((kind) => `${kind} (${kinds.filter((one) => one === kind).length})`);
  return {
    participants: lanes.map(({ id, label, note, tone }) => ({
      ...{ id, name: label, isFaulty: tone !== undefined },
      ...(note && { note }),
    })),
    arrows: drawn.map(
      ({ from, to, kind, detail = "", sentUs, receivedUs }): SequenceArrow => ({
        ...{ event: "", from: laneOf(from), to: laneOf(to), time: `+${formatDuration(sentUs - startUs)}` },
        kind: "message",
        text: detail.includes(kind) ? detail : [kind, detail].filter(Boolean).join(": "),
        ...(receivedUs === null ? { isUnderWay: true } : { delayUs: receivedUs - sentUs }),
      }),
    ),
    phases: phases.map(({ label, startUs: atUs, quorum }) => ({
      at: drawn.filter(({ sentUs }) => sentUs < atUs).length,
      label: quorum
        ? `${label}: ${quorum.text ?? `${quorum.reached} reached, ${quorum.needed} needed`}`
        : label,
      isShort: quorum !== undefined && quorum.reached < quorum.needed,
    })),
    footnote: `${counts.join(", ")}. First to last message: ${formatDuration(endUs - startUs)}.`,
  };
}
