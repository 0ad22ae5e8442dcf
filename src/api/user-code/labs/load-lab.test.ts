// @module-tag slow

import { describe, expect, it } from "vitest";
import { labIdIn } from "#worker/labs/lab-files.ts";
import { scenarioOfElixir } from "../elixir/load-elixir.ts";
import { loadCode } from "../load.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { echoLab, edited, elixirEcho, typescriptEcho, verdictOf } from "./testkit/small-lab.ts";

const [lab, ts, ex] = [echoLab(), typescriptEcho(), elixirEcho()];
const faults = (episode: string): string => `stages: stage({ faults: () => [${episode}] })`;

describe("a mistake in a lab", () => {
  it.each([
    ["stagse: []", 'has no option "stagse"; did you mean stages?'],
    ['id: "My Lab"', 'id must be up to 50 lower-case letters, digits, - and _; got "My Lab"'],
    ["task: undefined", "task must be a text"],
    ["client: undefined", "client must be a generator"],
    ["checks: undefined", "checks must be a list"],
    ["checks: []", "needs a progress check, or a solution that does nothing would pass"],
    ['checks: [answers, { ...answers, id: "runs" }]', 'the check id "runs" is taken'],
    ['checks: [{ ...answers, kind: "liveness" }]', "must be one of safety, progress, budget"],
    ["checks: [{ ...answers, check: undefined }]", "the check answers needs a function"],
    ["stages: stage({ points: 90 })", "must add up to 100; they add up to 90"],
    ["stages: [...stage({}), ...stage({ points: 0 })]", 'the stage id "only" is taken'],
    ["stages: stage({ servers: 0 })", "servers of the stage only must be a whole number from 1 to 15; got 0"],
    ["stages: stage({ config: { peers: 1 } })", 'the key "peers" is taken'],
    ["stages: stage({ faults: () => undefined })", "stage only: faults must return a list of episodes"],
    [faults('{ at: 1, fault: "crash n1" }'), 'but no "at"'],
    [faults("{ atMs: 1 }"), "a fault is a phrase"],
    [faults('{ atMs: 1, fault: "explode n1" }'), 'the fault "explode n1"'],
    [faults('{ atMs: 1, fault: "crash n9" }'), "the stage has only the nodes n1 to n4"],
    [faults('{ atMs: 1, fault: "crash n4" }'), "n4 is the lab's own node"],
    [faults('{ atMs: 1, forMs: 5, fault: "kill n1:echo" }'), 'the fault "kill n1:echo"'],
    ["services: { echo: { handle: () => [1, 1] } }", 'the name "echo" is taken'],
    ["services: { store: {} }", "the service store needs a function"],
    ['starters: { python: "" }', 'starters has no option "python"'],
  ])("%s is refused with its file, and its line or stage", (more, message) => {
    expect(() => loadLab(echoLab(more))).toThrow(message);
    expect(() => loadLab(echoLab(more))).toThrow(/^echo\.lab\.ts(:\d+|: stage only): /);
  });

  it.each([
    ["client() {}", /^interface: The lab could not run its client on n3: .*must be a generator/],
    ['*client(lab) { lab.call("n1", 1, 5); }', /echo.lab.ts:17: call\(…\) does nothing without yield\*/],
    ['*client(lab) { yield* lab.call("n1", 1); }', /echo.lab.ts:17: a timeout must be a number/],
    ['*client(lab) { yield* lab.call("n3", 1, 5); }', /the solution runs on n1, n2, not on n3/],
    [
      "checks: [{ ...answers, check: (h) => h.records[9].data }]",
      /^answers: .*could not be evaluated: echo.lab.ts:17/,
    ],
    ["checks: [{ ...answers, check: () => true }]", /must return a sentence or undefined; got true/],
  ])("%s fails the stage with its cause", async (more, cause) => {
    expect(await verdictOf(echoLab(more), ts)).toMatch(cause);
  });
});

