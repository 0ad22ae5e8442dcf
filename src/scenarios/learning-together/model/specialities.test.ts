import { expect, test } from "vitest";
import { classesIn, specialitiesOf } from "./specialities.ts";

function table(labels, classCount, targets) {
  const features = Float32Array.from(labels.keys());
  return {
    rows: labels.length,
    featureCount: 1,
    classCount,
    features,
    labels: Uint8Array.from(labels),
    targets,
  };
}

const upTo = (count) => [...Array(count).keys()];

test("each of ten classes belongs to three agents, and no two agents share more than one", () => {
  const all = specialitiesOf(table(upTo(10), 10)).map(classesIn);
  for (const digit of upTo(10)) expect(all.filter((own) => own.includes(digit))).toHaveLength(3);
  for (const own of all)
    for (const other of all.filter((one) => one !== own))
      expect(own.filter((digit) => other.includes(digit)).length).toBeLessThanOrEqual(1);
});

test("every class of a table is trained on, whether it has few or many", () => {
  expect(specialitiesOf(table(upTo(3), 3)).map(classesIn)).toEqual([
    [0, 1],
    [1, 2],
    [0, 2],
  ]);
  expect(new Set(specialitiesOf(table(upTo(26), 26)).flatMap(classesIn)).size).toBe(26);
});

test("regression is divided by target, and nobody is left without rows", () => {
  const targets = Float32Array.from(upTo(10), (row) => 9 - row);
  expect([...specialitiesOf(table(Array(10).fill(0), 1, targets))[0].targets]).toEqual([3, 1, 0]);
  expect(specialitiesOf(table([0, 0], 10)).map(({ rows }) => rows)).toEqual(Array(10).fill(2));
});
