import { expect, test } from "vitest";
import { fittedPart } from "./fitted-part.mjs";
import { usedRules } from "./plugin.mjs";

test("a fitted part has a gap for each number that follows the size, and a template for each shape", () => {
  const circle = (r: number) => `<circle id="n1" cx="0.33333" r="${r}"></circle>`;
  expect(fittedPart([circle(10.4), circle(20), circle(30), circle(41), "<p></p>", "<p></p>"], 2)).toEqual({
    templates: [
      { texts: ['<circle id="n1" cx="0.333" r="', '"></circle>'], steps: [[10, 10, 20, 1]] },
      { texts: ["<p></p>"], steps: [] },
    ],
    templateAt: [0, 0, 0, 0, 1, 1],
  });
});

test("only rules that cannot match the markup are dropped", () => {
  const kept =
    ".a>.b{top:0}.x,.a{top:.5em}.a:not(.x,:is(.y)){top:0}a[href$='.x']{top:0}@keyframes k{50.5%{top:0}}";
  const css = `.a .x{top:0}${kept}@media (width<=1.5em){.x{top:0}}@container c (width<=9px){.x{top:0}.b{top:0}}`;
  expect(usedRules(css, '<p class="a b">')).toBe(`${kept}@container c (width<=9px){.b{top:0}}`);
});
