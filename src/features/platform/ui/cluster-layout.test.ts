// Every agent has a place, in any container and for any size of the cluster.
import { expect, test } from "vitest";
import { boxesOverlap, boxInside } from "../../../web/pages/stage/plane.ts";
import { layoutCluster } from "./cluster-layout.ts";

const DESKTOP = { width: 586, height: 360 };
const PHONE = { width: 340, height: 340 };
const EMBED = { width: 344, height: 260 };

test.each([DESKTOP, PHONE, EMBED])(
  "cards lie inside a room of $width × $height and do not overlap",
  (room) => {
    for (const nodes of [1, 2, 3, 4, 5, 7, 12, 20]) {
      for (const agents of [0, 1, 2, 5, 10, 20]) {
        const { points, card } = layoutCluster(room, nodes, agents);
        const boxes = points.map(({ x, y }) => ({ x: x - card.width / 2, y: y - card.height / 2, ...card }));
        const walls = { x: -0.5, y: -0.5, width: room.width + 1, height: room.height + 1 };
        const name = `${nodes} × ${agents}`;
        expect(
          boxes.filter((box) => boxInside(box, walls)),
          name,
        ).toHaveLength(nodes);
        expect(
          boxes.some((a, i) => boxes.some((b, j) => i < j && boxesOverlap(a, b))),
          name,
        ).toBe(false);
      }
    }
  },
);

test("the default team can be touched on a phone, and 200 agents keep their figures on a desktop", () => {
  expect(layoutCluster(PHONE, 5, 2).agentPx).toBeGreaterThanOrEqual(44);
  expect(layoutCluster(DESKTOP, 20, 10).agentPx).toBeGreaterThanOrEqual(17);
});
