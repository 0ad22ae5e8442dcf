import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { learningTaskOf } from "#mabeam/platform/index.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { summarizeServing } from "../readings.ts";
import { parseRequest, requestBody } from "./protocol.ts";

const LINES = Array.from({ length: 40 }, (_, i) =>
  [
    i % 2 ? "TRUE" : "FALSE",
    i % 3 ? "Yes" : "No",
    i % 4 ? 0 : 1,
    ["red", "blue"][i % 2],
    i % 7,
    "ab"[i % 2],
  ].join(),
);
const csv = ["member,paid,flag,colour,size,class", ...LINES].join("\n");
const run = openOnTable("serving", { target: "class", requestsPerSecond: 0 }, { csv });
const task = learningTaskOf(run.world.parameters, run.world.resources);
const ROW = { member: "TRUE", paid: "No", flag: 1, colour: "red", size: 3 };

const parse = (request: object) => parseRequest(requestBody(JSON.stringify(request), "id"), task);

function withTensor(name: string, datatype: string, value: unknown): object {
  const { inputs } = JSON.parse(requestBody(JSON.stringify(ROW), "id"));
  const own = { name, shape: [1], datatype, data: [value] };
  return { inputs: inputs.map((one: { name: string }) => (one.name === name ? own : one)) };
}

test.each([
  ["member", "TRUE", "FALSE"],
  ["paid", "Yes", "No"],
  ["flag", 1, 0],
])("a boolean in %s means %s or %s", (name, yes, no) => {
  for (const [value, cell] of [
    [true, yes],
    [false, no],
  ]) {
    const { rows } = parse({ ...ROW, [name]: cell }).value;
    expect(parse({ ...ROW, [name]: value }).value).toMatchObject({ rows, warnings: [] });
    expect(parse(withTensor(name, "BOOL", value)).value.rows).toEqual(rows);
  }
});

test("a boolean in any other column names that column", () => {
  expect(parse({ ...ROW, size: true }).error).toMatch(/^"size" needs a number/);
  expect(parse({ ...ROW, colour: true }).value.warnings).toEqual(['training never saw "true" in "colour"']);
});

test.each([
  ["INT8", [-128, 127, null], [1.5, -129, 128, "1", true]],
  ["UINT8", [0, 255], [-1, 256]],
  ["INT16", [-32_768, 32_767], [-32_769, 32_768]],
  ["UINT32", [2 ** 32 - 1], [2 ** 32, -1]],
  ["INT64", [-(2 ** 63), 2 ** 53], [1e19, 0.1]],
  ["UINT64", [1e19], [-1, 1e20]],
  ["FP16", [65_504, 0.1], [70_000]],
  ["FP32", [3e38], [1e39, false]],
  ["BOOL", [null], [1, "true", {}]],
  ["BYTES", ["3"], [true]],
])("%s takes %j but not %j", (datatype, good, bad) => {
  for (const value of good) expect(parse(withTensor("size", datatype, value)).error).toBeUndefined();
  for (const value of bad)
    expect(parse(withTensor("size", datatype, value)).error).toContain(
      `input "size" has a value that is not of type ${datatype}: it takes`,
    );
});

test("a response has the outputs that were asked for, in their order", () => {
  const ask = (outputs: unknown) => {
    const request = JSON.stringify({ ...withTensor("member", "BOOL", true), outputs });
    giveInput(run.world, { kind: "infer", target: "network", request });
    run.advance(run.world.nowUs + 200_000, Number.POSITIVE_INFINITY);
    const { body } = summarizeServing(run.world.nodes).responses.at(-1);
    return body.error ?? body.outputs.map(({ name }: { name: string }) => name);
  };
  run.advance(3_000_000, Number.POSITIVE_INFINITY);
  expect(ask([{ name: "label" }])).toEqual(["label"]);
  expect(ask([{ name: "probabilities" }, { name: "label" }])).toEqual(["probabilities", "label"]);
  expect(ask([])).toEqual(["label", "probabilities"]);
  expect(ask([{ name: "value" }])).toBe('the model has no output "value"; it gives "label", "probabilities"');
  for (const wrong of ["label", ["label"]]) expect(ask(wrong)).toMatch(/^"outputs" must be an array/);
});
