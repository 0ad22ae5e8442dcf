// @vitest-environment happy-dom
import { cleanup, fireEvent, act as inAct, render, screen, waitFor, within } from "@testing-library/react";
import { afterEach, describe, expect, test, vi } from "vitest";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { stageFixture } from "#testing/testkit/assigns/stage.ts";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { textsOf } from "#testing/testkit/picture-texts.tsx";
import { FLIGHT_CLASS, type StageAssigns, type StageLink, type StageNode } from "#worker/assigns/views.ts";
import "../../../../parts/aria/context-menu.tsx";
import type { TopicInput } from "../../../../parts/picture/contract.ts";
import { layoutNodes } from "./layout.ts";
import { TopologyTables } from "./tables.tsx";
import { topicOf } from "./topology-page.tsx";

const fixture = stageFixture();
/** Without layout, as in these tests, a picture falls back to this size (use-container-size.ts). */
const ring = layoutNodes({ width: 900, height: 600 }, 5);

afterEach(cleanup);

function inputOf(over: Partial<TopicInput<"stage">> = {}): TopicInput<"stage"> {
  const still = { selection: null, playing: false, drawTimeUs: () => fixture.nowUs };
  return { assigns: fixture, run: runFixture(), select: vi.fn(), act: vi.fn(), ...still, ...over };
}

function renderPage(over: Partial<TopicInput<"stage">> = {}) {
  const given = inputOf(over);
  const view = render(topicOf(given).picture);
  return {
    ...given,
    show: (next: Partial<TopicInput<"stage">>) => view.rerender(topicOf({ ...given, ...next }).picture),
  };
}

const thing = (id: string): HTMLElement => {
  const element = document.querySelector<HTMLElement>(`[data-entity="${id}"]`);
  if (element === null) throw new Error(`${id} is not drawn`);
  return element;
};
const focus = (id: string) => inAct(() => thing(id).focus());
const words = (id: string) => thing(id).getAttribute("aria-label");
const focused = () => document.activeElement?.getAttribute("data-entity");
/** The menu, once its code has been fetched and it has the focus. */
async function findMenu(name: string | RegExp = /^Actions on/): Promise<HTMLElement> {
  const menu = await screen.findByRole("menu", { name });
  await waitFor(() => expect(menu.contains(document.activeElement)).toBe(true));
  return menu;
}
const press = (key: string) => fireEvent.keyDown(document.activeElement ?? document.body, { key });
const picture = () => document.querySelector<HTMLElement>("[role=tree]") as HTMLElement;

function drag(from: { x: number; y: number }, to: { x: number; y: number }, release = true): void {
  const at = ({ x, y }: { x: number; y: number }) => ({ clientX: x, clientY: y, button: 0, isPrimary: true });
  fireEvent.pointerDown(picture(), at(from));
  fireEvent.pointerMove(picture(), at(to));
  if (!release) return;
  fireEvent.pointerUp(picture(), at(to));
  fireEvent.click(picture(), at(to));
}

