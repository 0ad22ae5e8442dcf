// The plot draws only the values that were run, and its labels never cover anything.

import { expect, test } from "vitest";
import { variableAxis } from "../../../../parts/picture/search/scales.ts";
import { findVisitorsValue } from "../scene.ts";
import { labelBand, listCells } from "./band-cells.ts";
import { findPlateaus } from "./conditions.tsx";
import { layOut } from "./layout.ts";
import { listStrips } from "./loss-strips.tsx";
import { overlaps, placeLabels } from "./place-labels.ts";
import { labelPath, listObstacles } from "./tuning-picture.tsx";

const spec = { name: "size", type: "integer", min: 1, max: 32, initial: 2, scale: "log" };

function sceneWith(rows, path = [{ id: "1", atS: 0, value: 2, moves: [] }], trials = []) {
  const data = {
    variable: { name: "size", spec },
    spanS: [0, 20],
    seconds: [],
    conditions: [],
    path,
    approved: [{ sign: 1, start: 2, bound: 16, fromS: 2, toS: null }],
    trials,
  };
  const periods = [0, 10].map((fromS) => ({ fromS, toS: fromS + 10 }));
  const scene = {
    ...{ data, fixed: 8, endS: 20, axis: variableAxis(spec, [], []) },
    band: { periods, isComplete: true, rows: rows.map(([value, ...works]) => ({ value, works })) },
    standings: { best: { value: 12 } },
  };
  return [scene, layOut(scene, { width: 800, height: 440 }, 4, false)];
}

test("a value or a period that was not run stays blank", () => {
  const [scene, layout] = sceneWith([
    [2, true, true],
    [8, false, null],
  ]);
  const cells = listCells(scene, layout);
  const colourAt = (atS, value) => {
    const [x, y] = [layout.xOf(atS), layout.yOf(value)];
    return cells.find(({ left, right, top, bottom }) => left < x && x < right && top < y && y < bottom)
      ?.works;
  };
  expect([colourAt(5, 2), colourAt(15, 2), colourAt(5, 8)]).toEqual([true, true, false]);
  expect([colourAt(15, 8), colourAt(5, 3), colourAt(5, 7), colourAt(5, 1)]).toEqual(Array(4).fill(undefined));
});

test("the band says “only” where the neighbouring values were run and failed", () => {
  const labelsWith = (above) =>
    labelBand(
      ...sceneWith([2, 3, 4, above].map((value) => [value, value === 3 || value === 4, false])),
    ).flatMap(({ texts }) => texts);
  expect(labelsWith(5)).toContain("only 3 and 4 work");
  expect(labelsWith(8).join()).not.toContain("only");
});

test("however many decisions there are, no label covers another, a mark or a line", () => {
  for (const count of [2, 5, 12, 40]) {
    const path = Array.from({ length: count }, (_, at) => ({
      ...{ id: `${at + 1}`, atS: (20 * at) / count, value: 1 + ((at * 7) % 32) },
      ...{ cause: "agents", triedCount: at % 4, moves: [] },
    }));
    const [scene, layout] = sceneWith(
      [],
      path,
      path.map(({ atS, value }) => ({ atS, toS: atS + 0.5, value: 33 - value })),
    );
    const obstacles = listObstacles(scene, layout);
    const boxes = placeLabels(labelPath(scene, layout), layout.values, obstacles).map(({ box }) => box);
    expect(boxes.length).toBeGreaterThan(count < 40 ? 1 : 0);
    for (const [at, box] of boxes.entries())
      expect([...obstacles, ...boxes.slice(at + 1)].filter((other) => overlaps(box, other))).toEqual([]);
  }
});

test("the visitor has no value and no strip until they choose, and their choice does not move the plot", () => {
  const [scene] = sceneWith([]);
  const data = { ...scene.data, variable: { spec, value: 2, isLive: true }, suggestion: null };
  const drawn = [{}, { fixed: "" }, { fixed: "many" }, { fixed: "8" }].map((params) => {
    const fixed = findVisitorsValue(data, params);
    const strips = listStrips({ data, standings: { chosen: fixed && { value: fixed } } });
    const { values } = layOut({ ...scene, fixed }, { width: 800, height: 440 }, strips.length, false);
    return [fixed, strips.some(({ title }) => title === "you"), values];
  });
  const { 2: values } = drawn[0];
  expect(drawn).toEqual([...Array(3).fill([null, false, values]), [8, true, values]]);
});

test("the times of trials are drawn above the agents' losses where those exceed the losses without tuning", () => {
  const data = { tuner: "built-in", spanS: [0, 20] };
  const firstWith = (lost) =>
    listStrips({ data, standings: { agents: { lost: 500 }, untuned: { lost } } })[0].title;
  expect([0, 480, null].map(firstWith)).toEqual(["on trial", "agents", "agents"]);
});

test("steady traffic is told apart from a ramp and from noise", () => {
  const sent = [95, 110, 102, 93, 300, 600, 900, 1_190, 1_230, 1_170, 1_210];
  expect(findPlateaus(sent.map((count, at) => ({ atS: at + 1, sent: count })))).toEqual([
    { fromS: 0, toS: 4, perSecond: 100 },
    { fromS: 7, toS: 11, perSecond: 1_200 },
  ]);
});
