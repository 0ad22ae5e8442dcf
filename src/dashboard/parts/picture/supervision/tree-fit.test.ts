/** A tree of three pools, in boxes of several sizes. */
import { expect, it } from "vitest";
import type { SupervisionAssigns, SupervisionRow } from "#worker/assigns/views.ts";
import { routeCrash } from "./crash-arrows.tsx";
import { chooseCrashRoute } from "./tree-entries.ts";
import { layOutToFit, needOfTree } from "./tree-fit.ts";
import { splitRelations } from "./tree-layout.ts";

type Branch = readonly [label: string, ...children: Branch[]];

const pool = (number: number): Branch => [
  `Ferry.PoolSupervisor Pool${number}Supervisor`,
  [`Pool${number}Server`],
  [
    `Ferry.WorkerSupervisor "Pool${number}WorkerSupervisor"`,
    ...Array.from({ length: number + 1 }, (): Branch => ["SampleWorker"]),
  ],
];

function rowsOf([label, ...children]: Branch, parent: string, place: number): SupervisionRow[] {
  const id = `${parent}/${place}`;
  const kind = children.length > 0 ? "supervisor" : "worker";
  const row = { id, parent, label, kind, pid: id, state: "running", depth: id.split("/").length - 1 };
  return [row as SupervisionRow, ...children.flatMap((child, index) => rowsOf(child, id, index))];
}

function assignsOf(rows: readonly SupervisionRow[]): SupervisionAssigns {
  return {
    order: rows.map(({ id }) => id),
    rows: Object.fromEntries(rows.map((row) => [row.id, row])),
    ...{ orphans: [], preview: null, focus: null, restart: null },
  };
}

const ROWS = [
  ...rowsOf(
    ["Ferry.Supervisor", ["Ferry.PoolsSupervisor", pool(1), pool(2), pool(3)], ["Ferry.Server"]],
    "n1",
    0,
  ),
  ...rowsOf(["iex"], "n1", 1),
];
const OPTIONS = { node: "n1", subject: undefined, isSelected: false, isCompact: true, opened: [] };

it("draws 21 processes and the console whole in the Playground's pane on a laptop", () => {
  const { leastPx } = needOfTree(assignsOf(ROWS), "n1", 688);
  expect(leastPx).toBeLessThanOrEqual(464);
  const { items, height } = layOutToFit(assignsOf(ROWS), OPTIONS, { width: 688, height: leastPx });
  expect(items).toHaveLength(22);
  expect(height).toBeLessThan(leastPx);
  expect(Math.max(...items.map(({ right }) => right))).toBeLessThan(688);
});

it.each([360, 688, 1200])("counts every process that it does not draw, in a width of %i px", (width) => {
  const rows = ROWS.map((row) => (row.id === "n1/0/0" ? { ...row, hiddenCount: 2, hiddenTotal: 10 } : row));
  for (let height = 160; height <= 800; height += 40) {
    const { items } = layOutToFit(assignsOf(rows), OPTIONS, { width, height });
    const counts = items.map(({ shape, label, foldedCount }) =>
      shape === "more" ? Number.parseInt(label, 10) : 1 + foldedCount,
    );
    expect(counts.reduce((sum, count) => sum + count)).toBe(32);
  }
});

it("fills a high window with a large tree", () => {
  const rows = rowsOf(["Top", ...Array.from({ length: 99 }, (_, n): Branch => [`worker_${n}`])], "n1", 0);
  const { height } = layOutToFit(
    assignsOf(rows),
    { ...OPTIONS, isCompact: false },
    { width: 1200, height: 824 },
  );
  // 18 lines of 43 px are all that fit into the 780 px inside the padding.
  expect(height).toBe(18 * 43);
});

const PAGE = { ...OPTIONS, isCompact: false, subject: "n1/0/0/2/1/3" };
const CRASH = { exited: [{ id: PAGE.subject, isBack: true }], restarter: "n1/0/1" };

it("folds the branches that are off the path to the subject, and draws that path on one line", () => {
  const { items } = layOutToFit(assignsOf(ROWS), PAGE, { width: 1600, height: 800 });
  const open = items.filter(({ children }) => children.length > 0);
  expect(open.map(({ id }) => id)).toEqual(["n1/0", "n1/0/0", "n1/0/0/2", "n1/0/0/2/1"]);
  expect(new Set([...open, items.find(({ id }) => id === PAGE.subject)].map(({ y }) => y)).size).toBe(1);
});