describe("what the picture tells", () => {
  test("nodes: status, role, log and load", () => {
    renderPage();
    expect(words("n1")).toMatch(
      /^n1 leader, term 4 · commit 131, node up, log length 131, .*messages waiting/,
    );
    expect(words("n3")).toMatch(/^n3 down, disk retained, node down/);
  });
  test("processes: kind, state and mailbox, one level below their node", () => {
    renderPage();
    expect(words("<n1.14>")).toBe("event_store <n1.14>, worker, running, mailbox 4, 1 restart, on n1");
    expect(thing("<n1.14>").getAttribute("aria-level")).toBe("2");
  });
  test("links: open or cut, how late, how surely", () => {
    renderPage();
    expect(words("n2-n5")).toBe("link n2 – n5: cut, all messages dropped");
    expect(words("n4-n5")?.replaceAll("\u00a0", " ")).toMatch(/up, \d ms one way, 10% loss$/);
  });
  test("the whole in one line", () => {
    renderPage();
    expect(screen.getByText(/^4 of 5 nodes up · leader n1 · term 4 · 1 link cut/)).toBeTruthy();
  });
  test("who leads the log, where a service elects somebody else", () => {
    const { n1, n2 } = fixture.nodes as Record<string, StageNode>;
    const nodes = {
      ...fixture.nodes,
      n1: { ...(n1 as StageNode), role: "follower" as const },
      n2: { ...(n2 as StageNode), role: "leader" as const },
    };
    renderPage({ assigns: { ...fixture, nodes } });
    expect(
      screen.getByText(/^4 of 5 nodes up · leader n2 · term 4 · n1 is the Raft leader · 1 link cut/),
    ).toBeTruthy();
    expect([words("n1"), words("n2")]).toEqual([
      expect.stringMatching(/^n1 Raft leader, /),
      expect.stringMatching(/^n2 leader, /),
    ]);
  });
  test("islands by name when the network is parted", () => {
    renderPage({ assigns: parted() });
    expect(screen.getByText("partition A: 2 of 5 nodes")).toBeTruthy();
    expect(screen.getByText("partition B: 2 of 5 nodes, no majority")).toBeTruthy();
    expect(words("n4")).toMatch(/partition B$/);
  });
  test("the larger side of a partition is neutral only if it has a leader", () => {
    const tonesWith = (role: StageNode["role"]) => {
      const { nodes } = parted();
      const n3 = { ...nodes["n2"], id: "n3", index: 2 };
      renderPage({ assigns: { ...fixture, nodes: { ...nodes, n3, n1: { ...nodes["n1"], role } } } });
      const tones = [...document.querySelectorAll(".topology-side")].map((side) =>
        side.getAttribute("data-tone"),
      );
      cleanup();
      return tones;
    };
    expect([tonesWith("leader"), tonesWith("candidate")]).toEqual([
      ["neutral", "warning"],
      ["warning", "warning"],
    ]);
  });
  test("a message is where the clock says, and leaves a trail once it has arrived", () => {
    const drawn = (nowUs: number, selector: string) => {
      const flights = Float64Array.of(1, 2, 3, 1_000, 3_000, FLIGHT_CLASS.work, 0);
      renderPage({ assigns: { ...fixture, flights }, drawTimeUs: () => nowUs });
      const d = document.querySelector(`.topology-messages [data-tone=accent] ${selector}`).getAttribute("d");
      cleanup();
      return d;
    };
    expect(drawn(2_000, ".picture-dot")).toMatch(/^M450\.0 /);
    expect([drawn(500, ".picture-dot"), drawn(3_500, ".picture-dot")]).toEqual(["", ""]);
    expect(drawn(3_500, ".topology-trail")).not.toBe("");
    expect(drawn(3_000 + fixture.trailUs, ".topology-trail")).toBe("");
  });
});

describe("the keyboard", () => {
  test("one tab stop, arrows by neighbourhood, Enter selects", () => {
    const { select } = renderPage();
    expect(document.querySelectorAll("[data-entity][tabindex='0']")).toHaveLength(1);
    focus("n1");
    press("ArrowRight");
    expect(focused()).toBe("n2");
    press("ArrowDown");
    expect(focused()).toBe("<n2.10>");
    press("Enter");
    expect(select).toHaveBeenCalledWith("<n2.10>");
    press("Escape");
    press("ArrowUp");
    expect(focused()).toBe("n1-n2");
    expect(document.querySelectorAll("[data-entity][tabindex='0']")).toHaveLength(1);
  });
  test("M opens the menu, arrows move in it, Escape gives the focus back", async () => {
    renderPage();
    focus("n2");
    press("m");
    const menu = await findMenu("Actions on n2");
    const items = [...menu.querySelectorAll("[role=menuitem]")];
    await waitFor(() => expect(document.activeElement).toBe(items[0]));
    press("ArrowDown");
    await waitFor(() => expect(document.activeElement).toBe(items[1]));
    press("End");
    await waitFor(() => expect(document.activeElement).toBe(items.at(-1)));
    press("Escape");
    expect(document.querySelector("[role=menu]")).toBeNull();
    expect(focused()).toBe("n2");
  });
  test("keys of the actions work on the focused thing and inside the menu", async () => {
    const { act } = renderPage();
    focus("n1-n2");
    press("c");
    expect(act).toHaveBeenLastCalledWith({ kind: "cut_link", target: "n1-n2" });
    focus("<n2.11>");
    press("m");
    await findMenu();
    press("k");
    expect(act).toHaveBeenLastCalledWith({ kind: "kill_process", target: "<n2.11>", reason: "kill" });
    expect(document.querySelector("[role=menu]")).toBeNull();
  });
  test("Space and digits are left to the page", () => {
    renderPage();
    focus("n1");
    expect(press(" ")).toBe(true);
    expect(press("2")).toBe(true);
    expect(press("ArrowLeft")).toBe(false);
  });
  test("when the focused process dies its node gets the focus", () => {
    const { show } = renderPage();
    focus("<n2.18>");
    const n2 = fixture.nodes["n2"] as StageNode;
    const processes = n2.processes.filter(({ pid }) => pid !== "<n2.18>");
    const nodes = { ...fixture.nodes, n2: { ...n2, processes, processCount: processes.length } };
    show({ assigns: { ...fixture, nodes } });
    expect(focused()).toBe("n2");
  });
});

