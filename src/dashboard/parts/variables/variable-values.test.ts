// What a typed value proposes, and how a value is written.

import { describe, expect, test } from "vitest";
import { parseBySpec, parseOthers, parseProposal, valueText } from "./variable-values.ts";

const VARIABLES = {
  learning_rate: { type: "float", value: 0.025, min: 0.0001, max: 1 },
  batch_size: { type: "integer", value: 32, min: 1, max: 512 },
  optimiser: { type: "categorical", value: "sgd", choices: ["sgd", "momentum", "adam"] },
  momentum_on: { type: "boolean", value: true },
};

const variable = (name: string) => ({ name, min: null, max: null, choices: null, ...VARIABLES[name] });

describe("parseProposal", () => {
  test.each([
    ["learning_rate", "0.05", 0.05],
    ["learning_rate", " 5e-2 ", 0.05],
    ["batch_size", "128", 128],
    ["optimiser", "adam", "adam"],
    ["momentum_on", "false", false],
  ])("%s accepts %s", (name, text, value) => {
    expect(parseProposal(variable(name), text)).toEqual({ ok: true, value });
  });
  test.each([
    ["learning_rate", "", "Enter a number."],
    ["learning_rate", "fast", "“fast” is not a number; enter a value such as 0.05 or 5e-2."],
    ["learning_rate", "2", "Too large: the highest allowed value is 1."],
    ["learning_rate", "0.00001", "Too small: the lowest allowed value is 0.0001."],
    ["learning_rate", "0.025", "learning_rate is 0.025 already; propose another value."],
    ["batch_size", "12.5", "Enter a whole number."],
    ["optimiser", "rmsprop", "Choose one of sgd, momentum, adam."],
    ["momentum_on", "maybe", "Choose true or false."],
  ])("%s refuses “%s” with a sentence", (name, text, message) => {
    expect(parseProposal(variable(name), text)).toEqual({ ok: false, message });
  });
  test("the bounds themselves are allowed", () => {
    expect(parseProposal(variable("learning_rate"), "1")).toEqual({ ok: true, value: 1 });
    expect(parseProposal(variable("learning_rate"), "0.0001")).toEqual({ ok: true, value: 0.0001 });
  });
});

test.each([
  [0.0012345678, "0.001235"],
  [-0.5, "−0.5"],
  [64, "64"],
  ["adam", "adam"],
  [true, "true"],
])("the value %s is written %s", (value, text) => expect(valueText(value)).toBe(text));

test.each([
  [{ type: "integer", min: 1, max: 9 }, " 3 ", { value: 3 }],
  [{ type: "integer", min: 1, max: 9 }, "10", { message: "Too large: the highest allowed value is 9." }],
  [{ type: "boolean" }, "false", { value: false }],
  [{ type: "boolean" }, "yes", { message: "Choose true or false." }],
  [{ type: "categorical", choices: ["lru", 2] }, "3", { message: "Choose one of lru, 2." }],
  [{ type: "string" }, "12", { value: "12" }],
  [{ type: "structured" }, '{ "a": 1 }', { value: '{"a":1}' }],
])("a text field for %j reads %j", (spec, text, expected) => {
  expect(parseBySpec(spec, text)).toMatchObject(expected);
});

test("a joint proposal sends a variable's name, not its title", () => {
  const others = [{ ...variable("learning_rate"), title: "learning rate" }];
  expect(parseOthers(others, { learning_rate: "0.1" })).toEqual({ ok: true, also: ["learning_rate=0.1"] });
});
