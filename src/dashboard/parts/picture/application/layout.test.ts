/** What a full picture of an application folds, and what it keeps in view. */

import { expect, it } from "vitest";
import type { PictureRow } from "#analysis/application/states.ts";
import type { ClusterPictureData } from "#analysis/cluster/picture-data.ts";
import { type Layout, layOut } from "./layout.ts";

const NODE_COUNT = 20;
const count = (length: number): number[] => [...Array(length).keys()];

/** A root with five supervisors, each with six workers such as "4/5". */
function layOutTree(
  isChanged: (id: string, node: number) => boolean,
  wanted: readonly string[] = [],
): Layout {
  const row = (id: string, parent: string | null, depth: number): PictureRow => ({
    ...{ id, parent, depth, label: id, note: "", kind: depth === 2 ? "worker" : "supervisor" },
    cells: count(NODE_COUNT).map((node) => ({
      ...{ pid: null, status: "running", fields: [], isRestarted: false },
      isChanged: depth === 2 && isChanged(id, node),
    })),
  });
  const branches = count(5).flatMap((at) => [
    row(`${at}`, "root", 1),
    ...count(6).map((child) => row(`${at}/${child}`, `${at}`, 2)),
  ]);
  const nodes = count(NODE_COUNT).map((node) => ({ status: node === 11 ? "down" : "up", isCutOff: false }));
  const cluster = { nodes } as unknown as ClusterPictureData;
  const rows = [row("root", null, 0), ...branches];
  return layOut({ width: 700, height: 340 }, rows, cluster, { rows: wanted, nodes: [] });
}

it("keeps the process in trouble, its supervisors, its node and a crashed node in view", () => {
  const { rows, columns } = layOutTree((id, node) => id === "4/5" && node === 17);
  expect(rows.length).toBeLessThan(12);
  expect(rows.map(({ id }) => id)).toEqual(expect.arrayContaining(["root", "4", "4/5"]));
  expect(rows.filter(({ hasTrouble }) => hasTrouble).map(({ id }) => id)).toEqual(["4/5"]);
  expect(columns.slice(0, -1).map(({ nodes }) => nodes)).toEqual([[0], [11], [17]]);
});

it("marks the row into which trouble had to be folded, and unfolds that trouble first", () => {
  const isChanged = (id: string): boolean => /^[01]/.test(id) || id === "4/5";
  const [root] = layOutTree(isChanged).rows;
  expect(root).toMatchObject({ hasTrouble: true, folded: expect.arrayContaining(["4/5"]) });
  expect(layOutTree(isChanged, root?.folded).rows.map(({ id }) => id)).toContain("4/5");
});