describe("the pointer", () => {
  test("a press selects a thing, on empty ground it selects nothing", () => {
    const { select } = renderPage();
    fireEvent.click(thing("<n1.11>"));
    expect(select).toHaveBeenLastCalledWith("<n1.11>");
    fireEvent.click(picture(), { clientX: 2, clientY: 2 });
    expect(select).toHaveBeenLastCalledWith(null);
  });
  test("a right press opens the menu of the thing, or of the network", async () => {
    const { act } = renderPage();
    fireEvent.contextMenu(thing("<n1.11>"));
    await findMenu("Actions on consensus <n1.11>");
    press("Escape");
    fireEvent.contextMenu(picture(), { clientX: 2, clientY: 2 });
    fireEvent.click(within(await findMenu()).getByRole("menuitem"));
    expect(act).toHaveBeenCalledWith({ kind: "heal_all", target: "network" });
  });
  test("a line drawn right across the ring parts the cluster in one action", () => {
    const { act, select } = renderPage();
    const y = ((ring.points[1]?.y ?? 0) + (ring.points[2]?.y ?? 0)) / 2;
    drag({ x: 5, y }, { x: 895, y });
    expect(act).toHaveBeenCalledTimes(1);
    expect(act).toHaveBeenCalledWith({ kind: "partition", target: "n3", group: ["n3", "n4"] });
    expect(select).not.toHaveBeenCalled();
  });
  test("while it is drawn the line says what it will cut, and Escape takes it back", () => {
    const { act } = renderPage();
    const y = ((ring.points[1]?.y ?? 0) + (ring.points[2]?.y ?? 0)) / 2;
    drag({ x: 5, y }, { x: 895, y }, false);
    expect(screen.getByText("cut off n3 n4")).toBeTruthy();
    expect(
      document.querySelectorAll(".topology-stroke > .picture-link").length,
      "six links and the stroke",
    ).toBe(7);
    fireEvent.keyDown(window, { key: "Escape" });
    fireEvent.pointerUp(picture(), { clientX: 895, clientY: y, button: 0, isPrimary: true });
    expect(act).not.toHaveBeenCalled();
  });
});

test("the selected process is marked, and drawn even if its node has no room for all", () => {
  const processes = Array.from({ length: 40 }, (_, i) => ({
    ...fixture.nodes["n2"].processes[1],
    pid: `<n2.${i}>`,
  }));
  const nodes = { ...large(9).nodes, n2: { ...fixture.nodes["n2"], processes, processCount: 5_000 } };
  renderPage({ assigns: { ...large(9), nodes }, selection: "<n2.39>" });
  expect(thing("<n2.39>").getAttribute("aria-selected")).toBe("true");
  expect(thing("n2").getAttribute("aria-selected")).toBe("false");
  expect(document.querySelectorAll("[aria-level='2']").length).toBeLessThan(40);
  expect(screen.getByText("+5K")).toBeTruthy();
});

