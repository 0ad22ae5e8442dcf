// @vitest-environment happy-dom
// Which incidents stand above the verdict of a vote.

import { render } from "@testing-library/react";
import { expect, test } from "vitest";
import { incidentText } from "../../analysis/incident/cards.ts";
import { runStore } from "../state/hooks.ts";
import { IncidentLine, ShowsOpenRun } from "./incident-line.tsx";

const KILL = {
  ...{ atUs: 0, endUs: 2_000_000, status: "fixed", alongside: [], responses: [] },
  ...{ earlier: [], remaining: [], repairedUs: null },
  cause: { kind: "action", action: { kind: "kill_process" }, role: "fault", text: "agent_01 was killed" },
  impact: { isMeasured: true, harmedSeconds: 2, failed: 0, late: 190, suspects: [], lateSuspects: [] },
};

function lineOf(incident, proposal?: number): string {
  const cluster = { nodes: ["up"], hasQuorum: true, alerts: [] };
  runStore.setState({ assigns: { run: { cluster, incident, nowUs: 3_000_000 } } });
  const { container, unmount } = render(
    <ShowsOpenRun value={true}>
      <IncidentLine proposal={proposal} />
    </ShowsOpenRun>,
  );
  const text = container.textContent;
  unmount();
  return text;
}

test("an incident that ended without the shown vote does not head its verdict", () => {
  const voted = {
    ...KILL,
    responses: [{ kind: "decision", proposal: 3, outcome: "undecided", changes: [] }],
  };
  expect(lineOf(KILL)).toContain("was killed");
  expect(lineOf(KILL, 3)).toBe("");
  expect(lineOf(voted, 3)).toContain("was killed");
  expect(lineOf(voted, 4)).toBe("");
  expect(lineOf({ ...KILL, status: "ongoing", endUs: null }, 3)).toContain("Not fixed yet");
});

test.each([
  ["Traffic doubled", "traffic doubled"],
  ["Shop.Cart stopped answering", "Shop.Cart stopped answering"],
])("an earlier fault is told in the middle of a sentence: %s", (text, told) => {
  const cause = { kind: "action", action: { kind: "resume" }, role: "cure", text: "You resumed it" };
  const fault = { ...KILL, atUs: 1_000_000, cause: { ...KILL.cause, text, endedUs: 2_000_000 } };
  const cured = { ...KILL, atUs: 2_000_000, cause, nodes: ["up"], earlier: [fault] };
  expect(incidentText(cured)).toContain(`Earlier, at 1 s, ${told}.`);
});
