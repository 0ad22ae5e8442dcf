import { expect, test } from "vitest";
import { evaluated, newTrack, withReport } from "./burn-rate.ts";
import { OBJECTIVE_DEFAULTS } from "./objective.ts";

const OBJECTIVE = { ...OBJECTIVE_DEFAULTS, id: "errors", title: "", goal: "", target: 0.95 };

/** Each character is one second: the tenths of `events` that are bad, or `-` for no events. Gives `!` while it fires. */
function firing(seconds: string, events = 100): string {
  let track = newTrack(0);
  return Array.from(seconds, (tenths, index) => {
    const [nowUs, bad] = [(index + 1) * 1_000_000, (Number(tenths) * events) / 10];
    if (tenths !== "-") track = withReport(track, { good: events - bad, bad }, nowUs);
    track = evaluated(OBJECTIVE, track, nowUs);
    return track.isBurning ? "!" : ".";
  }).join("");
}

test.each([
  ["a spike that the long window absorbs is no alert", "0000000060000", "............."],
  ["a steady loss fires, and the short window ends it", "0000000033333000", "..........!!!!.."],
  ["a loss that is over before the long window has begun is no alert", "9000000", "......."],
  ["a lower loss keeps it firing", "00000000991111", "........!!!!!!"],
  ["a lack of events is no recovery until the long window is empty", "00009---------", "....!!!!!!!!.."],
])("%s", (_title, seconds, expected) => {
  expect(firing(seconds)).toBe(expected);
});

test("two bad events are too few", () => {
  expect([firing("----2", 10), firing("----3", 10)]).toEqual([".....", "....!"]);
});
