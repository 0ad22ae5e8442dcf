// Starting Pyodide takes seconds, so all tests here share one interpreter.
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it, type MockInstance, vi } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { resolveParameters } from "#beam/world/scenario.ts";
import { sharedInterpreter } from "#testing/testkit/python.ts";
import { readResources } from "../../node/resources.ts";
import { loadPython } from "./load-python.ts";
import type { Interpreter } from "./protocol.ts";

const SPACE = 'SPACE = [{"name": "x", "type": "float", "low": 0, "high": 1}]';
const NONDETERMINISTIC = readFileSync("fixtures/nondeterministic-objective.py", "utf8");
const example = (name) => readFileSync(`examples/${name}`, "utf8");

let python: Interpreter;
let warn: MockInstance;
beforeAll(async () => {
  warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
  python = await sharedInterpreter();
});
afterAll(() => warn.mockRestore());

/** The body begins at line 3. */
const objective = (body) =>
  `${SPACE}; STEP_BUDGET = 50_000\ndef objective(point, state):\n${body.replace(/^/gm, "    ")}\n`;
const call = (source, more = {}) =>
  python(source, { input: { x: 0.5 }, state: "None", seed: 1, timeUs: 0, ...more });
const load = (text, fileName = "mine.py") => loadPython({ fileName, text }, python);

function open(text, given = {}, fileName = "mine.py") {
  const scenario = load(text, fileName);
  const parameters = resolveParameters(scenario, given).value;
  return new Run({ scenario, seed: 1, parameters, resources: readResources(scenario, parameters) });
}

function summaryAt(run, seconds) {
  run.advance(seconds * 1e6, Number.POSITIVE_INFINITY);
  return run.world.scenario.summarize(run.world.nodes, run.world);
}

describe("a call", () => {
  it("depends only on its input, state, seed and virtual time", () => {
    const first = call(NONDETERMINISTIC, { timeUs: 1_500_000 });
    expect(first.state).toContain("'calls': (1, 1)");
    expect(first.state).toContain("'time': (1.5, 1.5, '1970-01-01 00:00:01.500000+00:00', ('UTC', 'UTC'))");
    const other = call(NONDETERMINISTIC, { timeUs: 1_500_000, seed: 2 });
    const randoms = [first, other].flatMap(({ state }) => /'random': \((.*?)\)/.exec(state)[1].split(", "));
    expect(new Set(randoms).size).toBe(8);
    call(objective("import json\njson.loads = None\nwhile True: pass"));
    expect(call(NONDETERMINISTIC, { timeUs: 1_500_000 })).toEqual(first);
  });

  it("takes the same steps when a cache of the library would be warm", () => {
    const source = objective('import re\nreturn len(re.findall("a+b", "aab")), None');
    expect(call(source).steps).toBeGreaterThan(100);
    expect(call(source)).toEqual(call(source));
  });

  it("keeps Python's types in its state, and passes on what it prints", () => {
    const state = "{1: (2.0, 'é😀'), 'set': {3}, 'big': 100000000000000000001, 'inf': -inf}";
    const source = objective("print('hello')\nreturn 1, state");
    expect(call(source, { state })).toEqual({ ok: true, result: 1, state, steps: 2, output: "hello\n" });
  });

  it.each([
    "while True: pass",
    "while True:\n  try:\n    while True: pass\n  except BaseException: pass",
    "try:\n  while True: pass\nfinally:\n  while True: pass",
    "import itertools\nsum(x for x in itertools.count())",
  ])("cannot outlast its budget: %j", (body) => {
    expect(call(objective(body))).toMatchObject({
      ok: false,
      steps: 50_000,
      error: expect.stringContaining("StepBudgetExceeded: stopped after 50,000 steps"),
    });
  });

  it.each([
    ["1 / 0", 3, "ZeroDivisionError: division by zero"],
    ["return objective(point, state)", 3, "RecursionError"],
    ["def f(): f()\ntry: f()\nexcept RecursionError: pass\nwhile True: pass", 3, "RecursionError"],
    ["raise SystemExit(3)", 3, "SystemExit: 3"],
    ["import os; os._exit(0)", null, "ended the interpreter"],
    ["bytearray(2**30)", 3, "MemoryError"],
    ["import numpy", 3, "Only Python's standard library is available"],
    ["import js", 3, "cannot reach its host"],
    ["from pyodide.ffi import to_js", 3, "cannot reach its host"],
    ["open('/tmp/state', 'w')", 3, "has no files"],
    ["import os; os.mkdir('state')", 3, "has no files"],
    ["import time; time.sleep(1)", 3, "time stands still"],
    ["import sys; sys.settrace(None)", 3, "the step budget uses it"],
    ["import threading; threading.Thread(target=print).start()", 3, "RuntimeError"],
    ["input()", 3, "EOFError"],
    ["return 1", 2, "objective must return a pair, (result, state); got 1"],
    ["return '1', None", 2, "a number as its result; got '1'"],
    ["return 1, [object()]", 2, "returned a value of type object in its state"],
    ["a = []; a.append(a); return 1, a", 2, "contains itself"],
    ["return 1, 'x' * 10**6", 2, "the limit is 100,000"],
  ])("fails with its line: %s", (body, line, message) => {
    const reply = call(objective(body));
    expect(reply).toMatchObject({ ok: false, line, error: expect.stringContaining(message) });
    expect(reply.traceback).not.toMatch(/<bridge>|importlib/);
  });
});

