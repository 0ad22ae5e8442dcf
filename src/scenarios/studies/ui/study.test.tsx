// @vitest-environment happy-dom
// Tests the study's UI: its status, the ranking, and picking a trial by click or keyboard.

import { cleanup, fireEvent, render, screen, waitFor, within } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { Panels } from "#dashboard/parts/panels.tsx";
import { studyFixture } from "#testing/testkit/assigns/study.ts";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { declareDetails } from "./details.ts";
import { stepCounts } from "./study-outcome.ts";

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

function renderStudy(picked: number | null = null) {
  const calls = { select: vi.fn(), setParams: vi.fn(), params: {} };
  const [list] = Object.values(declareDetails(studyFixture(), picked, calls));
  render(<Panels of={list()} />);
  return calls;
}

const listRows = () => [
  ...screen.getByRole("grid", { name: "Trials, best first" }).querySelectorAll("tbody tr"),
];

test("says how far it is; who was stopped early comes after who was not", () => {
  renderStudy();
  const page = document.body;
  expect(page.textContent).toContain("5 of 50 trials begun");
  expect(listRows().map((row) => row.children[0].textContent)).toEqual(["2", "1", "3", "4", "5"]);
  expect(listRows()[0].children[1].textContent).toBe("3%");
  const importances = screen.getByRole("figure", { name: "Hyperparameter importance" });
  fireEvent.click(within(importances).getByRole("button"));
  expect(importances.textContent).toMatch(/learning rate75\s?%/);
});

test("a trial is picked in the table, or among the dots of any plot", async () => {
  vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockReturnValue(400);
  const { setParams } = renderStudy(2);
  fireEvent.click(listRows()[1]);
  expect(setParams).toHaveBeenLastCalledWith({ trial: 1 });
  for (const [name, trial] of [
    ["Optimisation history", 3],
    ["Error by learning rate", 2],
  ]) {
    const dot = () => screen.getByRole("figure", { name }).querySelector(`[data-dot="${trial}"]`);
    await waitFor(() => expect(dot()).not.toBeNull(), { timeout: 60_000 });
    fireEvent.click(dot());
    expect(setParams).toHaveBeenLastCalledWith({ trial });
  }
});

test("a picked trial says who ran it, and leads there", () => {
  const { select } = renderStudy(5);
  expect(screen.getByText(/retry of 4/)).toBeDefined();
  fireEvent.click(screen.getByRole("button", { name: "Inspect agent_5" }));
  expect(select).toHaveBeenCalledWith("<n2.5>");
});

test("with pruning, the steps that ran and those that were saved add up to those of a study without it", async () => {
  const figure = await openFigure({ scenario: "tune-digits", parameters: { trials: 8 }, startUs: 100_000 });
  expect(figure.read().action.label).toBe("Search with pruning");
  const { assigns, outcome } = await figure.press(9_000_000);
  const counts = stepCounts(assigns.study);
  expect(counts.map(({ ran, saved }) => ran + saved)).toEqual(counts.map(() => 8));
  expect(
    counts
      .flatMap(({ pruned }, index) => (pruned > 0 ? index + 1 : []))
      .every((step) => [1, 2, 4].includes(step)),
  ).toBe(true);
  const ran = Object.values(assigns.study.trials).flatMap(({ curve }) => curve).length;
  expect(outcome).toEqual({
    tone: "good",
    text: expect.stringContaining(`in ${ran} steps of training instead of 64.`),
  });
});