describe("a mistake in a solution", () => {
  it.each([
    [
      edited(ts, 'Solution("echo"', 'Solution("other"'),
      'echo.ts: this is a solution of the lab "other", not of "echo"',
    ],
    [
      edited(ex, 'id: "echo"', 'id: "other"'),
      'echo.ex: this is a solution of the lab "other", not of "echo"',
    ],
    [edited(ts, "export default", ""), 'must end with export default defineSolution("echo"'],
    [edited(ts, "modules: [echo],", ""), "echo.ts:9: defineSolution needs modules"],
    [edited(ex, 'use MABEAM.Lab, id: "echo"', ""), 'must have use MABEAM.Lab, id: "echo"'],
    [edited(ex, 'id: "echo"', "id: :echo"), 'write use MABEAM.Lab, id: "the-lab"'],
    [
      edited(ex, "start_link(config)", "start(config)"),
      "Echo has use MABEAM.Lab, so it must define start_link(config)",
    ],
    [elixirEcho("missing"), /^echo.ex:7: .*missing/],
    [{ fileName: "echo.py", text: "" }, "a solution is a TypeScript (.ts) or an Elixir (.ex) file"],
    [lab, "must end with export default defineSolution"],
  ])("is refused when it is loaded (%#)", async (solution, message) => {
    await expect(loadSolution(loadLab(lab), solution)).rejects.toThrow(message);
  });

  it.each([
    [edited(ts, "modules: [echo]", "modules: []"), /^runs: .* start on n1: add "echo" to the modules/],
    [edited(ts, "serverChild(echo, config)", "echo"), /^runs: .*start must return serverChild/],
    [
      edited(ts, "(echo, config)", '(echo, config, { name: "x" })'),
      /^interface: .*no process is registered as "echo"/,
    ],
    [edited(ex, ", name: :echo", ""), /^interface: .*no process is registered as :echo/],
    [
      edited(ex, "{:ok, config}", "{:ok, config.none}"),
      /^runs: The solution could not start on n1: .*KeyError.*echo.ex:5/,
    ],
    [
      edited(ex, "GenServer.start_link(__MODULE__, config, name: :echo)", "config.node"),
      /start function returned :n1/,
    ],
    [typescriptEcho('return reply(["ok", request], state);'), /^interface: The reply was \["ok", 1\]/],
    [elixirEcho("{:reply, {:ok, [request]}, state}"), /^interface: The reply was \{:ok, \[1\]\}/],
    [typescriptEcho("return reply(Array(30000).fill(1), state);"), /^interface: .*too large/],
    [typescriptEcho("return request;"), /^runs: .*top process on n1 exited.*bad_return/],
  ])("fails the stage with its cause (%#)", async (solution, cause) => {
    expect(await verdictOf(lab, solution)).toMatch(cause);
  });
});

it("a lab or a solution alone is no scenario, and says so", async () => {
  expect(() => loadCode(lab)).toThrow("this file defines a lab");
  expect(() => loadLab(ts)).toThrow("must end with export default defineLab");
  expect(() => loadCode(ts)).toThrow('a solution of the lab "echo"');
  await expect(scenarioOfElixir(ex)).rejects.toThrow('a solution of the lab "echo"');
});

it.each([
  [ts.text, "echo"],
  [ex.text.replaceAll("\n", "\r\n"), "echo"],
  ["/* mine */ export default defineSolution<LabConfig<{ a: number }>>(\n  'a-1', {})", "a-1"],
  ['// defineSolution("old", …)\n * defineSolution("older")\n  # use MABEAM.Lab, id: "oldest"', undefined],
  ['defineLab({ starters: { typescript: `defineSolution("a")` } })', undefined],
  ['  use(MABEAM.Lab, [id: "a"])', "a"],
])("labIdIn finds the lab that a solution names (%#)", (text, id) => {
  expect(labIdIn(text)).toBe(id);
});
