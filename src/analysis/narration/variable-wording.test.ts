import { expect, test } from "vitest";
import { fillTemplate } from "./template.ts";
import { variableNames } from "./variable-wording.ts";

const variables = [
  { name: "wait_ms", title: "timeout", unit: "ms", example: 1 },
  { name: "optimiser", title: "optimiser", example: "adam" },
  { name: "size", example: 1 },
];

test.each([
  ["Trying {settings}.", { variable: "wait_ms", value: 1500 }, "Trying a timeout of 1\u00a0500 ms."],
  [
    "{settings} won.",
    { variable: "optimiser, size", value: "adam, 3" },
    "The adam optimiser and size = 3 won.",
  ],
  ["{variable:subject} is frozen.", { variable: "wait_ms" }, "The timeout is frozen."],
  ["{variable:subject}: {note}", { variable: "size", note: "wait_ms = 1" }, "size: wait_ms = 1"],
])("only the mention of a variable with a title is reworded: %s", (template, data, plain) => {
  expect(fillTemplate(template, { data }, String, variableNames({ variables }))).toBe(plain);
});
