// What Telemetry says of one moment.

import { expect, test } from "vitest";
import { figureText, momentText } from "./readings.ts";

test("a share is rounded neither to nothing nor to everything", () => {
  expect([0, 0.001, 0.995, 1].map((share) => figureText({ unit: "share" }, share)).join()).toBe(
    "0%,1%,99%,100%",
  );
});

test("a moment has its own failures and alerts, which are counted one by one", () => {
  const periods = [
    { role: "cut_off", span: [1, 2] },
    { role: "leader", span: [2, 3] },
  ];
  const alerts = [
    {
      instances: [
        [1, 3],
        [2, 3],
        [1, 2],
      ],
    },
  ];
  const rows = [
    { unit: "share", limit: { value: 0, clause: "{} failed" }, lines: [{ values: [0, 0.9, 0.4] }] },
  ];
  const board = { timeS: [1, 2, 3], rows, nodes: [{ name: "n1", periods }], alerts, services: {} };
  expect(momentText(board, 2).replaceAll("\u00a0", " ")).toBe(
    "At 3.0 s, 40% failed and 2 alerts were firing.",
  );
});
