// The cards against raw events and a second run, for three pairs of faults. The long tests have all pairs.

import { expect, test } from "vitest";
import { BUTTONS, checkStory } from "../../../features/dashboard/testkit/second-run.ts";

const { surge, kill, crash, hang } = BUTTONS;
const resultOf = (first: RegExp, second: RegExp, forS: number) =>
  checkStory(
    [
      [first, 0],
      [second, 1],
    ],
    forS,
  )[2];

test("a killed agent is back at once, and the surge keeps its cost", () => {
  expect(resultOf(surge, kill, 4.5)).toMatch(
    /^agent_01 was back in \d\d ms\. \d{3} requests failed during the surge\./,
  );
}, 60_000);

test("a hung service stays on the cards after a kill", () => {
  expect(resultOf(hang, kill, 3)).toMatch(
    /^Back at work in \d\d ms\. No request failed\. config_server is still not answering\.$/,
  );
}, 60_000);

test("a crash and a surge are named together", () => {
  expect(resultOf(crash, surge, 4)).toMatch(/failed so far during the outage of n\d and the surge\./);
}, 60_000);
