// The sentence above Telemetry's rows.

import { expect, test } from "vitest";
import { figureText, incidentMomentS, outcomeAt } from "./readings.ts";

const FORCED = [
  { atS: 1.2, kind: "action", label: "forced 32", text: "You forced 32." },
  { atS: 1.3, kind: "decision", label: "size 32", text: "The size changed to 32." },
];

function sentenceWith(happenings): string {
  const board = {
    ...{ timeS: [1, 2, 3, 4, 5], happenings, alerts: [], services: {} },
    rows: [
      { unit: "share", limit: { value: 0, clause: "{} failed" }, lines: [{ values: [0, 0.4, 0.1, 0, 0] }] },
    ],
    nodes: [
      { name: "n1", periods: [{ role: "leader", span: [1, 5] }] },
      {
        name: "n2",
        periods: [
          { role: "up", span: [1, 4.5] },
          { role: "down", span: [4.5, 5] },
        ],
      },
    ],
  };
  return outcomeAt(board, 4, false).text.replaceAll("\u00a0", " ");
}

test("a past incident is told with the action before it and the change that it ended after", () => {
  expect(
    sentenceWith([
      ...FORCED,
      { atS: 2.5, kind: "decision", label: "back", text: "The size was rolled back." },
      { atS: 3.5, kind: "action", label: "cut", text: "You cut a link." },
    ]),
  ).toBe(
    "You forced 32. Between 1.2 and 3 s, up to 40% failed. That ended after the size was rolled back. At 5.0 s, n2 was down (since 4.5 s).",
  );
  expect(
    sentenceWith([...FORCED, { atS: 2.5, kind: "context", label: "quiet", text: "Traffic fell." }]),
  ).not.toContain("ended after");
});

test("an incident that an action has just begun is told instead of a longer one that is over", () => {
  const values = [0, 0.4, 0.4, 0.4, 0, 0, 0, 0, 0.7];
  const board = {
    ...{ timeS: values.map((_, at) => at + 1), alerts: [], services: {} },
    happenings: [...FORCED, { atS: 8.2, kind: "action", label: "forced 1", text: "You forced 1." }],
    rows: [{ unit: "share", limit: { value: 0, clause: "{} failed" }, lines: [{ values }] }],
    nodes: [{ name: "n1", periods: [{ role: "leader", span: [1, 9] }] }],
  };
  expect(outcomeAt(board, 8, false).text).toBe("You forced 1. At 9.0\u00a0s, 70% failed.");
});

test("a rewind into an incident lands before its cure", () => {
  const rows = [{ limit: { value: 0, clause: "{}" }, lines: [{ values: [0, 0.4, 0.2, 0.1] }] }];
  const happenings = [...FORCED, { atS: 2.8, label: "back" }];
  expect(incidentMomentS({ timeS: [1, 2, 3, 4], rows, happenings })).toBe(2);
});

test.each([
  ["action", [0, 0, 0.4, 0.7, 0.4], 4],
  ["action", [0, 0.4, 0.2, 0, 0], 2],
  ["action", [0, 0, 0.4, 0, 0], 2],
  ["decision", [0, 0, 0.4, 0.7, 0.4], 2],
])(
  "with late answers before the %s at 2.3 s, and the failures %j, a rewind lands at %i s",
  (kind, failed, atS) => {
    const rows = [[0, 1, 1, 1, 1], failed].map((values) => ({
      limit: { value: 0, clause: "{}" },
      lines: [{ values }],
    }));
    const happenings = [
      { atS: 2.3, kind, label: "changed" },
      { atS: 4.6, kind: "decision", label: "back" },
    ];
    expect(incidentMomentS({ timeS: [1, 2, 3, 4, 5], rows, happenings })).toBe(atS);
  },
);

test("a share is rounded neither to nothing nor to everything", () => {
  expect([0, 0.001, 0.995, 1].map((share) => figureText({ unit: "share" }, share)).join()).toBe(
    "0%,1%,99%,100%",
  );
});

test("a healed partition is still told, and alerts are counted one by one", () => {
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
  const board = { timeS: [1, 2, 3], rows: [], nodes: [{ name: "n1", periods }], alerts, services: {} };
  expect(outcomeAt(board, 2, false).text.replaceAll("\u00a0", " ")).toBe(
    "n1 was cut off from 1.0 s to 2.0 s. At 3.0 s, 2 alerts were firing.",
  );
});
