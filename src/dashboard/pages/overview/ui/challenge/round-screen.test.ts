// The verdict on a round of "Tune it yourself".

import { expect, test } from "vitest";
import type { Score } from "../../view/challenge/score.ts";
import { scoreCard, verdictOf } from "./round-screen.tsx";

/** Quality has a limit of 90%, which a level below 89% breaks. */
function score(lost: number, level = 95): Score {
  const breaches = level < 89 ? [{ fromUs: 2e6, provedUs: 4e6, toUs: null, level }] : [];
  const goal = { id: "", name: "quality", unit: "%", isMaximized: true, limit: 90, variables: [] };
  return { lost, quietMs: 50, goals: [{ ...goal, level, breaches }] };
}

test.each([
  [score(0, 67), score(0), "The agents win.", "quality was 67%, below the limit of 90%"],
  [score(0, 67), score(900), "The agents win.", "67%"],
  [score(0, 67), score(900, 86), "You and the agents both broke a constraint.", "67%"],
  [score(900), score(0, 86), "You beat the agents.", "They broke a constraint: the quality was 86%"],
  [score(0, 89.7), score(1), "You drew with the agents.", "no slower"],
  [score(3_592), score(3_580), "You drew with the agents.", "no slower"],
  [score(3_592), score(500), "The agents win.", "You drew with no tuning."],
  [score(4_591), score(500), "You did worse than no tuning.", "1\u00a0000 more"],
])("round %#", (you, agents, title, detail) => {
  const verdict = verdictOf({ you, agents, untuned: score(3_591) });
  expect(verdict).toMatchObject({ title, detail: expect.stringContaining(detail) });
  expect(verdict.tone === "good").toBe(title === "You beat the agents.");
});

test("a score gives each constraint beside its limit, and a broken one takes the card's colour", () => {
  expect(scoreCard("You", score(0, 67), "good")).toMatchObject({
    tone: "problem",
    detail: expect.stringContaining("Quality 67% (below the limit of 90%)"),
  });
  expect(scoreCard("You", score(0, 89.7), "good").detail).toContain(
    "89.7% (within the margin of error of the limit of 90%)",
  );
});
