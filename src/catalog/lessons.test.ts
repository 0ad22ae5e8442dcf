// Every lesson is taken without a screen: at its reference seeds each figure lies in its band, each prediction can be
// graded, each counter-example shows what it says. A lesson that is in the list is tested; nothing is added here.

import { describe, expect, it } from "vitest";
import { grade } from "../analysis/lessons/grade.ts";
import {
  type Figure,
  type FigureValue,
  type Gate,
  LANGUAGES,
  type Lesson,
  type LessonRun,
  type Text,
} from "../analysis/lessons/lesson.ts";
import { measureLesson, scenariosOf, stateFigures } from "../analysis/lessons/measure.ts";
import { Run } from "../analysis/run/run.ts";
import { optionsFor } from "../dev/testkit/sim/open-run.ts";
import { findProcess } from "../engine/world/find-process.ts";
import type { Resources } from "../engine/world/scenario.ts";
import { findMeasure } from "./lesson-measures.ts";
import { LESSONS } from "./lessons.ts";
import { SCENARIOS } from "./scenarios.ts";

function resourcesOf(lesson: Lesson): Resources {
  return Object.assign({}, ...scenariosOf(lesson).map((scenario) => optionsFor(scenario, 1).resources));
}

function play({ scenario, seed, parameters = {}, inputs = [], defects = [], untilUs }: LessonRun): Run {
  const run = new Run({ ...optionsFor(scenario, seed, parameters), inputs, defects });
  run.advance(untilUs, Number.POSITIVE_INFINITY);
  return run;
}

function isInside({ band }: Pick<Figure, "band">, value: FigureValue): boolean {
  if ("is" in band) return JSON.stringify(value) === JSON.stringify(band.is);
  const [low, high] = band;
  const numbers = (Array.isArray(value) ? value : [value]) as readonly number[];
  return numbers.length > 0 && numbers.every((one) => one >= low && one <= high);
}

function aboutRight(gate: Gate, measured: FigureValue): boolean {
  return grade(gate, measured, measured).isRight;
}

/** Every text of a lesson with the place where it stands. */
function textsIn(value: unknown, place: string): readonly (readonly [string, Text])[] {
  if (typeof value !== "object" || value === null) return [];
  if ("en" in value) return [[place, value as Text]];
  return Object.entries(value).flatMap(([key, part]) => textsIn(part, `${place}.${key}`));
}

describe.each(LESSONS.map((lesson) => [lesson.id, lesson] as const))("%s", (_id, lesson) => {
  it("is measured in a worker as it is here", () => {
    const { id, measure } = lesson;
    expect(findMeasure(id)).toEqual({ ok: true, value: { id, measure } });
  });

  it("states figures that hold at every reference seed", { timeout: 300_000 }, () => {
    const resources = resourcesOf(lesson);
    const measured = lesson.seeds.map((seed) =>
      measureLesson(lesson, seed, { scenarios: SCENARIOS, resources }),
    );
    const outside = Object.entries(lesson.figures).flatMap(([id, figure]) =>
      measured.flatMap((figures, i) => {
        const value = figures[id] as FigureValue;
        return isInside(figure, value) ? [] : [`${id}, seed ${lesson.seeds[i]}: ${JSON.stringify(value)}`];
      }),
    );
    expect(outside).toEqual([]);
    const stated = stateFigures(lesson, measured);
    for (const [id, { mean, median = mean }] of Object.entries(lesson.figures)) {
      const value = stated[id]?.value as number;
      if (median !== undefined)
        expect({ id, value, isInside: isInside(median, value) }).toMatchObject({ isInside: true });
    }
    for (const gate of lesson.gates)
      expect(aboutRight(gate, stated[gate.figure]?.value as FigureValue)).toBe(true);
  });

  it("shows a run that ends where it says, and counter-examples that show what they say", () => {
    expect(play(lesson.run).world.nowUs).toBe(lesson.run.untilUs);
    expect(lesson.seeds[0]).toBe(lesson.run.seed);
    expect(lesson.misconceptions.length).toBeGreaterThanOrEqual(3);
    const silent = lesson.misconceptions.filter(
      ({ counterExample }) => !counterExample.shows(play(counterExample)),
    );
    expect(silent.map(({ id }) => id)).toEqual([]);
    for (const { run } of lesson.variations) expect(play(run).stopped).toBe(false);
  });

  it("lets what can be picked be clicked in the picture", () => {
    const { world } = play({ ...lesson.run, untilUs: lesson.run.fromUs });
    const options = lesson.gates.flatMap((gate) => (gate.kind === "pick" ? gate.options : []));
    const missing = options.filter(({ id, target = id }) => {
      const process = findProcess(world, target);
      if (process !== undefined) return !String(process.name).endsWith(id);
      const [node, event] = target.split("#");
      const found = world.nodes.find(({ name }) => name === node);
      return found === undefined || Number(event ?? 0) > found.trace.seq;
    });
    expect(missing).toEqual([]);
  });

  it("speaks every language, and of figures by their names only", () => {
    const texts = textsIn(lesson, lesson.id);
    const missing = texts.flatMap(([place, text]) =>
      LANGUAGES.filter((one) => !text[one]).map((one) => `${place}.${one}`),
    );
    expect(missing).toEqual([]);
    const named = texts.flatMap(([, text]) =>
      LANGUAGES.flatMap((one) => text[one].match(/(?<=\{)\w+(?=\})/g) ?? []),
    );
    expect(named.filter((name) => !(name in lesson.figures))).toEqual([]);
    for (const gate of lesson.gates) expect(Object.keys(lesson.figures)).toContain(gate.figure);
  });
});

it("has one lesson for each id and each place in the curriculum", () => {
  expect(new Set(LESSONS.map(({ id }) => id)).size).toBe(LESSONS.length);
  expect(LESSONS.map(({ number }) => number)).toEqual(
    [...new Set(LESSONS.map(({ number }) => number))].sort((a, b) => a - b),
  );
});

it("calls things in German as the story of a run does", () => {
  expect(JSON.stringify(LESSONS)).not.toMatch(/Arbeiter|Klient|Aufseher|Batchgröße|Protokoll/);
});
