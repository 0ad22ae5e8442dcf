// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, describe, expect, test, vi } from "vitest";
import { clusterFixture } from "../../../../dev/testkit/assigns/cluster.ts";
import type { PageProps } from "../../../../web/page.ts";
import { PageComponent } from "./cluster-page.tsx";
import { NodeViews } from "./node-views.tsx";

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
  render(props.assigns.hasServices ? <NodeViews {...props} /> : <PageComponent {...props} />);
  return props;
}

function cellsOf(row: string): readonly string[] {
  const header = screen.getByRole("rowheader", { name: row });
  return within(header.parentElement as HTMLElement)
    .getAllByRole("cell")
    .map((cell) => cell.textContent ?? "");
}

describe("the cluster page", () => {
  test("says who thinks what of whom, whom each follows, and who has which name", () => {
    renderPage();
    expect(cellsOf("seen by n1")).toEqual(["self", "alive", "suspect"]);
    expect(cellsOf("follows")).toEqual(["selfterm 4", "n1term 4", "nonepolling"]);
    expect(cellsOf("cashier")).toEqual(["n1", "", "n3"]);
    expect(screen.getByText("n1 and n2 doubt that n3 lives.")).toBeDefined();
  });

  test("selects a node by its name", () => {
    const { select } = renderPage({ selection: "n2" });
    expect(screen.getByRole("button", { name: "n2" }).getAttribute("aria-pressed")).toBe("true");
    fireEvent.click(screen.getByRole("button", { name: "n3" }));
    expect(select).toHaveBeenCalledWith("n3");
  });

  test("leaves out what a scenario does not have, and leads on when it has nothing of it", () => {
    const assigns = clusterFixture();
    renderPage({ assigns: { ...assigns, standing: { ...assigns.standing, leader: null } } });
    expect(screen.queryByText("follows")).toBeNull();
    cleanup();
    renderPage({ assigns: { ...assigns, hasServices: false } });
    fireEvent.click(screen.getByRole("button", { name: "Open the failover scenario" }));
    expect(location.hash).toBe("#/run/cluster-services?lens=cluster");
    location.hash = "";
  });
});
