// One episode on many links is one line.
import { expect, test } from "vitest";
import { mergeLinkFaults } from "./fault-lines.ts";

test("only faults that differ in nothing but their link are merged, and only many", () => {
  const losses = (atUs: number, percent: number, ...peers: number[]) =>
    peers.map((peer) => ({ atUs, text: `disturb n1 - n${peer}, loss ${percent}%` }));
  const others = [{ atUs: 1, text: "crash n2" }, ...losses(1, 30, 6), ...losses(2, 15, 2, 3, 4)];
  expect(mergeLinkFaults([...losses(1, 15, 2, 3, 4, 5), ...others])).toEqual([
    { atUs: 1, text: "disturb n1 - n2 and 3 more links, loss 15%" },
    ...others,
  ]);
});
