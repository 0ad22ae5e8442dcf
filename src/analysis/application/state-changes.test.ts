/** Which differences from before a fault are changes and which are noise, and their sentences. */

import { describe, expect, it } from "vitest";
import type { StateField } from "#beam/world/state-field.ts";
import { describeChanges } from "./change-text.ts";
import { compareStates } from "./state-changes.ts";
import type { ApplicationStates, ProcessState } from "./states.ts";

type Value = StateField["value"] | null;

function server(kind: StateField["kind"], value: Value, more: Partial<ProcessState> = {}): ProcessState {
  return {
    ...{ id: "App.Server", parent: null, label: "App.Server", kind: "worker", note: "" },
    ...{ pid: "<n1.1>", target: null, status: "running", startedUs: 0, isSuccessor: false },
    fields: value === null ? [] : [{ id: "/level", name: "level", kind, value }],
    ...more,
  };
}

const onNodes = (...processes: ProcessState[]): ApplicationStates =>
  processes.map((one) => ({ incarnation: 1, processes: [one] }));

/** `after` has the value a second ago and the present one. */
function isChange(
  kind: StateField["kind"],
  before: readonly Value[],
  after: readonly [Value, Value],
): boolean {
  const at = (value: Value): ApplicationStates => onNodes(server(kind, value));
  return compareStates(before.map(at), at(after[1]), at(after[0])).length > 0;
}

describe("a field", () => {
  it.each<[string, StateField["kind"], Value[], [Value, Value]]>([
    ["an atom with a new value", "atom", [":closed", ":closed"], [":closed", ":open"]],
    ["an atom that was not there", "atom", [null, null], [null, ":down"]],
    ["a setting", "number", [20, 20, 20], [25, 25]],
    ["a setting that was not there", "number", [null, null, null], [800, 800]],
    ["a counter that stood still", "number", [0, 0, 0], [12, 30]],
    ["a queue that fills", "size", [0, 2, 0, 1], [20, 50]],
    ["a bucket that empties", "number", [18, 20, 17, 19], [3, 0]],
    ["a growing cache that is flushed", "size", [10, 20, 30], [0, 2]],
  ])("has changed: %s", (_, ...history) => expect(isChange(...history)).toBe(true));

  it.each<[string, StateField["kind"], Value[], [Value, Value]]>([
    ["a counter", "number", [5, 10, 15], [900, 1000]],
    ["a counter that has stopped", "number", [5, 10, 15], [17, 17]],
    ["a counter before anything is known of it", "number", [0], [20, 40]],
    ["a time", "number", [-9000, -8000, -7000], [5000, 6000]],
    ["a list that grows", "size", [1, 2, 3], [80, 90]],
    ["a queue within its range", "size", [0, 4, 1, 2], [7, 7]],
    ["an atom that alternates", "atom", [":idle", ":busy", ":idle"], [":idle", ":busy"]],
    ["the name of the latest client", "atom", [":a", ":b", ":c", ":d"], [":e", ":e"]],
    ["the latest message", "text", ['"a"', '"b"'], ['"c"', '"c"']],
    ["a timer that has fired", "atom", [null, null], ["nil", "nil"]],
  ])("is noise: %s", (_, ...history) => expect(isChange(...history)).toBe(false));
});

it("takes a value that alternates on another node as usual, but not one that stands there", () => {
  const at = (a: string, b: string): ApplicationStates => onNodes(server("atom", a), server("atom", b));
  expect(compareStates([at(":idle", ":busy"), at(":idle", ":idle")], at(":busy", ":idle"))).toEqual([]);
  expect(compareStates([at(":follower", ":leader")], at(":leader", ":leader"))).toMatchObject([
    { nodes: [{ node: 0, from: ":follower", to: ":leader" }] },
  ]);
});

it("takes a short list that happened to stand still as noise if it empties on another node", () => {
  const at = (...values: number[]): ApplicationStates => onNodes(...values.map((one) => server("size", one)));
  expect(compareStates([at(1, 0, 2), at(1, 2, 2), at(1, 1, 2)], at(0, 1, 2), at(0, 1, 2))).toEqual([]);
});

it("leaves out a node that is down or has restarted", () => {
  const before = onNodes(server("atom", ":up"), server("atom", ":up"));
  expect(compareStates([before], [null, { incarnation: 2, processes: [server("atom", ":down")] }])).toEqual(
    [],
  );
});

it("tells what has changed and where, without a cause", () => {
  const steady = (kind: StateField["kind"], value: Value): ApplicationStates[] =>
    Array(3).fill(onNodes(server(kind, value), server(kind, value), server(kind, value)));
  const tell = (before: ApplicationStates[], ...now: ProcessState[]): string =>
    describeChanges(compareStates(before, onNodes(...now)), 3).join(" ");
  const [up, down] = [server("atom", ":up"), server("atom", ":down")];
  expect(tell(steady("atom", ":up"), down, down, down)).toBe(
    "In App.Server, level went from :up to :down. That happened on all 3 nodes.",
  );
  expect(tell(steady("size", 0), server("size", 40), server("size", 45), server("size", 50))).toMatch(
    /^In App.Server, level went from 0 to 40–50 per node\./,
  );
  expect(tell(steady("atom", ":up"), up, down, up)).toBe(
    "In App.Server, level went from :up to :down on n2.",
  );
  expect(tell(steady("size", 0), server("size", 40), server("size", 0), server("size", 50))).toBe(
    "In App.Server, level went from 0 to 40–50 on n1 and n3.",
  );
  expect(tell(steady("atom", ":up"), { ...up, startedUs: 7 }, up, up)).toBe(
    "App.Server was restarted on n1.",
  );
  expect(tell(steady("atom", ":up"), up, up, { ...up, status: "stopped" })).toBe("App.Server stopped on n3.");
});

it("takes a number that happened to stand still as a counter if it rises on the other nodes", () => {
  const at = (...values: number[]): ApplicationStates =>
    onNodes(...values.map((one) => server("number", one)));
  expect(compareStates([at(3, 0, 1), at(3, 1, 1), at(3, 1, 2)], at(15, 3, 4), at(15, 3, 4))).toEqual([]);
});
