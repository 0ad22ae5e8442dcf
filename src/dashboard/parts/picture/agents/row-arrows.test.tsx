// An arrow's label stays inside the picture.
// @vitest-environment happy-dom
import { cleanup, render } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { textWidth } from "../search/scales.ts";
import { Arrows } from "./row-arrows.tsx";

afterEach(cleanup);

const HEIGHTS = new Map(Object.entries({ a: 20, b: 76, c: 400 }));

test.each([60, 100, 150])("with %i px for the arrows, no label begins left of the picture", (right) => {
  for (const text of [":coin", "{:elect, 851}", "{:elected, :agent_02}"])
    for (const to of ["b", "c"]) {
      const { container } = render(
        <svg role="presentation">
          <Arrows arrows={[{ from: "a", to, text }]} selected={null} right={right} heights={HEIGHTS} />
        </svg>,
      );
      const label = container.querySelector("text");
      const width = textWidth(label.textContent);
      const left =
        Number(label.getAttribute("x")) - (label.getAttribute("text-anchor") === "end" ? width : 0);
      expect(left).toBeGreaterThanOrEqual(0);
      expect(left + width).toBeLessThanOrEqual(right);
    }
});
