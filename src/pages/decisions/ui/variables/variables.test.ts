import { describe, expect, test } from "vitest";
import { variablesFixture } from "../../../../dev/testkit/assigns/variables.ts";
import type { ProposalRow, VariableRow } from "../../../../host/assigns/views.ts";
import {
  isLogarithmic,
  parseBySpec,
  parseOthers,
  parseProposal,
  valueText,
} from "../../../../web/variables/variable-values.ts";
import {
  appliedCount,
  majorityOf,
  proposalStages,
  scoreText,
  statusSentence,
  votesSentence,
} from "./proposal-messages.ts";
import { describeChanges, groupCurves, listIdleVariables, listMarks } from "./variable-curves.ts";

const assigns = variablesFixture();

function variable(name: string): VariableRow {
  const row = assigns.variables[name];
  if (row === undefined) throw new Error(`the fixture has no ${name}`);
  return row;
}

function proposal(over: Partial<ProposalRow>): ProposalRow {
  const row = assigns.proposals[0];
  if (row === undefined) throw new Error("the fixture has no proposal");
  return { ...row, ...over };
}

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

test("only a value whose bounds span orders of magnitude gets a logarithmic axis", () => {
  expect(isLogarithmic(variable("learning_rate"))).toBe(true);
  expect(isLogarithmic(variable("batch_size"))).toBe(false);
  expect(isLogarithmic(variable("optimiser"))).toBe(false);
});

describe("a proposal in words", () => {
  test("counts what is missing to the majority of the frozen electorate", () => {
    expect(majorityOf(8)).toBe(5);
    expect(majorityOf(7)).toBe(4);
    expect(statusSentence(proposal({ status: "open", accept: 2, electorate: 8 }))).toBe(
      "Voting: 3 more in favour needed",
    );
    expect(votesSentence(proposal({ accept: 2, reject: 1, abstain: 0, electorate: 8 }))).toBe(
      "2 for, 1 against, 0 abstained; 5 of 8 needed",
    );
  });
  test("says why a stale proposal had no chance", () => {
    expect(statusSentence(proposal({ status: "stale" }))).toBe("Stale: version 1 was superseded first");
  });
  test.each([
    ["open", "now", "pending", "pending"],
    ["accepted", "done", "now", "pending"],
    ["active", "done", "done", "now"],
    ["settled", "done", "done", "done"],
    ["rolled_back", "done", "done", "failed"],
    ["rejected", "failed", "pending", "pending"],
    ["stale", "failed", "pending", "pending"],
  ] as const)("%s: voted %s, committed %s, applied %s", (status, voted, committed, applied) => {
    expect(proposalStages(status)).toEqual({ voted, committed, applied });
  });
  test("counts the agents that have applied it", () => {
    expect(appliedCount(proposal({}))).toEqual({ applied: 3, agents: 8 });
  });
  test.each([
    [-0.0213, "loss −0.0213, better"],
    [0.012, "loss +0.0120, worse"],
    [0, "loss ±0.0000, equal"],
    [null, "not measured"],
  ])("the score %s reads “%s”", (score, text) => expect(scoreText(score)).toBe(text));
});

describe("the rows of the variables", () => {
  const curveOf = (from, name: string, span = [0, 20]) =>
    groupCurves(from, name, span)
      .flatMap(({ curves }) => curves)
      .find(({ id }) => id === name);
  const tuningOf = (trials = []) => ({ objectives: [{}], trial: null, trials });

  test("follow the metric that judges them, and the chosen one's changes are marked", () => {
    const [{ metric, curves }] = groupCurves(assigns, "learning_rate", [0, 20]);
    expect(metric.lines[0].values[0]).toBeCloseTo(32, 6);
    expect(curves.map(({ id }) => id)).toEqual(assigns.order);
    const labels = (name: string) => listMarks(assigns, name).map(({ label }) => label);
    expect(labels("learning_rate")).toEqual(["learning_rate 0.05", "learning_rate 0.025"]);
    expect(labels("batch_size")).toEqual([]);
  });
  test("hold a value until now, and from the start of a range that begins after its change", () => {
    const later = { ...assigns, endUs: 20_000_000 };
    expect(curveOf(later, "learning_rate")).toMatchObject({
      timeS: [0, 4.21, 12.04, 20],
      lines: [{ values: [0.1, 0.05, 0.025, 0.025] }],
      variable: { isLogarithmic: true },
    });
    expect(curveOf(later, "learning_rate", [8, 18])).toMatchObject({
      timeS: [8, 12.04, 18],
      lines: [{ values: [0.05, 0.025, 0.025] }],
    });
  });
  test("place a choice and its trials on an axis of names, with a single agent's trial as a dot", () => {
    const history = [{ atUs: 0, variable: "optimiser", version: 1, value: "adam" }];
    const trials = [
      { span: [1, 2], value: "momentum" },
      { span: [3, 3], value: "sgd" },
    ];
    expect(
      curveOf({ ...assigns, history, tuning: { optimiser: tuningOf(trials) } }, "optimiser"),
    ).toMatchObject({
      lines: [{ values: [2, 2] }],
      variable: { categories: ["sgd", "momentum", "adam"], trials: [{ span: [1, 2], value: 1 }] },
      dots: [{ atS: 3, value: 0 }],
    });
  });
  test("of many variables, only those that were tried, changed or chosen get a row", () => {
    const extra = Array.from({ length: 40 }, (_, at) => `x${at}`);
    const many = {
      ...assigns,
      order: ["learning_rate", ...extra],
      variables: {
        ...assigns.variables,
        ...Object.fromEntries(extra.map((name) => [name, { ...variable("batch_size"), name }])),
      },
      tuning: { x3: tuningOf([{ span: [1, 2], value: 8 }]), x4: tuningOf([{ span: [1, 1], value: 8 }]) },
    };
    expect(groupCurves(many, "x7", [0, 20])[0].curves.map(({ id }) => id)).toEqual([
      "learning_rate",
      "x3",
      "x7",
    ]);
    expect(listIdleVariables(many, "x7")).toHaveLength(38);
  });
  test("have one sentence on where the tuning has led", () => {
    const only = (over: Partial<VariableRow>) =>
      describeChanges({
        ...assigns,
        order: ["learning_rate"],
        variables: { learning_rate: { ...variable("learning_rate"), ...over } },
      });
    expect(only({})).toBe("learning_rate went from 0.1 to 0.025.");
    expect(only({ value: 0.1 })).toBe("Every value is back where it began.");
    expect(only({ value: 0.1, version: 1 })).toBe("No value has changed yet.");
  });
});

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
