// The navigation lists the pages of the open scenario, and a page with several pages has tabs.
// @vitest-environment happy-dom
import { act, cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import { EMPTY_RUN } from "../state/run-store.ts";
import { INITIAL_UI } from "../state/ui-store.ts";
import { Navigation } from "./navigation.tsx";
import { PageTabs } from "./page-area.tsx";

afterEach(() => {
  cleanup();
  window.happyDOM.setViewport({ width: 1024 });
  runStore.setState(EMPTY_RUN, true);
  uiStore.setState(INITIAL_UI, true);
});

function show(scenario: string): void {
  runStore.setState({ assigns: { run: { ...runFixture(), scenario } } });
  render(
    <>
      <Navigation />
      <PageTabs />
    </>,
  );
}

const pages = () =>
  within(screen.getByRole("navigation"))
    .getAllByRole("button")
    .map(({ textContent }) => textContent);

test("pages that do not apply are left out", () => {
  show("torn-write");
  expect(pages()).toEqual([
    "Overview",
    "Telemetry",
    "Cluster",
    "Supervisors",
    "Registry",
    "Consensus",
    "Events",
  ]);
});

test("a scenario's own page is its overview", () => {
  show("who-gets-the-gpu");
  fireEvent.click(screen.getByRole("button", { name: "Overview" }));
  expect(uiStore.getState().lens).toBe("market");
});

test("a page that does not apply is listed while it is open", () => {
  show("who-gets-the-gpu");
  expect(pages()).not.toContain("Consensus");
  act(() => uiStore.setState({ lens: "decision-log" }));
  expect(screen.getByRole("button", { current: "page" }).textContent).toBe("Consensus");
});

test("a tab opens another page of the same page", () => {
  show("learning-cluster");
  fireEvent.click(screen.getByRole("button", { name: "Events" }));
  fireEvent.click(screen.getByRole("button", { name: "Sequence diagram" }));
  expect(uiStore.getState().lens).toBe("sequence");
  expect(screen.getByRole("button", { current: "page" }).textContent).toBe("Events");
});

test("a phone shows four pages, among them the open one, and More", () => {
  window.happyDOM.setViewport({ width: 390 });
  uiStore.setState({ lens: "events" });
  show("platform");
  expect(pages()).toEqual(["Overview", "Tuning", "Telemetry", "Events", "More"]);
});
