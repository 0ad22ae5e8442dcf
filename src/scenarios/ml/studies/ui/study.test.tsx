// @vitest-environment happy-dom
// Tests the study's UI: its status, the ranking, and picking a trial by click or keyboard.

import { cleanup, fireEvent, render, screen, waitFor, within } from "@testing-library/react";
import { afterEach, describe, expect, test, vi } from "vitest";
import { studyFixture, variablesFixture } from "../../../../dev/testkit/assigns/variables.ts";
import { PageComponent } from "../../../../web/pages/variables/variables-page.tsx";
import type { StudyRow } from "../view/study-assigns.ts";
import { Extension } from "./study-extension.tsx";

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

function renderStudy(params: Readonly<Record<string, unknown>> = {}, assigns = studyFixture()) {
  const calls = { select: vi.fn(), act: vi.fn(), setParams: vi.fn() };
  render(
    <Extension
      Base={PageComponent}
      assigns={assigns}
      selection={null}
      params={params}
      drawTimeUs={() => 0}
      playing={true}
      theme="light"
      {...calls}
    />,
  );
  return calls;
}

test("says how far it is; who was stopped early comes after who was not", () => {
  renderStudy();
  const page = screen.getByRole("region", { name: "Variables" });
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
  const { setParams } = renderStudy({ trial: 2 });
  fireEvent.click(screen.getByRole("button", { name: "1" }));
  expect(setParams).toHaveBeenLastCalledWith({ trial: 1 });
  for (const plot of ["Optimisation history", "Learning curves"]) {
    setParams.mockClear();
    const figure = screen.getByRole("figure", { name: plot });
    await waitFor(() => expect(figure.querySelector('[data-dot="3"]')).not.toBeNull(), { timeout: 60_000 });
    fireEvent.click(figure.querySelector('[data-dot="3"]') as Element);
    expect(setParams).toHaveBeenLastCalledWith({ trial: 3 });
  }
  const lines = screen.getByRole("slider", { name: "Trials, best first" });
  expect(lines.getAttribute("aria-valuetext")).toBe("trial 2, 3%");
  fireEvent.keyDown(lines, { key: "ArrowRight" });
  expect(setParams).toHaveBeenLastCalledWith({ trial: 1 });
  fireEvent.keyDown(lines, { key: "End" });
  expect(setParams).toHaveBeenLastCalledWith({ trial: 3 });
});

test("a picked trial says who ran it, and leads there", () => {
  const { select } = renderStudy({ trial: 5 });
  expect(screen.getByText(/Retry of trial 4/)).toBeDefined();
  fireEvent.click(screen.getByRole("button", { name: "agent_5" }));
  expect(select).toHaveBeenCalledWith("<n2.5>");
});

describe("where its best settings are put to the vote", () => {
  const base = variablesFixture();
  const study = studyFixture().study as StudyRow;
  const way = () => screen.getByRole("region", { name: "Rollout of the best trial" });

  test("the way there is seen before there is a proposal", () => {
    const { setParams } = renderStudy({}, { ...base, study });
    expect(way().textContent).toContain("Trial 2, validation error 3%");
    expect(way().textContent).toContain("when the study finishes");
    fireEvent.click(screen.getByRole("button", { name: "Show variables" }));
    expect(setParams).toHaveBeenLastCalledWith({ part: "agreed" });
  });

  test("each step leads to where it is told whole", () => {
    const proposal = base.proposals.find(({ status }) => status === "active")?.id ?? "";
    const { select, setParams } = renderStudy({ part: "agreed" }, { ...base, study: { ...study, proposal } });
    expect(way().textContent).toMatch(/by 3 of 8 agents.*accuracy: .*% before, .*% now/);
    expect(screen.getByRole("list", { name: "Proposals, newest first" })).toBeDefined();
    fireEvent.click(screen.getByRole("button", { name: "Hyperparameters" }));
    expect(select).toHaveBeenCalledWith(proposal);
    fireEvent.click(screen.getByRole("button", { name: "Trial 2" }));
    expect(setParams).toHaveBeenLastCalledWith({ part: "trials", trial: 2 });
  });
});
