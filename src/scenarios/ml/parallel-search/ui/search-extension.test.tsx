// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import { afterEach, describe, expect, test, vi } from "vitest";
import { searchFixture } from "../../../../dev/testkit/assigns/variables.ts";
import { Extension } from "./search-extension.tsx";

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

function renderSearches() {
  const calls = { select: vi.fn(), act: vi.fn(), setParams: vi.fn() };
  const rest = { selection: null, params: {}, drawTimeUs: () => 0, playing: true, theme: "light" } as const;
  render(<Extension Base={() => null} assigns={searchFixture()} {...rest} {...calls} />);
  return calls;
}

describe("teams that search", () => {
  test("say how far they are; the table twin has what is left to lose", () => {
    renderSearches();
    expect(screen.getByRole("figure", { name: "Random search" }).textContent).toContain("regret 69%");
    expect(screen.getByRole("figure", { name: "Coordinated search" }).textContent).toContain("regret < 1%");
    expect(screen.getByText("target not reached")).toBeDefined();
    expect(screen.getByText("reached after 4")).toBeDefined();
    fireEvent.click(screen.getByRole("button", { name: /^Show as table/ }));
    const rows = screen.getAllByRole("row").map((row) => row.textContent);
    expect(rows).toEqual(["after trialRandom searchCoordinated search", "1100%90%", "299%90%", "469%< 1%"]);
  });
  test("the optimum is shown on request only, and a team leads to its notebook", async () => {
    vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockReturnValue(400);
    const { select } = renderSearches();
    await screen.findByText("target", {}, { timeout: 60_000 });
    expect(screen.queryAllByText("optimum")).toHaveLength(0);
    fireEvent.click(screen.getByRole("button", { name: "Reveal the optimum" }));
    await waitFor(() => expect(screen.getAllByText("optimum")).toHaveLength(2), { timeout: 60_000 });
    fireEvent.click(screen.getByRole("button", { name: "Random search" }));
    expect(select).toHaveBeenCalledWith("<n1.12>");
  });
});
