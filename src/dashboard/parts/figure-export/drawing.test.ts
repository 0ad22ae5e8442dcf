// @vitest-environment happy-dom

import { expect, test, vi } from "vitest";
import { htmlContents } from "./drawing.ts";

// happy-dom has no canvas to resolve a colour with.
vi.mock("./plain-svg.ts", () => ({ resolveColour: () => ({ hex: "#000000", alpha: 1 }) }));

test.each([
  ["999px", true],
  ["50%", true],
  ["5px", true],
  ["2px", false],
  ["999px 0px 0px 999px", false],
])("a mark of 10 px with a radius of %s is exported as a dot: %s", (borderRadius, isDot) => {
  const mark = document.body.appendChild(document.createElement("i"));
  mark.style.borderRadius = borderRadius;
  mark.getBoundingClientRect = () => new DOMRect(0, 0, 10, 10);
  expect(htmlContents(mark).includes('width="10" height="10" rx="5"')).toBe(isDot);
});

test("a large circle keeps its size and its dashed outline", () => {
  const mark = document.body.appendChild(document.createElement("i"));
  mark.style.cssText = "border-radius: 50%; border: 2px dashed black";
  mark.getBoundingClientRect = () => new DOMRect(0, 0, 110, 110);
  expect(htmlContents(mark)).toMatch(
    /^<rect x="1" y="1" width="108" height="108" rx="54"[^>]*stroke-width="2" stroke-dasharray="4 3"\/>$/,
  );
});
