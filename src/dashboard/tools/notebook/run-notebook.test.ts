// @module-tag slow
/** Notebooks on the Playground's own run. */

import { expect, it } from "vitest";
import { openIexSession } from "#testing/testkit/iex-session.ts";
import { sessionCodeOf } from "../editor/session-code.ts";
import { groupByEntry } from "../playground/entry-groups.ts";
import { entriesOfNotebook } from "./cell-entries.ts";
import { entriesThrough, statesOf } from "./cell-states.ts";
import { withCellCode } from "./edit-cell.ts";
import { cellsIn } from "./read-notebook.ts";

/** Runs all cells. A part is a cell's code, unless it is a section's heading. */
async function open(...parts: string[]) {
  let text = parts.map((part) => (part.includes("## ") ? part : `\`\`\`elixir\n${part}\n\`\`\``)).join("\n");
  const { enter, view } = await openIexSession("");
  enter(...entriesOfNotebook(text));
  const states = () => {
    const { lines, reachedInputs } = view();
    return statesOf(
      cellsIn(text),
      reachedInputs.map(({ action }) => action.text),
      groupByEntry(lines, []),
    );
  };
  const edit = (number: number, code: string): void => {
    text = withCellCode(text, number, code).value;
  };
  return {
    enter,
    edit,
    /** The texts and figures under each cell. */
    answers: () =>
      states().map(({ evaluation }) => evaluation?.lines.map((line) => line.figure ?? line.text)),
    stale: () => states().flatMap(({ validity }, index) => (validity === "stale" ? index + 1 : [])),
    /** Returns the answers of all the cells that it runs. */
    runCell(number: number, code?: string) {
      if (code !== undefined) edit(number, code);
      return enter(...entriesThrough(cellsIn(text)[number - 1], cellsIn(text), states()));
    },
  };
}

const run = async (...parts: string[]): Promise<unknown[][]> => (await open(...parts)).answers();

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

it("starts a cell from the variables and aliases of the cells before it", async () => {
  const { runCell, enter } = await open(
    "price = 100",
    "price = price * 2",
    "",
    "alias List, as: L\nlater = 1",
    "{price, L}",
  );
  expect([...runCell(2), ...runCell(2), ...runCell(2)]).toEqual(["200", "200", "200"]);
  expect(enter("typed = 5", "{price, later, L}")).toEqual(["5", "{200, 1, List}"]);
  expect(runCell(3, "later")).toEqual(has('undefined variable "later"'));
  expect(runCell(3, "price = {price, L}")).toEqual(["{200, L}"]);
  expect(runCell(5)).toEqual(["{{200, L}, List}"]);
  // A cell that fails or is emptied defines nothing.
  runCell(3, 'price = 0; raise "no"');
  runCell(2, "");
  expect([...runCell(5), ...enter("typed")]).toEqual([...has("RuntimeError"), "{100, List}", "5"]);
});

it("marks the cells that depend on a cell which has run again, and runs those first", async () => {
  const { runCell, edit, stale } = await open(
    "a = 1",
    "b = a + 1",
    "c = Enum.map([1], fn a -> a end)",
    "d = b",
    "a = 7",
    "missing",
    "{a, c, d}",
  );
  expect(stale()).toEqual([]);
  runCell(1, "a = 10");
  expect(stale()).toEqual([2, 4, 5, 6, 7]);
  expect(runCell(4)).toEqual(["11", "11"]);
  expect(stale()).toEqual([5, 6, 7]);
  edit(1, "a = 20");
  expect(runCell(7).at(-1)).toBe("{7, [1], 21}");
  expect(stale()).toEqual([]);
});

it("defines a cell's module again without a warning, and only a change of its code makes its users stale", async () => {
  const jar = (size: number) =>
    `defmodule Shop.Jar do\n  defstruct size: ${size}\n  def size, do: %Shop.Jar{}.size\nend`;
  const { runCell, stale, answers } = await open(
    jar(1),
    "alias Shop.Jar, as: J",
    "import Shop.Jar",
    "J.size()",
    "size()",
    ":other",
  );
  runCell(1, `# The same.\n${jar(1)}\n:ok`);
  expect([stale(), answers()[0]]).toEqual([[], [":ok"]]);
  runCell(1, jar(2));
  expect(stale()).toEqual([2, 3, 4, 5]);
  expect(runCell(5).slice(-2)).toEqual(["2", "2"]);
});

it("keeps the answers of release 0.5.0 for its entries", async () => {
  const { enter } = await openIexSession("");
  const double = "# Cell 2\nprice = price * 2";
  expect(enter("# Cell 1\nprice = 100", double, double)).toEqual(["100", "200", "400"]);
});

it("reads each kind of Kino.Input as its default, as recorded from Kino 0.19 on Elixir 1.19.5", async () => {
  const defaults = [
    ['text("a")', '""'],
    ['text("a", default: 5)', '"5"'],
    ['textarea("a")', '""'],
    ['password("a", default: :b)', '"b"'],
    ['number("a")', "nil"],
    ['number("a", default: 1.5)', "1.5"],
    ['url("a")', "nil"],
    ['select("a", [en: "English", fr: "French"])', ":en"],
    ['select("a", [en: "English", fr: "French"], default: :fr)', ":fr"],
    ['checkbox("a")', "false"],
    ['range("a")', "0"],
    ['range("a", min: 3)', "3"],
    ['utc_datetime("a", default: ~N[2020-01-02 03:04:05.678])', "~N[2020-01-02 03:04:00]"],
    ['utc_time("a", default: ~T[03:04:05.678])', "~T[03:04:00]"],
    ['utc_time("a")', "nil"],
    ['date("a", default: ~D[2020-01-02])', "~D[2020-01-02]"],
    ['color("a")', '"#6583FF"'],
    ['image("a", default: 1)', "nil"],
    ['audio("a")', "nil"],
    ['file("a")', "nil"],
  ];
  const { enter } = await openIexSession("");
  expect(enter(...defaults.map(([call]) => `Kino.Input.read(Kino.Input.${call})`))).toEqual(
    defaults.map(([, value]) => value),
  );
  expect(enter('Kino.Input.text("Guest", default: "Ada")')).toEqual(['#Kino.Input<Guest: "Ada">']);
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

it("answers a missing end without the editor's hint", async () => {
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
