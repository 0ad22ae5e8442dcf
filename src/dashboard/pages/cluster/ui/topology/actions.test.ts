import { describe, expect, test } from "vitest";
import { stageFixture } from "#testing/testkit/assigns/stage.ts";
import type { StageNode } from "#worker/assigns/views.ts";
import { actionsFor, nodeOf } from "./actions.ts";

const stage = stageFixture();
const labels = (id: string | null) => actionsFor(id, stage).map((entry) => entry.label);

function withNode(id: string, change: Partial<StageNode>) {
  return { ...stage, nodes: { ...stage.nodes, [id]: { ...(stage.nodes[id] as StageNode), ...change } } };
}

describe("what can be done", () => {
  test("to the leader", () => {
    expect(labels("n1")).toEqual(["Crash the leader", "Pause node", "Isolate node", "Heal all links"]);
  });
  test("to a node that is down: only a restart", () => {
    expect(labels("n3")).toEqual(["Restart node", "Heal all links"]);
  });
  test("to a paused node: resume instead of pause", () => {
    expect(
      actionsFor("n2", withNode("n2", { status: "paused" })).map((entry) => entry.action.kind),
    ).toContain("resume_node");
  });
  test("to a process, whether it runs or is suspended", () => {
    expect(labels("<n1.11>")).toEqual(["Kill process", "Crash process", "Suspend process"]);
    expect(labels("<n5.18>")).toContain("Resume process");
  });
  test("to a table: nothing, it belongs to its owner", () => expect(labels("<n1.13>")).toEqual([]));
  test("to a link: cut or heal", () => {
    expect(labels("n1-n2")[0]).toBe("Cut link");
    expect(labels("n2-n5")[0]).toBe("Heal link");
  });
  test("to the network: heal, when something is cut", () => {
    expect(labels(null)).toEqual(["Heal all links"]);
    expect(actionsFor(null, { ...stage, links: {} })).toEqual([]);
  });
  test("no two entries of a menu share a key", () => {
    for (const id of [...stage.order, ...Object.keys(stage.links), "<n1.11>", null]) {
      const keys = actionsFor(id, stage).flatMap((entry) => entry.key ?? []);
      expect(new Set(keys).size).toBe(keys.length);
    }
  });
});

test("a thing belongs to its node, even when only its pid tells so", () => {
  expect(nodeOf("n2", stage)).toBe("n2");
  expect(nodeOf("<n4.11>", stage)).toBe("n4");
  expect(nodeOf("<n4.9999>", stage)).toBe("n4");
  expect(nodeOf("learning_rate", stage)).toBeNull();
});
