// @vitest-environment happy-dom
import { readFileSync, writeFileSync } from "node:fs";
import { renderToStaticMarkup } from "react-dom/server";
import { render, cleanup } from "@testing-library/react";
import { test } from "vitest";
import { openFigure } from "./dev/testkit/figure-run.ts";
import { PictureWidth } from "./web/picture/picture.tsx";
const cases = JSON.parse(readFileSync("/tmp/w/scratch-dist/cases.json", "utf8"));
test("sheet", async () => {
  const out = [];
  for (const [options, ...moves] of cases) {
    try {
    const f = await openFigure(options);
    for (const move of moves) {
      const [kind, s] = move.split(" ");
      const r = kind.startsWith("p") ? await f.press(Math.round(s * 1e6)) : f.seek(Math.round(s * 1e6));
      if (kind.endsWith("_")) continue;
      const draw = (w) => { const h = render(<PictureWidth value={w}>{r.picture}</PictureWidth>).container.innerHTML; cleanup(); return `<div style="width:${w}px">${h}</div>`; };
      out.push(`<section><p><b>${options.scenario} ${r.run.nowUs / 1e6}s</b> [${r.outcome.tone}] ${r.outcome.text} <u>${r.action.label}</u></p><div style="display:flex;gap:20px">${draw(720)}${draw(360)}</div></section>`);
    }
    } catch (e) { console.log(options.scenario, e.stack); }
  }
  writeFileSync("/tmp/w/scratch-dist/sections.json", JSON.stringify(out));
}, 500000);
