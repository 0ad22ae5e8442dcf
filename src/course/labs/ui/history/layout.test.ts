import { expect, it } from "vitest";
import type { LabAssigns } from "#worker/assigns/lab.ts";
import { isIn, labelsOf, rangeOf, scaleOf, shifted, zoomed } from "./layout.ts";

const observations = Array.from({ length: 200 }, (_, index) => ({
  id: String(index),
  node: "n2",
  fromUs: index * 5_000,
  toUs: index * 5_000 + 4_000,
  text: `read a key with a rather long name, so that it has to be shortened → ${index}`,
  isCited: index === 190 || index === 192,
}));
const violation = { atUs: 999_000, text: "" };
const history: LabAssigns = {
  nowUs: 999_000,
  lanes: [],
  observations,
  faults: [],
  violation,
  isFoundAtEnd: false,
};

it("zooms to the cited observations, and keeps the last fault in view", () => {
  const range = rangeOf(history, false);
  expect(range.fromUs).toBeGreaterThan(900_000);
  expect(observations.filter((one) => one.isCited && isIn(range, one))).toHaveLength(2);
  const fault = { fromUs: 500_000, toUs: 600_000, text: "", node: null };
  expect(isIn(rangeOf({ ...history, faults: [fault] }, false), fault)).toBe(true);
  expect(rangeOf(history, true).fromUs).toBe(0);
});

it("keeps every fault in view if only one observation is cited", () => {
  const faults = [200_000, 900_000].map((us) => ({ fromUs: us, toUs: us, text: "", node: null }));
  const range = rangeOf({ ...history, observations: observations.slice(0, 191), faults }, false);
  expect(faults.map((fault) => isIn(range, fault))).toEqual([true, true]);
});

it("gives a phone's little room to the cited observations, with their results", () => {
  const labels = labelsOf(observations, scaleOf(rangeOf(history, true), 50, 350));
  expect(labels.map(({ text, side }) => [text.slice(-5), side])).toEqual([
    ["→ 192", -1],
    ["→ 190", 1],
  ]);
  expect(labels.filter(({ left, width }) => left < 50 || left + width > 350)).toEqual([]);
});

it("names a request among many prints, and cuts no number in two", () => {
  const at = { fromUs: 500, toUs: 500, isCited: false };
  const message = { tag: "copy", isReply: false };
  const request = { ...at, kind: "message", message, text: `copy ${"1234 ".repeat(20)}ok` };
  const prints = ["a", "b", "c"].map((text) => ({ ...at, kind: "print", text }));
  const labels = labelsOf([request, ...prints], scaleOf({ fromUs: 0, toUs: 1_000 }, 0, 900));
  expect(labels.map(({ text }) => text)).toEqual(["copy 1234 1234 … 1234 1234 1234 ok", "c"]);
});

it("zooms around an anchor, and stays within the run", () => {
  const closer = zoomed({ fromUs: 0, toUs: 900_000 }, 3, 300_000, 900_000);
  expect(closer).toEqual({ fromUs: 200_000, toUs: 500_000 });
  expect([-1, 2].map((share) => shifted(closer, share, 900_000).fromUs)).toEqual([0, 600_000]);
  expect(zoomed(closer, 0.1, 0, 900_000)).toEqual({ fromUs: 0, toUs: 900_000 });
});
