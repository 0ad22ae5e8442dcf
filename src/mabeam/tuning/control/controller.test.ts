import { expect, test } from "vitest";
import { planMove } from "./controller.ts";

const SPEC = { name: "size", type: "integer", initial: 4, min: 1, max: 64 };
const flowOf = (load, answered = load) => ({ load, answered });
const overload = (load, answered) => ({ flow: flowOf(load, answered), backlog: flowOf(load, answered) });
const upTo = (bound) => ({ range: { variable: "size", sign: 1, bound } });

/** A size of 4 may rise to 64, and answers the load of 100. */
function moveIn(fields) {
  const move = planMove({
    variable: { spec: SPEC },
    ...upTo(64),
    start: 4,
    value: 4,
    anchor: null,
    cure: null,
    flow: flowOf(100),
    ...fields,
  });
  return move && [move.value, move.cause];
}

/** The controller has gone from 4, which answers 100, to 16. */
const RAISED = {
  value: 16,
  anchor: { value: 4, capacity: 100 },
  control: { cause: "backlog", from: 4, base: 4, load: 200 },
};
const LEARNT = { ...upTo(30), cure: { variable: "size", load: 200 } };
const OVERSHOT = { ...RAISED, ...upTo(32), value: 32, flow: flowOf(600), isLate: true, isJustMoved: true };
const DOWN = { range: { variable: "size", sign: -1, bound: 1 }, start: 40, value: 40 };
const EVEN = { variable: { spec: SPEC, validate: (value) => (value % 2 === 0 ? undefined : "is odd") } };

test.each([
  ["stays in calm times", {}, undefined],
  ["jumps to the value that covers the load", overload(200, 100), [15, "backlog"]],
  ["limits its first jump", overload(5_000, 100), [24, "backlog"]],
  ["limits the next one more", { ...RAISED, ...overload(5_000, 260), isJustMoved: true }, [32, "backlog"]],
  ["stops at the bound", { ...upTo(10), ...overload(200, 100) }, [10, "backlog"]],
  ["stays at the bound", { ...upTo(10), value: 10, ...overload(200, 100) }, undefined],
  [
    "leaves a value beyond the bound in a backlog",
    { ...upTo(10), value: 20, ...overload(200, 100) },
    undefined,
  ],
  [
    "keeps to the limits of `ranges`",
    { variable: { spec: { ...SPEC, max: 8 } }, ...overload(200, 100) },
    [8, "backlog"],
  ],
  ["skips a value that is not valid", { ...EVEN, ...overload(200, 100) }, [16, "backlog"]],
  ["lowers a variable that adds capacity that way", { ...DOWN, ...overload(200, 100) }, [11, "backlog"]],
  [
    "moves a value of 0",
    { variable: { spec: { ...SPEC, min: 0 } }, start: 0, value: 0, ...overload(200, 100) },
    [3, "backlog"],
  ],
  ["goes to a learnt cure under its load", { ...LEARNT, ...overload(200, 100) }, [30, "backlog"]],
  ["stops short of that cure under less", { ...LEARNT, ...overload(120, 100) }, [7, "backlog"]],
  ["stays while the load does", { ...RAISED, flow: flowOf(190) }, undefined],
  ["returns along the curve as the load falls", { ...RAISED, flow: flowOf(100) }, [8, "load_fell"]],
  ["returns no further than where it began", { ...RAISED, flow: flowOf(10) }, [4, "load_fell"]],
  ["steps up against a standing queue", { isLate: true }, [6, "late"]],
  [
    "steps down if answers are late with capacity to spare",
    { ...RAISED, flow: flowOf(160), isLate: true },
    [11, "late"],
  ],
  [
    "steps down if its step up has made late answers slower",
    {
      value: 12,
      control: { cause: "late", from: 8 },
      flow: { ...flowOf(100), latencyUs: 200 },
      earlierLatencyUs: 100,
      isLate: true,
      isJustMoved: true,
    },
    [6, "late"],
  ],
  ["halves a jump to the bound after which answers are late", OVERSHOT, [16, "late"]],
  ["stays at the bound if that does not keep up", { ...OVERSHOT, flow: flowOf(600, 500) }, undefined],
  [
    "does not return to a half that had a backlog",
    { ...OVERSHOT, control: { ...RAISED.control, from: 16 } },
    undefined,
  ],
  [
    "halves it also after a short step that a false backlog has caused",
    { ...OVERSHOT, control: { ...RAISED.control, from: 29 } },
    [16, "late"],
  ],
  [
    "tests a jump that is short of the bound with a step up",
    { ...OVERSHOT, ...upTo(64), flow: flowOf(250), isQueueing: true },
    [45, "late"],
  ],
  ["stays at a bound that it reached long ago", { ...OVERSHOT, isJustMoved: false }, undefined],
  [
    "does not halve to the value that it began with",
    { ...OVERSHOT, control: { ...RAISED.control, from: 24, base: 16 } },
    undefined,
  ],
  [
    "goes back from a value that answers less",
    { ...RAISED, ...overload(200, 70), isJustMoved: true, earlierRate: 100 },
    [4, "late"],
  ],
])("the controller %s", (_what, fields, expected) => {
  expect(moveIn(fields)).toEqual(expected);
});
