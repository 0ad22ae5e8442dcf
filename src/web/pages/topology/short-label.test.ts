import { describe, expect, test } from "vitest";
import { distance } from "./plane.ts";
import { layoutRing } from "./ring-layout.ts";
import { shortLabelBox } from "./short-label.ts";

/** A leader that is selected, or the target of the suggested action, has a ring this far outside its edge. */
const RING = 11;

describe("the name of a small node", () => {
  test.each([3, 5, 7, 12])("stands clear of the rings around its node, with %i nodes", (count) => {
    const { points, outwards, nodeRadius } = layoutRing({ width: 848, height: 377 }, count);
    points.forEach((node, index) => {
      const box = shortLabelBox(node, outwards[index] ?? { x: 0, y: -1 }, nodeRadius);
      const nearest = {
        x: Math.min(box.x + box.width, Math.max(box.x, node.x)),
        y: Math.min(box.y + box.height, Math.max(box.y, node.y)),
      };
      expect(distance(node, nearest)).toBeGreaterThanOrEqual(nodeRadius + RING);
    });
  });
});
