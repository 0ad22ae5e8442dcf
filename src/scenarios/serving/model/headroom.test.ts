import { expect, test } from "vitest";
import { trafficOf, withSecond } from "./headroom.ts";

function trafficAfter(arrivals: readonly number[]): number {
  const meter = { arrivals: [], received: 0, capacity: null };
  return trafficOf(arrivals.reduce((last, count) => withSecond(last, last.received + count), meter));
}

const seconds = (count: number, ...arrivals: readonly number[]) =>
  Array.from({ length: count }, (_, at) => arrivals[at % arrivals.length]);

test.each([
  ["no second yet", [], 0],
  ["noise is averaged", seconds(10, 17, 23), 20],
  ["a surge counts at once", [...seconds(15, 20), 200], 200],
  ["so does its end", [...seconds(15, 200), 20], 20],
  ["the time before the first request does not count", [0, 0, 0, 20, 20], 20],
  ["traffic that stops", [...seconds(15, 20), 0], 0],
  ["a small rise counts after some seconds", [...seconds(20, 20), ...seconds(8, 26)], 26],
  ["a change within the noise counts after 20 s", [...seconds(20, 20), ...seconds(20, 21)], 21],
])("traffic: %s", (_, arrivals, traffic) => {
  expect(trafficAfter(arrivals)).toBe(traffic);
});
