// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, describe, expect, test, vi } from "vitest";
import { supervisionFixture } from "../../../dev/testkit/assigns/supervision.ts";
import type { SupervisionAssigns, SupervisionRow } from "../../../host/assigns/views.ts";
import type { PageProps } from "../../../web/page.ts";
import { runStore } from "../../../web/state/hooks.ts";
import { EMPTY_RUN } from "../../../web/state/run-store.ts";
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

function renderPage(over: Partial<PageProps<"supervision">> = {}) {
  const given = props(over);
  const view = render(<PageComponent {...given} />);
  fireEvent.change(screen.getByLabelText("View"), { target: { value: "table" } });
  return {
    ...given,
    show: (next: Partial<PageProps<"supervision">>) => view.rerender(<PageComponent {...given} {...next} />),
  };
}

const grid = () => {
  const element = document.querySelector<HTMLElement>('[role=treegrid][aria-label="Supervision tree"]');
  if (element === null) throw new Error("no tree grid");
  return element;
};
const bodyRows = () => [...grid().querySelectorAll<HTMLElement>("[role=row][data-row]")];
const rowOf = (id: string) => {
  const row = grid().querySelector<HTMLElement>(`[data-row="${id}"]`);
  if (row === null) throw new Error(`no row ${id}`);
  return row;
};
const focusedRow = () => document.activeElement?.getAttribute("data-row");
const press = (key: string) => fireEvent.keyDown(document.activeElement ?? document.body, { key });

