// The navigation lists the pages of the open scenario, in groups.
// @vitest-environment happy-dom
import { act, cleanup, render, screen, within } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { runFixture } from "../../dev/testkit/assigns/run.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import { EMPTY_RUN } from "../state/run-store.ts";
import { INITIAL_UI } from "../state/ui-store.ts";
import { Navigation } from "./navigation.tsx";

afterEach(() => {
  cleanup();
  runStore.setState(EMPTY_RUN, true);
  uiStore.setState(INITIAL_UI, true);
});

function show(scenario: string): void {
  runStore.setState({ assigns: { run: { ...runFixture(), scenario } } });
  render(<Navigation />);
}

function pagesIn(group: string): readonly (string | null)[] {
  const list = screen.queryByRole("list", { name: group });
  if (list === null) return [];
  return within(list)
    .getAllByRole("button")
    .map(({ textContent }) => textContent);
}

test("a scenario has the generic pages and those that it names", () => {
  show("learning-cluster");
  expect(pagesIn("Agents")).toEqual(["Variables"]);
  expect(pagesIn("Runtime")).toEqual(["Topology", "Supervision", "Processes", "Process map"]);
  expect(pagesIn("Consensus")).toEqual(["Replication"]);
});

test("a scenario has the pages of its feature, and no empty group", () => {
  show("who-gets-the-gpu");
  expect(pagesIn("Agents")).toEqual(["Market"]);
  expect(screen.queryByText("Consensus")).toBeNull();
});

test("a page that does not apply is listed while it is open", () => {
  show("who-gets-the-gpu");
  act(() => uiStore.setState({ lens: "consensus" }));
  expect(screen.getByRole("button", { current: "page" }).textContent).toBe("Replication");
});