describe("a file", () => {
  it.each([
    ["x = 1\ndef vote(:", /^mine\.py:2: SyntaxError.*File "mine\.py", line 2/s],
    [
      "\nimport numpy as np",
      /^mine\.py:2: ModuleNotFoundError: No module named 'numpy'\. Only Python's standard/,
    ],
    ["", /must define one function, vote\(ballot, state\) or objective\(point, state\); it has neither/],
    ["def vote(ballot): pass", /^mine\.py:1: .*vote must take two arguments/],
    ["async def vote(ballot, state): pass", /^mine\.py:1: .*neither async nor a generator/],
    ["def objective(point, state): pass", /needs SPACE/],
    [objective("pass").replace('"high": 1', '"high": -1'), /^mine\.py: invalid search space: parameter "x"/],
    [`${objective("pass")}DIRECTION = "up"`, /direction must be "minimize" or "maximize"/],
    [`${objective("pass")}STEP_BUDGET = 0`, /STEP_BUDGET must be a positive int/],
    ["while True: pass", /^mine\.py:1: StepBudgetExceeded/],
  ])("is refused with the cause: %j", (text, message) => {
    expect(() => load(text)).toThrow(message);
  });

  it("may use dataclasses and other heavy modules, and its main block does not run", () => {
    const head = `import dataclasses, decimal, fractions, statistics, typing, hashlib, logging
@dataclasses.dataclass
class Half:
    x: float
if __name__ == "__main__": 1 / 0
`;
    expect(call(head + objective("return fractions.Fraction(Half(0.5).x), None"))).toMatchObject({
      result: 0.5,
    });
  });
});

describe("a run", () => {
  it("has the same hash after a rewind, under another file name and with CRLF", () => {
    for (const text of [NONDETERMINISTIC, example("failing-objective.py")]) {
      const run = open(text);
      summaryAt(run, 1);
      const capture = run.capture();
      summaryAt(run, 3);
      const hash = run.world.hash();
      run.restore(capture);
      summaryAt(run, 3);
      const other = open(text.replaceAll("\n", "\r\n"), {}, "other.py");
      summaryAt(other, 3);
      expect([run.world.hash(), other.world.hash()]).toEqual([hash, hash]);
    }
  });

  it("fails a trial without a finite value, and keeps its worker", () => {
    const body =
      'x = point["x"]\nreturn (float("nan") if x > 0.8 else -float("inf") if x < 0.2 else x), None';
    const { best, complete, python: calls } = summaryAt(open(objective(body), { sampler: "random" }), 20);
    expect([calls.calls, calls.failures]).toEqual([100, 0]);
    expect(complete).toBeLessThan(80);
    expect(best.value).toBeGreaterThan(0.2);
  });

  it("optimises the example objective", () => {
    const { best, complete, python: calls } = summaryAt(open(example("objective.py")), 20);
    expect([complete, calls.calls, calls.failures]).toEqual([100, 100, 0]);
    expect(best.value).toBeLessThan(0.3);
  });

  it.each([{}, { data: "penguins.csv", target: "species" }, { data: "penguins.csv", target: "body_mass_g" }])(
    "votes by the example policy on %j",
    (data) => {
      const run = open(example("voting-policy.py"), { nodes: 3, agentsPerNode: 1, ...data });
      const summary = summaryAt(run, 12);
      expect(summary.python.calls).toBeGreaterThan(2);
      expect(summary.python.failures).toBe(0);
      expect(run.checks.firstViolation).toBeUndefined();
    },
  );

  it("follows the policy, and restarts an agent whose call fails", () => {
    const text = `def vote(ballot, state):
    assert ballot["agent"] != "agent_02" or ballot["proposer"] == "nobody"
    return "reject", None`;
    const summary = summaryAt(open(text, { nodes: 3, agentsPerNode: 1 }), 8);
    expect(summary.python.lastFailure).toMatchObject({
      caller: "agent_02",
      line: 2,
      error: "AssertionError",
    });
    expect(JSON.stringify(summary)).toContain('"outcome":"rejected"');
    expect(JSON.stringify(summary)).not.toContain('"outcome":"accepted"');
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('File "mine.py", line 2, in vote'));
  });
});