it.each([360, 700, 1600])("draws both arrows and their ends in any height, in a width of %i px", (width) => {
  for (const [isForecast, story] of [
    [false, { crash: CRASH }],
    [true, { preview: { row: PAGE.subject, marks: { [PAGE.subject]: "restarts" }, restarter: "n1/0/1" } }],
  ]) {
    const assigns = { ...assignsOf(ROWS), ...story };
    const route = chooseCrashRoute(assigns, PAGE);
    expect(route.isForecast).toBe(isForecast);
    for (const height of [120, 300, 800]) {
      const arrows = routeCrash(layOutToFit(assigns, PAGE, { width, height }), route);
      expect(arrows.map(({ kind, from, to }) => [kind, from.id, to.id])).toEqual([
        ["exit", PAGE.subject, "n1/0/0/2/1"],
        ["restart", "n1/0/1", PAGE.subject],
      ]);
    }
  }
});

it.each([336, 366, 480, 600, 700])("keeps the arrows off all text and inside a card of %i px", (width) => {
  const pool: Branch = ["placed_children", ["agent 1"], ["agent 2"]];
  const tree: Branch = ["root", ["agent_layer", ["placement_sup", pool, ["distributed_supervisor"]]]];
  const rows = ["n1", "n2"]
    .flatMap((node) => rowsOf(tree, node, 0))
    .map((row) => ({ ...row, restart: "temporary" }));
  const options = { ...PAGE, subject: "n1/0/0/0/0/0" };
  for (const restarter of ["n1/0/0/0/1", "n2/0/0/0/1", "n1/0/0/0/0", "n1/0/0/0"]) {
    const crash = { exited: [{ id: options.subject, isBack: true }], restarter };
    const assigns = { ...assignsOf(rows), crash };
    const layout = layOutToFit(assigns, options, { width, height: 300 });
    if (layout.boxPx !== undefined) continue;
    for (const { path } of routeCrash(layout, chooseCrashRoute(assigns, options))) {
      const [x1, y1, x2, y2, x3] = path.match(/[\d.]+/g).map(Number);
      expect(x2).toBeLessThan(width - 14);
      const crosses = (a: number, b: number, atY: number) =>
        layout.items.filter(
          ({ x, right, y }) => Math.abs(y - atY) < 12 && x < Math.max(a, b) && right > Math.min(a, b),
        );
      expect([...crosses(x1, x2, y1), ...crosses(x2, x3, y2)]).toEqual([]);
    }
  }
});

it.each([360, 1600])("draws a restarter that runs on another node, in a width of %i px", (width) => {
  const rows = [...ROWS, ...rowsOf(["Top", ["Placer"]], "n2", 0)];
  const assigns = { ...assignsOf(rows), crash: { ...CRASH, restarter: "n2/0/0" } };
  const layout = layOutToFit(assigns, PAGE, { width, height: 300 });
  const { kind, from, to } = routeCrash(layout, chooseCrashRoute(assigns, PAGE))[1];
  expect([kind, from.label, to.id]).toEqual(["restart", "Placer on n2", PAGE.subject]);
  expect(layout.edges).not.toMatch(new RegExp(`[ V]${from.y}H${from.x}`));
});

it.each(["suspended", "restarting"] as const)("never folds a %s process away", (state) => {
  const [stuck, subject] = ["n1/0/0/2/1/3", "n1/0/0/0/1/0"];
  const rows = ROWS.map((row) => (row.id === stuck ? { ...row, state } : row));
  for (const isCompact of [true, false])
    for (const width of [360, 688, 1200]) {
      const options = { ...OPTIONS, subject, isCompact };
      const { items } = layOutToFit(assignsOf(rows), options, { width, height: 160 });
      expect(items.find(({ id }) => id === stuck)?.note).toBe(state);
    }
});

it("names the monitors if one of them is folded, and draws a link to a process in view", () => {
  const layout = layOutToFit(assignsOf(ROWS), PAGE, { width: 1600, height: 800 });
  const link = { kind: "link", row: "n1/0/0/2/1", label: "" } as const;
  const monitors = ["n1/0", "n1/0/0/0/0"].map((row) => ({ kind: "monitored_by", row, label: "" }) as const);
  expect(splitRelations(layout, "n1", [link, ...monitors])).toEqual({ drawn: [link], named: monitors });
});

it("leads another process's restart of a temporary child in from below, past none of its siblings", () => {
  const subject = "n1/0/0/0";
  const rows = rowsOf(["Top", ["Pool", ["a"], ["b"], ["c"]], ["Placer"]], "n1", 0).map((row) => ({
    ...row,
    ...{ isDynamic: row.label === "Pool", restart: "temporary" },
  }));
  const assigns = { ...assignsOf(rows), crash: { ...CRASH, exited: [{ id: subject, isBack: true }] } };
  const layout = layOutToFit(assigns, { ...PAGE, subject }, { width: 1200, height: 500 });
  const { to, path } = routeCrash(layout, chooseCrashRoute(assigns, { ...PAGE, subject }))[1];
  expect(layout.items.filter(({ level, y }) => level === to.level && y < to.y)).toHaveLength(2);
  expect(Number(/V([\d.]+)$/.exec(path)?.[1])).toBeGreaterThan(to.y + layout.boxPx / 2);
});