describe("the sentence and the button", () => {
  const calm = { ...runFixture(), invariants: {}, invitation: null, outcome: null };

  test("the scenario's suggestion comes first", () => {
    const input = inputOf();
    const { action } = topicOf(input);
    action.onPress();
    expect([action.label, input.act.mock.calls]).toEqual([
      "Kill the leader",
      [[{ kind: "crash_node", target: "n1" }]],
    ]);
  });
  test("without an intervention, the sentence tells what is broken, and the button repairs it", () => {
    const { outcome, action } = topicOf(inputOf({ run: calm }));
    expect(outcome).toMatchObject({
      tone: "warning",
      text: expect.stringMatching(/^n3 is down\. 1 link is cut\./),
    });
    expect(action.label).toBe("Heal all links");
    expect(topicOf(inputOf({ run: calm, assigns: { ...fixture, links: {} } })).action.label).toBe(
      "Restart n3",
    );
  });
  test("a violated invariant outweighs a good outcome", () => {
    const violation = { atUs: 1, text: "two leaders in term 4", event: null };
    const run = { ...runFixture(), invariants: { one: { title: "One leader", checked: 1, violation } } };
    expect(topicOf(inputOf({ run })).outcome).toMatchObject({
      tone: "bad",
      text: "“One leader” is violated: two leaders in term 4",
    });
  });
  test("a run that suggests nothing gets a crash, whose effect is told and drawn", async () => {
    const figure = await openFigure({ scenario: "bottleneck", page: "stage", startUs: 100_000 });
    const { action, outcome } = figure.read();
    expect([action.label, outcome.tone]).toEqual([expect.stringMatching(/^Crash \w/), "neutral"]);
    const after = await figure.press(100_000);
    expect(after.outcome.text).toMatch(/restarted/);
    render(after.picture);
    expect(screen.getAllByText(/restarted$/).length).toBeGreaterThan(0);
  });
});

test("partition-3-2 as the gallery opens it: the button leaves a majority, and both leaders are named", async () => {
  const parameters = { agentsPerNode: 1, taskEveryMs: 2_000 };
  const figure = await openFigure({ scenario: "partition-3-2", parameters, startUs: 1_500_000 });
  const tagsOf = (reading) => textsOf(reading).filter((text) => /^(partition|old|new) /.test(text));
  expect(tagsOf(figure.read())).toEqual([]);
  expect(tagsOf(await figure.press(5_500_000)).sort()).toEqual([
    "new leader, elected in term 2",
    "old leader",
    "partition A: 3 of 5 nodes",
    "partition B: 2 of 5 nodes, no majority",
  ]);
  expect(tagsOf(figure.seek(1_000_000))).toEqual([]);
});

test("the tables tell nodes, links and processes, and their rows select", () => {
  const input = inputOf();
  render(<TopologyTables {...input} />);
  const grid = (name: string) => within(screen.getByRole("grid", { name }));
  expect(grid("Nodes").getByText("leader")).toBeTruthy();
  expect(grid("Processes").getByText("<n1.11>")).toBeTruthy();
  fireEvent.click(grid("Links").getByText("n1 – n2"));
  expect(input.select).toHaveBeenCalledWith("n1-n2");
});

test("a cluster of fifty draws its 1,225 links as two paths, and the keys still reach each link", () => {
  const { act } = renderPage({ assigns: large(50) });
  expect(document.querySelectorAll("[data-node]")).toHaveLength(50);
  expect(document.querySelectorAll(".topology-link")).toHaveLength(0);
  expect(document.querySelector(".topology-mesh[data-tone=bad]").getAttribute("d").match(/M/g)).toHaveLength(
    1,
  );
  focus("n1");
  press("ArrowUp");
  expect([focused(), words("n1-n2")]).toEqual(["n1-n2", expect.stringContaining("cut")]);
  press("c");
  expect(act).toHaveBeenCalledWith({ kind: "heal_link", target: "n1-n2" });
});

function parted(): StageAssigns {
  const nodes = Object.fromEntries(
    Object.entries(fixture.nodes).map(([id, node], index) => [id, { ...node, island: index > 2 ? 1 : 0 }]),
  );
  return { ...fixture, nodes };
}

function large(count: number): StageAssigns {
  const base = fixture.nodes["n2"] as StageNode;
  const order = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  const nodes = Object.fromEntries(order.map((id, index) => [id, { ...base, id, index, processes: [] }]));
  const links: Record<string, StageLink> = {};
  order.forEach((from, i) => {
    for (const to of order.slice(i + 1)) {
      const id = `${from}-${to}`;
      links[id] = { id, from, to, cut: id === "n1-n2", latencyMs: 5, lossPercent: 0 };
    }
  });
  return { ...fixture, order, nodes, links };
}
