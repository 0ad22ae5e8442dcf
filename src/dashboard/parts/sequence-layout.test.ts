/** The layout of sequence diagrams, for names and messages of any length. */
import { expect, it } from "vitest";
import type { SequenceArrow } from "#worker/assigns/sequence.ts";
import { LINE_PX, layOutSequence } from "./sequence-layout.ts";

const NAMES = ["iex", 'Chat.Room "lobby"', "Todo.Database.Worker 2", "#PID<0.11.0>", "会議室"];
const TEXTS = ["1", "{:say, 1} ".repeat(20), "x".repeat(200), "語".repeat(60)];
const participants = NAMES.map((name) => ({ id: name, name }));

it.each([300, 700])("keeps names apart, and labels inside their rows, in %i px", (roomPx) => {
  const arrows = TEXTS.flatMap((text) =>
    NAMES.flatMap((_, from) =>
      NAMES.map((__, to): SequenceArrow => ({ event: "n1#1", kind: "call", from, to, text })),
    ),
  );
  const { lanes, rows, width } = layOutSequence({ participants, arrows }, roomPx);
  const edges = [0, ...lanes.flatMap((lane) => [lane.x - lane.width / 2, lane.x + lane.width / 2]), width];
  expect(edges).toEqual(edges.toSorted((a, b) => a - b));
  expect(width > roomPx).toBe(roomPx === 300);
  const outside = rows.filter(
    ({ label, height }) =>
      label.x < 0 || label.x + label.width > width || label.y + label.lines.length * LINE_PX > height,
  );
  expect(outside).toEqual([]);
});

it("draws ten tasks in the width of a pane, with a row for the spawns and one for each reply", () => {
  const lanes = Array.from({ length: 10 }, (_, place) => place + 1);
  const tasks = lanes.map((lane) => ({ id: `${lane}`, name: "Task", pid: `#PID<0.${100 + lane}.0>` }));
  const step = (kind: SequenceArrow["kind"], from: number, to: number, text = ""): SequenceArrow => ({
    ...{ event: "n1#1", kind, from, to, text },
    ...(text === ":boom" && { trouble: "crash" }),
  });
  const arrows = [
    ...lanes.map((lane) => step("spawn_link", 0, lane)),
    ...lanes.map((lane) => step("reply", lane, 0, `${lane}`)),
    ...lanes.map((lane) => step("exit", lane, lane, lane === 10 ? ":boom" : ":normal")),
  ];
  const sequence = { participants: [{ id: "0", name: "iex" }, ...tasks], arrows };
  const { width, rows } = layOutSequence(sequence, 680, true);
  expect(width).toBe(680);
  expect(rows[0]?.alsoTo).toEqual(lanes.slice(1));
  // A crash keeps its own row, with its reason.
  expect(rows.slice(1).map(({ arrow, exit }) => [arrow.kind, exit?.from])).toEqual([
    ...lanes.map((lane) => ["reply", lane < 10 ? lane : undefined]),
    ["exit", undefined],
  ]);
});

it("puts a change of state beside its reply only where both fit", () => {
  const rowsWith = (text: string) => {
    const arrows: SequenceArrow[] = [
      { event: "n1#1", kind: "reply", from: 1, to: 0, text },
      { event: "n1#1", kind: "state", from: 1, to: 1, text: "state: 0 → 1" },
    ];
    return layOutSequence({ participants, arrows }, 700).rows;
  };
  expect(rowsWith("1")).toMatchObject([{ state: { lines: ["state: 0 → 1"] } }]);
  expect(rowsWith("1".repeat(40))).toHaveLength(2);
});
