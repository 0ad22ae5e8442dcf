import { expect, test } from "vitest";
import { layOutSequence } from "./sequence-layout.ts";
import { orderMessages } from "./timed-sequence.tsx";

const lanes = ["a", "b", "c", "d"].map((id) => ({ id, label: id }));
const send = (
  from: string,
  to: string,
  kind: string,
  sentUs: number,
  receivedUs: number | null = sentUs + 500,
) => ({ from, to, kind, sentUs, receivedUs });

test("a broadcast to both sides is one row, below the heading of its phase", () => {
  const sequence = orderMessages({
    lanes,
    messages: [
      ...["a", "c", "d"].flatMap((to) => ["prepare", "commit"].map((kind) => send("b", to, kind, 2_000))),
      send("a", "b", "request", 1_000),
      send("d", "a", "reply", 3_000, null),
      send("a", "hidden", "request", 1_000),
    ],
    phases: [
      { label: "Prepare", startUs: 2_000, quorum: { reached: 2, needed: 3 } },
      { label: "Timeout", startUs: 9_000 },
    ],
  });
  const { rows } = layOutSequence(sequence, 600, true);
  expect(rows.map(({ index, arrow, alsoTo }) => [index, arrow.text, alsoTo, arrow.isUnderWay])).toEqual([
    [0, "request", undefined, undefined],
    [1, "prepare", [2, 3], undefined],
    [4, "commit", [2, 3], undefined],
    [7, "reply", undefined, true],
  ]);
  expect(sequence.phases).toEqual([
    { at: 1, label: "Prepare: 2 reached, 3 needed", isShort: true },
    { at: 8, label: "Timeout", isShort: false },
  ]);
  expect(sequence.footnote).toMatch(
    /^request \(1\), prepare \(3\), commit \(3\), reply \(1\)\. First to last message: 2/,
  );
});
