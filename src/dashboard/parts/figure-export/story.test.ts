import { expect, test } from "vitest";
import { type Action, actionsOf, outcomeSteps, sampleTimes } from "./story.ts";

const END_US = 10_000_000;

function stepsOf(outcomeAt: (us: number) => string, actions: readonly Action[] = []) {
  const samples = sampleTimes(0, END_US, actions).map((atUs) => ({ atUs, caption: outcomeAt(atUs) }));
  return outcomeSteps(samples, actions);
}

test("a press is one step however many inputs it gives, and a phase of 40 ms in 10 s has its own", () => {
  const actions = actionsOf([1, 2, 3], [{ atUs: 0, caption: "Crash the leader" }]);
  const phases = [
    [1, "n1 leads."],
    [220_000, "Nobody has noticed for # ms."],
    [260_000, "n2 asks for votes."],
    [Infinity, "n2 leads again."],
  ] as const;
  const outcomeAt = (us: number) =>
    phases.find(([untilUs]) => us < untilUs)[1].replace("#", String(Math.floor(us / 1_000)));
  expect(stepsOf(outcomeAt, actions)).toEqual([
    { atUs: 0, caption: "n1 leads." },
    { atUs: 1_001, caption: "Crash the leader." },
    { atUs: 128_001, caption: "Nobody has noticed for 128 ms." },
    { atUs: 256_001, caption: "n2 asks for votes." },
    { atUs: END_US, caption: "n2 leads again." },
  ]);
});

test("one sentence with changing numbers is told in thirds, and one without is not repeated", () => {
  expect(stepsOf((us) => `${Math.floor(us / 1e6)} done.`).map(({ caption }) => caption)).toEqual([
    "0 done.",
    "3 done.",
    "6 done.",
    "10 done.",
  ]);
  expect(stepsOf(() => "All is well.", actionsOf([5], [])).map(({ atUs }) => atUs)).toEqual([0, END_US]);
});

test("a phase is shown at its end, also if it counts from 0 through 1", () => {
  const waiting = (count: number) => `${count} ${count === 1 ? "call is" : "calls are"} waiting.`;
  const outcomeAt = (us: number) =>
    us === 0 ? "Idle." : us > 6e6 ? "Done." : waiting(Math.floor(us / 500_000));
  const captions = stepsOf(outcomeAt).map(({ caption }) => caption);
  expect(captions).toEqual(["Idle.", "6 calls are waiting.", "11 calls are waiting.", "Done."]);
});

test("a sentence that flickers, or always changes, gives few steps from the start to the end", () => {
  expect(stepsOf((us) => (Math.round(us / 416_667) % 2 === 0 ? "Open." : "Closed."))).toHaveLength(3);
  const steps = stepsOf((us) => "a".repeat(us / 100_000));
  expect([steps.length, steps[0].atUs, steps.at(-1).atUs]).toEqual([10, 0, END_US]);
});
