// @vitest-environment happy-dom
// The line says what is wrong now, and leaves an incident's story to the cards.

import { render } from "@testing-library/react";
import { expect, test } from "vitest";
import { runStore } from "../state/hooks.ts";
import { IncidentLine, ShowsOpenRun } from "./incident-line.tsx";

function lineOf(harmNow, nodes = ["up"]): string {
  const incident = { cause: { kind: "action", text: "agent_01 was killed" }, impact: { harmNow } };
  const cluster = { nodes, hasQuorum: true, alerts: [] };
  runStore.setState({ assigns: { run: { cluster, incident, nowUs: 3_000_000 } } });
  const { container, unmount } = render(
    <ShowsOpenRun value={true}>
      <IncidentLine />
    </ShowsOpenRun>,
  );
  const text = container.textContent;
  unmount();
  return text;
}

test("the line names lost nodes and the present harm, and no cause", () => {
  expect(lineOf("failures", ["down", "up", "up"])).toBe("n1 is down. Requests are failing.");
  expect(lineOf("lateness")).toBe("Answers are late.");
  expect(lineOf(null)).toBe("");
});
