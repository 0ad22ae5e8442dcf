// @vitest-environment happy-dom

import { expect, test, vi } from "vitest";
import { htmlContents } from "./html-shapes.ts";

// happy-dom has no canvas to resolve a colour with.
vi.mock("./plain-svg.ts", () => ({ resolveColour: () => ({ hex: "#000000", alpha: 1 }) }));

test.each([
  ["999px", true],
  ["2px", false],
])("a mark of 10 px with a radius of %s is exported as a dot: %s", (borderRadius, isDot) => {
  const mark = document.body.appendChild(document.createElement("i"));
  mark.style.borderRadius = borderRadius;
  mark.getBoundingClientRect = () => new DOMRect(0, 0, 10, 10);
  expect(htmlContents(mark).includes('width="10" height="10" rx="5"')).toBe(isDot);
});
