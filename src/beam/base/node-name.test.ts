/** Tests the labels of nodes and agents. */
import { expect, test } from "vitest";
import { labelAgent, labelNode } from "./node-name.ts";

test("only the outside node is labelled as the clients, whatever the cluster's size", () => {
  expect([0, 3, 5].map((index) => labelNode(index, 3))).toEqual(["n1", "clients", "n6"]);
  expect(labelNode(5, undefined)).toBe("n6");
});

test("an agent's label is its number, and a user's own name stays", () => {
  const names = ["agent_01", "agent_10", "agent_100", "agent_7", "agent_smith", "my_agent_01"];
  expect(names.map((name) => labelAgent(name))).toEqual([
    "1",
    "10",
    "100",
    "7",
    "agent_smith",
    "my_agent_01",
  ]);
  expect(names.map((name) => labelAgent(name, "words")).slice(3)).toEqual(["agent 7", ...names.slice(4)]);
});
