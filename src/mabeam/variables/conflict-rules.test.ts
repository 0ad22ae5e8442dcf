// Permissions, the three conflict rules and batches, on the state machine alone.

import { expect, test } from "vitest";
import type { Term } from "#beam/kernel/index.ts";
import { NO_VARIABLES } from "./replicated-state.ts";
import { applyEntry } from "./variables-machine.ts";
import { foldNotice } from "./view.ts";

const up = (agent: string): Term => ({ kind: "agent_up", agent, incarnation: 1, weight: 1, node: 0 });

/** A log with one agent and the variable `x`, which starts at 5. Every entry checks that a subscriber's copy keeps up. */
function logWith(rules: { readonly [field: string]: Term }) {
  let [state, view, index] = [NO_VARIABLES, NO_VARIABLES, 0];
  const apply = (command: Term) => {
    const outcome = applyEntry(state, { index: ++index, term: 1, command });
    state = outcome.state;
    view = outcome.notices.reduce(foldNotice, view);
    expect(view).toEqual(state);
    return outcome.answer;
  };
  const declared = apply({
    kind: "declare",
    spec: { name: "x", type: "integer", min: 0, max: 9, initial: 5, ...rules },
  });
  apply(up("a"));
  const write = (value: number, baseVersion: number, proposer = "person") => {
    const changes = [{ variable: "x", value, baseVersion }];
    const voting = { rule: "majority", deadlineTicks: 5 };
    return apply({ kind: "open", id: `p${index}`, changes, proposer, session: proposer, ...voting });
  };
  return {
    apply,
    write,
    declared,
    state: () => state,
    values: () => state.variables["x"]?.history.map(({ value }) => value),
  };
}

test("consensus: a change waits for the vote, and a concurrent one is refused", () => {
  const log = logWith({ conflictRule: "consensus" });
  expect(log.write(3, 1)[0]).toBe("ok");
  expect(log.write(7, 1)[1]).toBe("proposal_open");
  expect(log.values()).toEqual([5]);
});

test("last_write_wins: concurrent changes take effect in the order of the log, within the bounds", () => {
  const log = logWith({ conflictRule: "last_write_wins" });
  log.write(3, 1);
  log.write(7, 1);
  expect(log.write(10, 1)[1]).toBe("invalid_value");
  expect(log.values()).toEqual([5, 3, 7]);
});

test.each([
  ["min", [5, 3, 2, 8]],
  ["max", [5, 3, 7, 8]],
])("custom %s: concurrent changes are merged, and an informed one is not", (name, values) => {
  const log = logWith({ conflictRule: ["custom", name] });
  for (const value of [3, 7, 2]) log.write(value, 1);
  log.write(8, 3);
  expect(log.values()).toEqual(values);
});

test("only the listed writers may change a variable", () => {
  const forUsers = logWith({ writers: ["user"] });
  expect(forUsers.write(3, 1, "a")).toEqual(["refused", "not_permitted", "agents may not change x"]);
  expect(forUsers.write(3, 1)[0]).toBe("ok");
  const forAgents = logWith({ writers: ["agent"] });
  expect(forAgents.write(3, 1)).toEqual(["refused", "not_permitted", "users may not change x"]);
  expect(forAgents.write(3, 1, "a")[0]).toBe("ok");
});

test.each([{ conflictRule: "newest" }, { conflictRule: ["custom", "constructor"] }, { writers: ["root"] }])(
  "the declaration %j is refused",
  (rules) => {
    expect(logWith(rules).declared[0]).toBe("refused");
  },
);

test("a batch applies its valid commands in order and skips the others", () => {
  const log = logWith({});
  log.apply({
    kind: "batch",
    commands: [up("b"), "nonsense", { kind: "batch", commands: [up("z")] }, up("c")],
  });
  expect(Object.keys(log.state().agents)).toEqual(["a", "b", "c"]);
});
