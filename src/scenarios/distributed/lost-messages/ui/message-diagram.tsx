/** The newest messages as a sequence diagram, with what each participant knows under its name. */

import { type ReactNode, use } from "react";
import type { Participant, SequenceArrow } from "../../../../host/assigns/sequence.ts";
import { useWidth } from "../../../../web/charts/use-width.ts";
import { SequenceDiagram } from "../../../../web/parts/sequence-diagram.tsx";
import { PictureWidth } from "../../../../web/picture/picture.tsx";
import type { MessagesData } from "../view/messages-view.ts";
import { isStale, knowledgeOf, labelOf, nameOf } from "./words.ts";
import "./message-diagram.css";

/** A narrower diagram leaves out the times. */
const TIMES_MIN_PX = 560;

interface Props {
  readonly data: MessagesData;
  /** The nodes, from left to right. */
  readonly columns: readonly number[];
  readonly rows: number;
  /** The nodes whose knowledge is marked as wrong. */
  readonly wrong: readonly number[];
}

export function MessageDiagram({ data, columns, rows, wrong }: Props): ReactNode {
  const { ref, width } = useWidth<HTMLDivElement>();
  const widthPx = use(PictureWidth) ?? width;
  const hasMargin = widthPx >= TIMES_MIN_PX;
  const shown = data.messages
    .filter(({ from, to }) => columns.includes(from) && columns.includes(to))
    .slice(-rows);
  const arrows = shown.map(
    (sent, row): SequenceArrow => ({
      ...{ event: "", kind: "message", from: columns.indexOf(sent.from), to: columns.indexOf(sent.to) },
      text: labelOf(data, sent.message) + (isStale(data, sent) ? " (wrong)" : ""),
      ...(isStale(data, sent) && { trouble: "wrong" }),
      ...(sent.fate === "lost" && { trouble: "lost" }),
      ...(sent.fate === "under way" && { isUnderWay: true }),
      ...((data.nowUs === sent.sentUs || data.nowUs === sent.arrivesUs) && { isOnPath: true }),
      ...(hasMargin &&
        sent.sentUs !== shown[row - 1]?.sentUs && { time: `${Math.round(sent.sentUs / 1_000)} ms` }),
    }),
  );
  const participants = columns.map((node): Participant => {
    const isDown = data.participants[node]?.crashedUs != null;
    const note = isDown ? "crashed" : knowledgeOf(data, node).join("\n");
    const name = nameOf(data, node).replace(/^the /, "");
    return { id: String(node), name, note, isFaulty: isDown || wrong.includes(node) };
  });
  // The line of a crashed node ends below the last message that was sent before the crash.
  const crashes = columns.flatMap((node, lane) => {
    const atUs = data.participants[node]?.crashedUs;
    const arrow: SequenceArrow = {
      event: "",
      kind: "exit",
      from: lane,
      to: lane,
      text: "(crashed)",
      trouble: "crash",
    };
    return atUs == null ? [] : { atUs, arrow };
  });
  const timed = [...crashes, ...arrows.map((arrow, row) => ({ atUs: shown[row]?.sentUs ?? 0, arrow }))];
  const description = [
    ...shown.map(
      ({ from, to, message, fate }) =>
        `From ${nameOf(data, from)} to ${nameOf(data, to)}: ${labelOf(data, message)}, ${fate}.`,
    ),
    ...columns.map((node) => `State of ${nameOf(data, node)}: ${knowledgeOf(data, node).join(", ")}.`),
  ].join(" ");
  return (
    <div className="message-diagram" ref={ref}>
      <SequenceDiagram
        label="Message diagram"
        arrows={timed.sort((a, b) => a.atUs - b.atUs).map(({ arrow }) => arrow)}
        frame={{ widthPx, hasMargin, rows }}
        {...{ participants, description }}
      />
    </div>
  );
}