describe("the live tree", () => {
  const id = "n1/node_sup/agent_sup/agent_02";
  const { pid } = fixture.rows[id];
  const keys = (...all: string[]) => {
    for (const key of all) fireEvent.keyDown(screen.getByRole("tree"), { key });
  };

  test("opens on one node with an agent to kill, and is worked with keys", () => {
    const given = props();
    render(<PageComponent {...given} />);
    expect(screen.getAllByRole("treeitem")).toHaveLength(
      fixture.order.filter((row) => row.startsWith("n1/")).length,
    );
    expect(screen.getByRole("button", { name: "Kill agent 1" })).toBeTruthy();
    keys("ArrowLeft", "ArrowRight", "ArrowDown", "k", "Enter");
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

describe("the tree grid", () => {
  test("is a flat tree with levels, sizes and positions", () => {
    renderPage();
    expect(grid().getAttribute("aria-rowcount")).toBe(String(bodyRows().length + 1));
    const agent = rowOf("n1/node_sup/agent_sup/agent_02");
    expect(agent.getAttribute("aria-level")).toBe("4");
    expect(agent.getAttribute("aria-setsize")).toBe("2");
    expect(agent.getAttribute("aria-posinset")).toBe("2");
    expect(agent.getAttribute("aria-expanded")).toBeNull();
    expect(rowOf("n1/node_sup").getAttribute("aria-expanded")).toBe("true");
  });
  test("has one tab stop", () => {
    renderPage();
    expect(bodyRows().filter((row) => row.tabIndex === 0)).toHaveLength(1);
    expect(rowOf("n1").tabIndex).toBe(0);
  });
  test("says restarts, budget and last exit in words", () => {
    renderPage();
    expect(rowOf("n4/node_sup/agent_sup").textContent).toContain("2 of 3 restarts used within 5 s, one left");
    expect(rowOf("n4/node_sup/agent_sup/agent_08").textContent).toContain("2 restarts");
    expect(rowOf("n1/node_sup/event_store").textContent).toContain("killed");
  });
  test("draws at most six growth rings, then the number tells", () => {
    const id = "n1/node_sup/consensus";
    const row = { ...(fixture.rows[id] as SupervisionRow), restarts: 14, lives: 15, rings: "ooooooaa" };
    renderPage({ assigns: { ...fixture, rows: { ...fixture.rows, [id]: row } } });
    expect(rowOf(id).querySelectorAll(".growth-ring")).toHaveLength(6);
    expect(rowOf(id).textContent).toContain(
      "14 restarts, incarnation 15; of the latest, 6 after its own exit, 2 caused by another exit",
    );
    const along = [...rowOf(id).querySelectorAll(".growth-ring")].map((ring) =>
      ring.getAttribute("data-along"),
    );
    expect(along).toEqual(["false", "false", "false", "false", "true", "true"]);
  });
});

describe("the keyboard", () => {
  test("arrows move, expand and collapse; the focus follows", () => {
    renderPage();
    rowOf("n1").focus();
    press("ArrowDown");
    expect(focusedRow()).toBe("n1/node_sup");
    press("ArrowLeft");
    expect(rowOf("n1/node_sup").getAttribute("aria-expanded")).toBe("false");
    expect(grid().querySelector('[data-row="n1/node_sup/consensus"]')).toBeNull();
    press("ArrowRight");
    press("ArrowRight");
    expect(focusedRow()).toBe("n1/node_sup/consensus");
    press("End");
    expect(focusedRow()).toBe(fixture.order.at(-1));
    press("Home");
    expect(focusedRow()).toBe("n1");
  });
  test("letters find the next name; a word may contain the keys of actions", () => {
    const { act } = renderPage();
    rowOf("n1").focus();
    press("a");
    expect(focusedRow()).toBe("n1/node_sup/agent_sup");
    for (const letter of "gent_0") press(letter);
    expect(focusedRow()).toBe("n1/node_sup/agent_sup/agent_01");
    press("k");
    expect(act).not.toHaveBeenCalled();
  });
  test("a word that is typed on does not call the focus back later", () => {
    const { show } = renderPage();
    rowOf("n1").focus();
    for (const letter of "agent_sup") press(letter);
    screen.getByRole("searchbox").focus();
    show({ playing: false });
    expect(document.activeElement).toBe(screen.getByRole("searchbox"));
  });
  test("Enter selects the process, K kills it", () => {
    const { select, act } = renderPage();
    rowOf("n1/node_sup/consensus").focus();
    press("Enter");
    expect(select).toHaveBeenCalledWith("<n1.11>");
    press("k");
    expect(act).toHaveBeenCalledWith({ kind: "kill_process", target: "<n1.11>", reason: "kill" });
  });
  test("K crashes a node, X restarts one that is down", () => {
    const { act } = renderPage();
    rowOf("n1").focus();
    press("K");
    expect(act).toHaveBeenLastCalledWith({ kind: "crash_node", target: "n1" });
    rowOf("n3").focus();
    press("x");
    expect(act).toHaveBeenLastCalledWith({ kind: "restart_node", target: "n3" });
  });
  test("P selects the row and is left to the inspector, which knows whether to suspend or resume", () => {
    const { select } = renderPage();
    rowOf("n1/node_sup/consensus").focus();
    const wentOn = press("p");
    expect(select).toHaveBeenCalledWith("<n1.11>");
    expect(wentOn).toBe(true);
  });
  test("arrows are kept from the page, digits and Space are not", () => {
    renderPage();
    rowOf("n1/node_sup/consensus").focus();
    expect(press("ArrowRight")).toBe(false);
    expect(press("3")).toBe(true);
    expect(press(" ")).toBe(true);
  });
  test("when the focused row vanishes its parent gets the focus", () => {
    const { show } = renderPage();
    rowOf("n1/node_sup/agent_sup/agent_02").focus();
    const order = fixture.order.filter((id) => id !== "n1/node_sup/agent_sup/agent_02");
    show({ assigns: { ...fixture, order } });
    expect(focusedRow()).toBe("n1/node_sup/agent_sup");
  });
});

describe("pointer", () => {
  test("a press selects; the twisty only opens and closes", () => {
    const { select } = renderPage();
    fireEvent.click(rowOf("n2/node_sup/consensus"));
    expect(select).toHaveBeenCalledWith("<n2.11>");
    const twisty = rowOf("n2").querySelector("[data-twisty=true]");
    fireEvent.click(twisty as Element);
    expect(select).toHaveBeenCalledTimes(1);
    expect(rowOf("n2").getAttribute("aria-expanded")).toBe("false");
  });
  test("the row's button acts without selecting", () => {
    const { select, act } = renderPage();
    fireEvent.click(within(rowOf("n2/node_sup/consensus")).getByRole("button", { name: "Kill consensus" }));
    expect(act).toHaveBeenCalledWith({ kind: "kill_process", target: "<n2.11>", reason: "kill" });
    expect(select).not.toHaveBeenCalled();
  });
  test("the selected process is marked by its pid", () => {
    renderPage({ selection: "<n2.11>" });
    expect(rowOf("n2/node_sup/consensus").getAttribute("aria-selected")).toBe("true");
    expect(bodyRows().filter((row) => row.getAttribute("aria-selected") === "true")).toHaveLength(1);
  });
});

describe("the bar above", () => {
  test("the filter shows matches with what they hang from, and can be cleared", () => {
    renderPage();
    fireEvent.change(screen.getByRole("searchbox"), { target: { value: "event_store" } });
    expect(bodyRows().map((row) => row.getAttribute("data-row"))).toContain("n5/node_sup");
    expect(grid().querySelector('[data-row="n5/node_sup/consensus"]')).toBeNull();
    fireEvent.change(screen.getByRole("searchbox"), { target: { value: "nothing like it" } });
    fireEvent.click(screen.getByRole("button", { name: "Clear the filter" }));
    expect(bodyRows()).toHaveLength(fixture.order.length);
  });
  test("collapse all leaves the nodes, expand all brings everything back", () => {
    renderPage();
    fireEvent.click(screen.getByRole("button", { name: "Collapse all" }));
    expect(bodyRows().map((row) => row.getAttribute("data-row"))).toEqual(["n1", "n2", "n3", "n4", "n5"]);
    fireEvent.click(screen.getByRole("button", { name: "Expand all" }));
    expect(bodyRows()).toHaveLength(fixture.order.length);
  });
});

describe("orphans", () => {
  test("stand in their own section with what that means, and can be selected and killed", () => {
    const { select, act } = renderPage();
    const section = screen.getByRole("region", { name: "2 unsupervised processes" });
    expect(section.textContent).toContain("after a crash nothing restarts them");
    fireEvent.click(within(section).getByRole("button", { name: "<n2.31>" }));
    expect(select).toHaveBeenCalledWith("<n2.31>");
    fireEvent.click(within(section).getByRole("button", { name: "Kill <n4.29>" }));
    expect(act).toHaveBeenCalledWith({ kind: "kill_process", target: "<n4.29>", reason: "kill" });
  });
  test("are shown by their names", () => {
    renderPage({ assigns: { ...fixture, orphanNames: { "<n2.31>": "Parcel.Audit" } } });
    expect(screen.getByRole("button", { name: "Parcel.Audit <n2.31>" })).toBeDefined();
  });
  test("many are counted until they are asked for", () => {
    const orphans = Array.from({ length: 19 }, (_, i) => `<n1.${100 + i}>`);
    renderPage({ assigns: { ...fixture, orphans } });
    expect(document.querySelectorAll('[aria-label^="Kill <n1.1"]')).toHaveLength(6);
    fireEvent.click(screen.getByRole("button", { name: "Show all 19" }));
    expect(document.querySelectorAll('[aria-label^="Kill <n1.1"]')).toHaveLength(19);
  });
  test("without orphans there is no such section", () => {
    renderPage({ assigns: { ...fixture, orphans: [] } });
    expect(screen.queryByRole("region", { name: /unsupervised/ })).toBeNull();
  });
});

test("a tree of thousands draws only what is in sight, and keeps the focused row", () => {
  const rows: Record<string, SupervisionRow> = { ...fixture.rows };
  const order = [...fixture.order];
  const base = fixture.rows["n1/node_sup/consensus"] as SupervisionRow;
  for (let i = 0; i < 5000; i++) {
    const id = `n5/node_sup/worker_${i}`;
    rows[id] = { ...base, id, parent: "n5/node_sup", label: `worker_${i}`, pid: `<n5.${1000 + i}>` };
    order.push(id);
  }
  const assigns: SupervisionAssigns = { ...fixture, order, rows };
  renderPage({ assigns });
  expect(bodyRows().length).toBeLessThan(60);
  rowOf("n1").focus();
  press("End");
  expect(focusedRow()).toBe("n5/node_sup/worker_4999");
  expect(grid().getAttribute("aria-rowcount")).toBe(String(order.length + 1));
});
