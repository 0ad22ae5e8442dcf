// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, test, vi } from "vitest";
import { supervisionFixture } from "#testing/testkit/assigns/supervision.ts";
import type { PageProps } from "../../../page.ts";
import { runStore } from "../../../state/hooks.ts";
import { EMPTY_RUN } from "../../../state/run-store.ts";
import { PageComponent } from "./supervision-page.tsx";

afterEach(() => {
  cleanup();
  runStore.setState(EMPTY_RUN, true);
});

const fixture = supervisionFixture();

function props(over: Partial<PageProps<"supervision">> = {}): PageProps<"supervision"> {
  return {
    assigns: fixture,
    selection: null,
    select: vi.fn(),
    act: vi.fn(),
    params: {},
    setParams: vi.fn(),
    drawTimeUs: () => 0,
    playing: true,
    theme: "light",
    ...over,
  };
}

describe("the live tree", () => {
  const id = "n1/node_sup/agent_sup/agent_02";
  const { pid } = fixture.rows[id];
  const keys = (...all: string[]) => {
    for (const key of all) fireEvent.keyDown(screen.getByRole("tree"), { key });
  };

  test("opens on one node with an ordinary worker to kill, and is worked with keys", () => {
    const given = props();
    render(<PageComponent {...given} />);
    expect(screen.getAllByRole("treeitem")).toHaveLength(
      fixture.order.filter((row) => row.startsWith("n1/")).length,
    );
    expect(screen.getByRole("button", { name: "Kill consensus" })).toBeTruthy();
    keys("End", "k", "Enter");
    expect(given.act).toHaveBeenCalledWith({ kind: "kill_process", target: pid, reason: "kill" });
    expect(given.select).toHaveBeenCalledWith(pid);
  });

  test("marks the forecast of the selection, and follows it across a restart", () => {
    const given = props({
      assigns: { ...fixture, preview: { row: id, marks: { [id]: "restarts" } } },
      selection: pid,
    });
    const { rerender } = render(<PageComponent {...given} />);
    expect(given.setParams).toHaveBeenLastCalledWith({ at: id, pid, forecast: true });
    expect(screen.getByRole("treeitem", { selected: true }).textContent).toBe("agent 2 would restart");
    const rows = { ...fixture.rows, [id]: { ...fixture.rows[id], pid: "<n1.99>" } };
    rerender(<PageComponent {...given} assigns={{ ...fixture, rows }} />);
    keys("k");
    expect(given.act).toHaveBeenCalledWith(expect.objectContaining({ target: "<n1.99>" }));
  });

  test("folds a large tree, and unfolds it in steps", () => {
    const many = Array.from({ length: 300 }, (_, n) => ({
      ...fixture.rows[id],
      id: `${id}${n}`,
      label: `w${n}`,
    }));
    const rows = { ...fixture.rows, ...Object.fromEntries(many.map((row) => [row.id, row])) };
    render(<PageComponent {...props({ assigns: { ...fixture, rows, order: Object.keys(rows) } })} />);
    const { length } = screen.getAllByRole("treeitem");
    // The path to the agent, and a few siblings of each step.
    expect(length).toBe(14);
    fireEvent.click(screen.getByText(/^29\d more$/));
    expect(screen.getAllByRole("treeitem")).toHaveLength(length + 25);
    fireEvent.click(screen.getByText("Fold"));
    expect(screen.getAllByRole("treeitem")).toHaveLength(length);
  });
});
