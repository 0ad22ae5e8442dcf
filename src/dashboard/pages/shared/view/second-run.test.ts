// @module-tag slow
// The cards against raw events and a second run, for three pairs of faults. The long tests have all pairs.

import { expect, test } from "vitest";
import { BUTTONS, checkStory } from "#scenarios/platform/testkit/second-run.ts";

const { surge, kill, crash, hang } = BUTTONS;
const resultOf = (first: RegExp, second: RegExp, forS: number) =>
  checkStory(
    [
      [first, 0],
      [second, 1],
    ],
    forS,
  ).at(-1);

test("after a kill in a surge, the card has the surge's failures and names no cause", () => {
  expect(resultOf(surge, kill, 4.5)).toMatch(
    /^No request has failed since \d s\. Since 4 s, [\d\s]{3,} requests were late or failed\. The surge goes on\.$/,
  );
}, 60_000);

test("a hung service stays on the card after a kill", () => {
  expect(resultOf(hang, kill, 3)).toMatch(/ config_server on n\d is still not answering\.$/);
}, 60_000);

test("a crash and a surge share one total", () => {
  expect(resultOf(crash, surge, 4)).toMatch(/^Requests are failing\. Since 4 s, .* n\d is still down\.$/);
}, 60_000);
