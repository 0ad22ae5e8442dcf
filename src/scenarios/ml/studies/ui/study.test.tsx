// @vitest-environment happy-dom
// Tests the study's UI: its status, the ranking, and picking a trial by click or keyboard.

import { cleanup, fireEvent, render, screen, waitFor, within } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { studyFixture } from "../../../../dev/testkit/assigns/variables.ts";
import { openFigure } from "../../../../dev/testkit/figure-run.ts";
import type { StudyRow } from "../view/study-assigns.ts";
import { stepCounts } from "./study-outcome.ts";
import { StudyView } from "./study-view.tsx";

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

function renderStudy(picked: number | null = null) {
  const calls = { select: vi.fn(), onPick: vi.fn() };
  render(<StudyView study={studyFixture().study as StudyRow} picked={picked} {...calls} />);
  return calls;
}

test("says how far it is; who was stopped early comes after who was not", () => {
  renderStudy();
  const page = document.body;
  expect(page.textContent).toContain("trials5 of 50");
  expect(page.textContent).toContain("best validation error3%");
  const rows = within(screen.getByRole("region", { name: "Best trials" })).getAllByRole("rowheader");
  expect(rows.map((row) => row.textContent)).toEqual(["2", "1", "3"]);
  const importances = screen.getByRole("figure", { name: "Hyperparameter importance" });
  fireEvent.click(within(importances).getByRole("button"));
  expect(importances.textContent).toMatch(/learning rate75\s?%/);
});

test("a trial is picked in the table, among the dots, or by arrow keys from the best on", async () => {
  vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockReturnValue(400);
  const { onPick } = renderStudy(2);
  fireEvent.click(screen.getByRole("button", { name: "1" }));
  expect(onPick.mock.lastCall?.[0].number).toBe(1);
  const figure = screen.getByRole("figure", { name: "Optimisation history" });
  await waitFor(() => expect(figure.querySelector('[data-dot="3"]')).not.toBeNull(), { timeout: 60_000 });
  fireEvent.click(figure.querySelector('[data-dot="3"]') as Element);
  expect(onPick.mock.lastCall?.[0].number).toBe(3);
  const lines = screen.getByRole("slider", { name: "Trials, best first" });
  expect(lines.getAttribute("aria-valuetext")).toBe("trial 2, 3%");
  fireEvent.keyDown(lines, { key: "ArrowRight" });
  expect(onPick.mock.lastCall?.[0].number).toBe(1);
  fireEvent.keyDown(lines, { key: "End" });
  expect(onPick.mock.lastCall?.[0].number).toBe(3);
});

test("a picked trial says who ran it, and leads there", () => {
  const { select } = renderStudy(5);
  expect(screen.getByText(/Retry of trial 4/)).toBeDefined();
  fireEvent.click(screen.getByRole("button", { name: "agent_5" }));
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
