import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { createPythonView } from "../view/python-view.ts";
import { votesTopic } from "./votes-topic.tsx";

test("the sentence counts the policy's answers on the user's proposal", () => {
  const parameters = { tuning: "off", nodes: 3, agentsPerNode: 1 };
  const run = openRun("python-policy", 42, { ...optionsFor("python-policy", 42, parameters), checks: false });
  const topicAt = (nowUs, policy = "built-in") => {
    run.advance(nowUs, Number.POSITIVE_INFINITY);
    const { python } = createPythonView().render(run, {}, {});
    const act = (action) => giveInput(run.world, action);
    return { rows: python.rows, ...votesTopic(python, { run: { nowUs }, act }, policy) };
  };
  const before = topicAt(1_500_000);
  expect(before.outcome.text).toMatch(/^Each agent measures/);
  before.action.onPress();
  const { rows, outcome } = topicAt(3_000_000);
  const count = (decision) => rows.filter(({ result }) => result === decision).length;
  expect(count("accept") + count("reject")).toBeGreaterThan(1);
  expect(outcome.text).toMatch(
    new RegExp(
      `→ 0.9, the policy said accept for ${count("accept")} agents? and reject for ${count("reject")}`,
    ),
  );
  expect(outcome.text).not.toContain("Python");
  expect(topicAt(3_000_000, "Python").outcome.text).toBe(
    `A policy in Python now casts each agent's vote. ${outcome.text}`,
  );
});
