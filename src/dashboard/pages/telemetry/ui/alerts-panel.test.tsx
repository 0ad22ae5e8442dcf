// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import type { AlertRow, AlertRuleRow, AlertsAssigns } from "#worker/assigns/alerts.ts";
import { AlertsPanel } from "./alerts-panel.tsx";

afterEach(cleanup);

const about = {
  rule: "fair",
  target: "n1:alerts",
  title: "Slowest answers",
  when: "above",
  unit: "ms",
} as const;
const rule: AlertRuleRow = {
  ...about,
  threshold: 400,
  windowS: 30,
  forS: 5,
  value: 1_200,
  open: 1,
  silentUntilUs: null,
};
const open: AlertRow = {
  ...about,
  id: "a",
  subject: "server_2",
  raisedUs: 5_000_000,
  value: 812,
  threshold: 400,
  isSilent: false,
  event: "n1#7",
};

function renderPanel(over: Partial<AlertsAssigns> = {}) {
  const [act, select] = [vi.fn(), vi.fn()];
  render(
    <AlertsPanel alerts={{ rules: [rule], open: [open], lately: [], ...over }} act={act} select={select} />,
  );
  return { act, select };
}

test("an open alert says since when and why, leads to its cause, and can be silenced", () => {
  const { act, select } = renderPanel();
  const [row] = screen.getAllByRole("listitem");
  const text = row?.textContent?.replaceAll("\u00a0", " ");
  expect(text).toContain("fair, server_2 since t 5.000 s");
  expect(text).toContain("Slowest answers: 812 ms, above 400 ms");
  fireEvent.click(screen.getByRole("button", { name: /^Why/ }));
  expect(select).toHaveBeenCalledWith("n1#7");
  fireEvent.click(screen.getByRole("button", { name: /^Silence/ }));
  const order = {
    kind: "silence_alert",
    target: "n1:alerts",
    rule: "fair",
    subject: "server_2",
    seconds: 300,
  };
  expect(act).toHaveBeenCalledWith(order);
});

test("a threshold is ordered once, and only when it is another number", () => {
  const { act } = renderPanel();
  const field = within(screen.getByRole("region", { name: "Rules" })).getByRole("textbox");
  fireEvent.change(field, { target: { value: "many" } });
  fireEvent.blur(field);
  expect(act).not.toHaveBeenCalled();
  expect((field as HTMLInputElement).value).toBe("400");
  fireEvent.change(field, { target: { value: "250" } });
  fireEvent.keyDown(field, { key: "Enter" });
  fireEvent.blur(field);
  expect(act.mock.calls).toEqual([
    [{ kind: "set_threshold", target: "n1:alerts", rule: "fair", threshold: 250 }],
  ]);
});

test("a rule says what it looks at, and for how long it waits", () => {
  renderPanel();
  expect(screen.getByRole("rowheader").textContent).toBe("fairSlowest answers over 30 s, for 5 s");
});

test("a rule that every node has is named in words, with its node", () => {
  const condition = { ...rule, rule: "no_leader", title: "No Raft leader", windowS: 1e-6, forS: 2 };
  renderPanel({ rules: [condition, { ...condition, target: "n2:alerts" }] });
  expect(screen.getAllByRole("rowheader")[1]?.textContent).toBe("no leader on n2No Raft leader, for 2 s");
});

test("without an open alert nobody is called", () => {
  renderPanel({ open: [], lately: [{ id: "b", rule: "fair", subject: "all", raisedUs: 1, resolvedUs: 9 }] });
  expect(screen.getByText("No alerts are firing.")).toBeDefined();
  expect(screen.getByText("Recently resolved")).toBeDefined();
});
