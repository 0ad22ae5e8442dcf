// @module-tag slow
/** A beginner's mistakes get Elixir's wording. */

import { expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { describeElixirCrash } from "#beam/kernel/index.ts";
import { OUTPUT_EVENT, outputTextOf } from "#elixir/index.ts";
import { openIexSession } from "#testing/testkit/iex-session.ts";
import { scenarioOfElixir } from "./load-elixir.ts";

const START = "Supervisor.start_link([{Agent, fn -> 1 end}, {Agent, fn -> 2 end}], strategy: :one_for_one)";
const application = (start: string): string =>
  `defmodule Shop do\n  use Application\n  def start(_type, _args), do: ${start}\nend\n`;
const testFile = (body: string): string =>
  `ExUnit.start()\ndefmodule ShopTest do\n  use ExUnit.Case\n  test "starts", do: ${body}\nend\n`;

const PROBLEM = "bad child specification, more than one child specification has the id: Agent";
const WORDS = `${PROBLEM}.\n`;
const TUPLE = "{:start_spec, {:duplicate_child_name, Agent}}";

/** What the run has told. */
async function play(fileName: string, text: string) {
  const scenario = await scenarioOfElixir({ fileName, text });
  const run = new Run({ scenario, parameters: {}, seed: 1, resources: {}, defects: [] });
  let told = "";
  run.onDomainEvent = ({ name, data }) => {
    told += name === OUTPUT_EVENT ? outputTextOf(data) : (data?.report ?? "");
  };
  for (let step = 0; step < 2_000 && !run.stopped && run.step(100_000); step++);
  const notes = scenario.warnings(run.world.nodes, {});
  return { told, notes, verdict: run.checks.firstViolation?.text };
}

it("words the failed start of an application in its log and its verdict", async () => {
  const { told, notes, verdict } = await play("shop.ex", application(START));
  expect(notes.join()).not.toMatch(/not finished starting on n1/);
  expect(told).toContain(`Application shop exited: Shop.start(:normal, []) returned an error: ${WORDS}`);
  expect(verdict).toContain(`could not start application shop: ${WORDS}`);
  expect(verdict).toContain("Supervisor.child_spec({MyWorker, arg}, id: :my_worker_2)");
});

it("logs the exception of an application's start, not its tuple", async () => {
  const { told } = await play("shop.ex", application("Supervisor.start_link([], [])"));
  expect(told).toMatch(
    /exited in: Shop.start\(:normal, \[\]\)\n.*\n +\*\* \(ArgumentError\) expected :strategy/,
  );
});

it.each([
  ["a script", "shop.exs", START],
  ["a test", "shop_test.exs", testFile(START)],
  [
    "a test's child",
    "shop_test.exs",
    testFile(`start_supervised!(%{id: 1, start: {Kernel, :apply, [fn -> ${START} end, []]}})`),
  ],
])("words the start error of %s", async (_, fileName, text) => {
  const { told, verdict } = await play(fileName, text);
  expect(told + verdict).toContain(WORDS);
  expect(told + verdict).not.toContain(TUPLE);
});

/** The console's lines. */
async function converse(source: string, entries: readonly string[]) {
  const { enter, view } = await openIexSession(source, { fileName: "shop.ex" });
  const answers = entries.map((entry) => enter(entry)[0]);
  const texts = (wanted: string) => view().lines.flatMap(({ kind, text }) => (kind === wanted ? text : []));
  return { answers, texts };
}

it("words start errors in the Playground, but not a reason that the user prints", async () => {
  const entries = [START, `exit(${TUPLE})`, `IO.puts("Reason: #{inspect(${TUPLE})}"); ${TUPLE}`];
  const { answers, texts } = await converse(application(START), entries);
  expect(texts("error")[0]).toContain(`** (Mix) Could not start application shop: ${WORDS}`);
  expect(answers[0]).toContain(`shell process exited with reason: ${WORDS}`);
  expect(answers[0]).toMatch(/ {4}\]\n\nThis is a new shell/);
  expect(answers[1]).toContain(`** (exit) ${WORDS}`);
  expect([answers[2], texts("stdio").at(-1)]).toEqual([TUPLE, `Reason: ${TUPLE}\n`]);
  const reason = ["start_spec", ["duplicate_child_name", "Elixir.Agent"]];
  expect([reason, [reason, ["Elixir.Shop", "start", []]]].map(describeElixirCrash)).toEqual([
    PROBLEM,
    PROBLEM,
  ]);
});

it("prints all modules of an alias, and advises on Kino", async () => {
  const { answers, texts } = await converse("", [
    "alias String.{Chars, Break}",
    "Break",
    "Kino.start_child!({Agent, fn -> 1 end})",
  ]);
  expect(answers.slice(0, 2)).toEqual(["[String.Chars, String.Break]", "String.Break"]);
  expect(answers[2]).toMatch(/^\S+ \S+ Kino.start_child!\/1 is not supported in the simulator\n/);
  expect(texts("notice")).toEqual([
    expect.stringContaining("In place of Kino.start_child!, call the module's start_link."),
  ]);
});

it("gives a capture the same wording as the log", async () => {
  const load = `:application.load({:application, :late, [mod: {Shop, []}]})`;
  const entry = `${load}; ExUnit.CaptureLog.capture_log(fn -> Application.start(:late) end) =~ "returned an error: ${PROBLEM}"`;
  expect((await converse(application(START), [entry])).answers).toEqual(["true"]);
});

it("takes the deprecated defaults of a Task.Supervisor in the console", async () => {
  const { answers } = await converse("", [
    "{:ok, top} = Task.Supervisor.start_link(restart: :transient); :ok",
    "{:ok, task} = Task.Supervisor.start_child(top, Process, :sleep, [:infinity]); Process.exit(task, :kill)",
    "Process.sleep(5); length(Task.Supervisor.children(top) -- [task])",
  ]);
  expect(answers).toEqual([":ok", "true", "1"]);
});
