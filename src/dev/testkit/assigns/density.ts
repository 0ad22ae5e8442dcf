/** Test assigns for the density view: 60 slots on one node, of which 57 hold live processes. */
import type { DensityAssigns } from "../../../host/assigns/views.ts";

export function densityFixture(): DensityAssigns {
  const cells = 64;
  const world = {
    width: 8,
    height: 8,
    tileWidth: 8,
    tileHeight: 8,
    strideX: 10,
    strideY: 10,
    across: 1,
    nodes: ["n1"],
  };
  return {
    measure: "state",
    total: 57,
    world,
    raster: { x: 0, y: 0, cell: 1, columns: 8, rows: 8 },
    alive: Uint8Array.from({ length: cells }, (_, i) => (i < 57 ? 255 : 0)),
    level: Uint8Array.from({ length: cells }, (_, i) => (i < 57 ? 32 * (1 + (i % 2)) + 31 : 0)),
    scale: { max: 1, curve: "linear", of: "rarest", windowUs: null },
    shown: 57,
    states: { waiting: 29, blocked: 28 },
    probe: null,
    followed: null,
    near: [{ pid: "<n1.7>", x: 4, y: 4, label: "resident", status: "blocked", mailbox: 3, value: 2 }],
    summary: null,
  };
}
