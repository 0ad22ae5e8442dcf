/** Notebooks on the Playground's own run. */

import { expect, it } from "vitest";
import { openIexSession } from "../../dev/testkit/iex-session.ts";
import { sessionCodeOf } from "../editor/session-code.ts";
import { groupByEntry } from "../playground/entry-groups.ts";
import { entriesOfNotebook, evaluationsIn } from "./cell-entries.ts";

/** A part is a cell's code, unless it is a section's heading. Returns the texts and figures under each cell. */
async function run(...parts: string[]): Promise<unknown[][]> {
  const entries = entriesOfNotebook(
    parts.map((part) => (part.includes("## ") ? part : `\`\`\`elixir\n${part}\n\`\`\``)).join("\n"),
  );
  const { enter, view } = await openIexSession("");
  enter(...entries);
  const evaluations = evaluationsIn(groupByEntry(view().lines, []));
  return entries.map((entry) => evaluations.get(entry)?.lines.map(({ figure, text }) => figure ?? text));
}

const has = (text: string): unknown[] => [expect.stringContaining(text)];

it("goes on after a raise, a syntax error and a linked crash, and answers equal cells separately", async () => {
  expect(
    await run(
      "x = 1",
      "x = x + 1",
      'raise "no"',
      "[1",
      "spawn_link(fn -> exit(:no) end)",
      "x = x + 1",
      "# Your turn",
    ),
  ).toEqual([["1"], ["2"], has("(RuntimeError) no"), has("Error)"), has("(EXIT from"), ["3"], ["nil"]]);
});

it("counts an error's line from the start of its cell, and fails only the cell that is too long", async () => {
  expect(await run(`"${"a".repeat(20_000)}"`, "1", "1\nnothing")).toEqual([
    has("20000 characters"),
    ["1"],
    has("cell 3:2: undefined"),
  ]);
  const [, raised] = await run('defmodule Jar do\n  def open, do: raise("no")\nend', "Jar.open()");
  expect(raised).toEqual(has("cell 1:2: Jar.open/0"));
});

it("answers a missing end as stored runs have it, without the editor's hint", async () => {
  const [answer] = await run("defmodule A do\n  def a do\n  def b do\n  end\nend");
  expect(answer).toEqual([expect.stringMatching(/^.*missing terminator: end \(.*\)$/)]);
});

it("gives a branching section its parent's variables, and keeps its own from the main flow", async () => {
  const branch = '<!-- livebook:{"branch_parent_index":0} -->\n## Branch';
  const answers = await run(
    "## A",
    "x = 1",
    "## B",
    "x = 2",
    branch,
    "alias List, as: L\nx = x + 10",
    "{x, L}",
    branch,
    "x",
    "## C",
    "{x, L}",
  );
  expect(answers.flat()).toEqual(["1", "2", "11", "{11, List}", "1", "{2, L}"]);
});

it("keeps the first cells' answers when a later one prints much", async () => {
  const [first, , last] = await run(":first", "Enum.each(1..1500, &IO.puts/1)", ":last");
  expect([first, last]).toEqual([[":first"], [":last"]]);
});

it("installs the built-in packages, and names the others", async () => {
  expect(
    await run(
      'Mix.install([:fuse, :telemetry, :telemetry_poller, :poolboy, {:kino, "~> 0.14"}], config: [jar: [size: 3]], system_env: [JAR: "a"])',
      '{Application.get_env(:jar, :size), System.get_env("JAR"), :fuse.install(:a, {{:standard, 1, 10}, {:reset, 10}})}',
      'Mix.install([:kino, {:req, "~> 0.5", override: true}, {:jar, github: "a/b"}])',
    ),
  ).toEqual([[":ok"], ['{3, "a", :ok}'], [...has("not built in: req, jar\n"), ":ok"]]);
});

it("draws a supervision tree as it was, and a sequence with its function's result", async () => {
  const [, [before], , [after], traced, missing] = await run(
    "Supervisor.start_link([{Task.Supervisor, name: Jobs}, {Agent, fn -> 3 end}], strategy: :one_for_one, name: Top)",
    "Kino.Process.sup_tree(Top)",
    "Task.Supervisor.start_child(Jobs, fn -> Process.sleep(:infinity) end)",
    "Kino.Process.render_sup_tree(Top, direction: :left_right)",
    "Kino.Process.render_seq_trace(fn -> IO.puts(:a); 3 end)",
    "Kino.Process.sup_tree(Nobody)",
  );
  const outline = ({ processes }): string => processes.map(({ depth, label }) => `${depth} ${label}`).join();
  expect([before, after].map(outline)).toEqual(["0 Top,1 Jobs,1 Agent", "0 Top,1 Jobs,2 Task,1 Agent"]);
  expect(traced).toEqual(["a\n", { kind: "sequence" }, "3"]);
  expect(missing).toEqual(has("Nobody does not reference a running process"));
});

it("draws a table from rows or columns", async () => {
  const tables = [
    '[%{a: 1, b: "x"}]',
    '[[b: "x", c: 0, a: 1]], keys: [:a, :b]',
    '%{"a" => 1..1, "b" => ["x"]}',
    "[n: 1..300]",
    "[]",
    "[1]",
  ];
  const small = { kind: "table", title: "Data", head: ["a", "b"], rows: [["1", "x"]] };
  expect((await run(...tables.map((table) => `Kino.DataTable.new(${table})`))).flat()).toMatchObject([
    small,
    small,
    small,
    { title: "Data, the first 200 of 300 rows" },
    { rows: [] },
    ...has("expected valid tabular data"),
  ]);
});

it("lets a program define Kino's modules itself", async () => {
  const { enter } = await openIexSession("defmodule Kino.DataTable do\n def new(_), do: :own\nend");
  expect(enter("Kino.DataTable.new([])", "Code.ensure_loaded?(Kino)")).toEqual([":own", "false"]);
});

it("goes on beside a branch that never ends, and keeps the linked processes", async () => {
  const [, ...answers] = await run(
    "## A",
    "{:ok, jar} = Agent.start_link(fn -> 3 end)",
    '<!-- livebook:{"branch_parent_index":0} -->\n## Branch',
    "Process.sleep(:infinity)",
    "## B",
    "Process.sleep(62_000)",
    "Agent.get(jar, & &1)",
  );
  expect(answers).toEqual([has("still running"), [":ok"], ["3"]]);
});

it("titles the run with the notebook's name", async () => {
  const { fileName, text } = sessionCodeOf({ fileName: "lesson.livemd", text: "# A" });
  expect((await openIexSession(text, { fileName })).driver.run.world.scenario.title).toBe("lesson.livemd");
});

it("runs the tests of each cell, also those of a module that is defined again", async () => {
  const cell = (name, sum) =>
    `ExUnit.start(autorun: false)\ndefmodule ${name} do\nuse ExUnit.Case\ntest "adds", do: assert(1 + 1 == ${sum})\nend\nExUnit.run()`;
  const answers = await run(cell("ATest", 2), cell("BTest", 3), cell("BTest", 3), cell("BTest", 2));
  expect(answers.map((lines) => lines.at(-1))).toEqual(
    [0, 1, 1, 0].map((failures) => `%{excluded: 0, failures: ${failures}, skipped: 0, total: 1}`),
  );
  expect(answers[1].join()).toContain("Assertion with == failed");
});
