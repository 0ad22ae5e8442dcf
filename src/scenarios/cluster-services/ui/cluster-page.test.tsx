// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, describe, expect, test, vi } from "vitest";
import type { PageProps } from "#dashboard/page.ts";
import { Panels } from "#dashboard/parts/panels.tsx";
import { clusterFixture } from "#testing/testkit/assigns/cluster.ts";
import { PageComponent } from "./cluster-page.tsx";
import { declareDetails } from "./details.ts";

afterEach(cleanup);

function renderPage(over: Partial<PageProps<"cluster">> = {}) {
  const props: PageProps<"cluster"> = {
    assigns: clusterFixture(),
    selection: null,
    select: vi.fn(),
    act: vi.fn(),
    params: {},
    setParams: vi.fn(),
    drawTimeUs: () => 0,
    playing: false,
    theme: "light",
    ...over,
  };
  const [list] = Object.values(declareDetails(props.assigns, props));
  render(props.assigns.hasServices ? <Panels of={list()} /> : <PageComponent {...props} />);
  return props;
}

function cellsOf(table: string): readonly (readonly string[])[] {
  const rows = screen.getByRole("region", { name: table }).querySelectorAll("tbody tr");
  return [...rows].map((row) => [...row.children].map((cell) => cell.textContent ?? ""));
}

describe("the cluster page", () => {
  test("says who thinks what of whom, whom each follows, and who has which name", () => {
    renderPage();
    const beliefs = cellsOf("Leader and membership");
    expect(beliefs[0][2]).toBe("n3");
    expect(cellsOf("Failure detectors")[0]).toEqual([
      "n1",
      "self",
      expect.stringMatching(/^(alive|\d0%)$/),
      "100%",
    ]);
    expect(beliefs.map((row) => row[1])).toEqual(["self, term 4", "n1, term 4", "none, polling"]);
    expect(cellsOf(clusterFixture().sections[0].title)[0].slice(1)).toEqual(["n1", "–", "n3"]);
    expect(screen.getByText("n1 and n2 doubt that n3 lives.")).toBeDefined();
  });

  test("selects a node by its name", () => {
    const { select } = renderPage({ selection: "n2" });
    const rows = within(screen.getByRole("grid", { name: "Leader and membership" })).getAllByRole("row");
    expect(rows.slice(1).map((row) => row.getAttribute("aria-selected"))).toEqual(["false", "true", "false"]);
    fireEvent.click(rows[3]);
    expect(select).toHaveBeenCalledWith("n3");
  });

  test("leaves out what a scenario does not have, and leads on when it has nothing of it", () => {
    const assigns = clusterFixture();
    renderPage({ assigns: { ...assigns, standing: { ...assigns.standing, leader: null } } });
    expect(screen.queryByText("Follows")).toBeNull();
    cleanup();
    renderPage({ assigns: { ...assigns, hasServices: false } });
    fireEvent.click(screen.getByRole("button", { name: "Open the failover scenario" }));
    expect(location.hash).toBe("#/run/cluster-services?lens=cluster");
    location.hash = "";
  });
});
