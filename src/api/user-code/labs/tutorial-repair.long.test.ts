/** The repair of docs/tutorial-agents.md does not solve the traders lab, however much of the lab's interface is added to it. */

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { LABS } from "#catalog/labs.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { failedCheck } from "./testkit/small-lab.ts";
import { labFileOf } from "./testkit/solutions.ts";

const lab = loadLab(labFileOf(LABS.find(({ id }) => id === "traders")));
const repairOf = (fileName: string) => ({
  fileName,
  text: readFileSync(`examples/agents/${fileName}`, "utf8"),
});
const repair = repairOf("traders-repaired.ex");
const named = repair.text.replace("  def init", '  use MABEAM.Lab, id: "traders"\n  def init');

async function failedChecks(text: string) {
  const session = await loadSolution(lab, { ...repair, text });
  return Object.fromEntries(lab.stages.map(({ id }) => [id, failedCheck(session, id)]));
}

it.each([repair, repairOf("traders-repaired.ts")])("$fileName is no solution as it is", async (file) => {
  await expect(loadSolution(lab, file)).rejects.toThrow(
    /must .*"traders".* handle the messages that the task describes/,
  );
});

it("fails every stage once it names the lab", async () => {
  expect(Object.values(await failedChecks(named))).not.toContain(undefined);
});

it("loses a gift that the giver forgets, once it obeys the orders", async () => {
  const orders = `def handle_message({:give, id, peer, amount}, state, agent) do
    send_to(agent.from, {:done, id})
    if id in state.done, do: state, else: Enum.reduce(1..amount, %{state | done: [id | state.done]}, fn _, s -> give(s, peer) end)
  end

  def handle_message(:balance, state, agent) do
    send_to(agent.from, {:balance, coins(state) + 95})
    state
  end

  def handle_message(`;
  const text = named
    .replace("%{accounts: %{}}", "%{accounts: %{}, done: []}")
    .replace(/ {4}state = if coins.*\n/, "")
    .replace("def handle_message(", orders);
  expect(await failedChecks(text)).toMatchObject({ "no-faults": undefined, "giver-forgets": "coins_kept" });
});
