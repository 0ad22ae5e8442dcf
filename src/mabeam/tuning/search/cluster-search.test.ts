import { expect, test } from "vitest";
import { nextClusterPoint } from "./cluster-search.ts";

const SIZE = { name: "size", type: "integer", min: 1, max: 128, scale: "log" };
const FLAG = { name: "flag", type: "boolean" };
const AGREED = { size: 32, flag: false };

test.each([
  ["goes towards the middle of the range", [], {}, { size: 16 }],
  ["or where a trial on some nodes points", [], { size: 100 }, { size: 64 }],
  ["begins with that trial's variable", [], { flag: true }, { flag: true }],
  ["goes on after a gain", [[16, 0.5]], {}, { size: 8 }],
  ["turns after a loss", [[16, -0.5]], {}, { size: 64 }],
  [
    "takes longer steps while nothing differs",
    [
      [16, 0],
      [8, 0],
    ],
    {},
    { size: 2 },
  ],
  [
    "bisects once it has gone too far",
    [
      [16, 0.5],
      [8, 1],
      [4, 0],
    ],
    {},
    { size: 11 },
  ],
  [
    "follows the smaller of two losses",
    [
      [16, -0.3],
      [64, -0.9],
    ],
    {},
    { size: 8 },
  ],
  [
    "turns to the next variable",
    [
      [16, -0.5],
      [64, -0.5],
    ],
    {},
    { flag: true },
  ],
])("the search on all nodes %s", (_, tried, hint, next) => {
  const probes = tried.map(([size, gain]) => ({ values: { ...AGREED, size }, effect: { relief: 0, gain } }));
  const isAllowed = ({ size, flag }) => size !== 32 || flag;
  expect(nextClusterPoint({ specs: [SIZE, FLAG], agreed: AGREED, probes, hint, isAllowed })).toEqual({
    ...AGREED,
    ...next,
  });
});
