/** What cannot be recorded from the real Elixir: refusals before the run, and programs that the simulator stops. */

import { describe, expect, it } from "vitest";
import { loadElixir, runScript } from "../index.ts";

const elixir = await loadElixir();
const compile = (...lines) => elixir.compile({ file: "app.exs", text: lines.join("\n") });

function run(lines, callsMax = 1_000_000) {
  let printed = "";
  const code = runScript(compile(...lines), { callsMax, write: (_device, bytes) => (printed += bytes) });
  return { code, printed };
}

function refusal(...lines) {
  try {
    compile(...lines);
  } catch ({ kind, problems }) {
    return [kind, ...problems.map(({ line, message }) => `${line}: ${message}`)];
  }
  return [];
}

describe("before the run", () => {
  it("lists everything unsupported by line, also in code that never runs", () => {
    expect(
      refusal(
        "defmodule App do",
        "  def read(path), do: File.read!(path)",
        "  def hash, do: &:crypto.hash/2",
        "end",
        "if false, do: Code.eval_string(1)",
        "App.module_info(:exports)",
        "dbg(if true, do: 1)",
        ":elixir.write(1, 2)",
      ),
    ).toEqual([
      "unsupported",
      "2: File.read!/1",
      "3: :crypto.hash/2",
      "5: Code.eval_string/1",
      "6: App.module_info/1",
      "7: dbg of if",
      "8: the internal module :elixir",
    ]);
  });

  it("suggests a close name or another arity, and nothing for a function that is only missing", () => {
    const calls = ["Enum.mpa([], 1)", "Supervisor.which_childen(1)", "Map.put(1, 2)", "Code.eval_string(1)"];
    expect(refusal(...calls)).toEqual([
      "unsupported",
      "1: Enum.mpa/2 is undefined. Did you mean Enum.map/2?",
      "2: Supervisor.which_childen/1 is undefined. Did you mean Supervisor.which_children/1?",
      "3: Map.put/2 is undefined. Did you mean Map.put/3?",
      "4: Code.eval_string/1",
    ]);
    expect(() => compile(calls[0])).toThrow("uses a wrong name or arity, or what");
    const { warnings } = compile(
      "defmodule A do def inc, do: hid(); defp hid, do: 1 end",
      "A.icn()",
      "A.hdi()",
    );
    expect(warnings.map(({ message }) => message)).toEqual([
      "A.icn/0 is undefined or private. Did you mean A.inc/0?",
      "A.hdi/0 is undefined or private",
    ]);
  });

  it("refuses a macro whose effect would come too late", () => {
    const macro = "defmacro note, do: Module.put_attribute(__CALLER__.module, :notes, 1)";
    expect(
      refusal(`defmodule A do ${macro} end`, "defmodule B do", "import A", "def f, do: note()", "end"),
    ).toEqual(["unsupported", "4: a macro that sets a module attribute from inside a function"]);
  });

  it("only warns of a call that Elixir would let raise", () => {
    expect(compile("Missing.run()", "Integer.is_odd(1)").warnings.map(({ message }) => message)).toEqual([
      "Missing.run/0 is undefined or private",
      "you must require Integer before invoking the macro Integer.is_odd/1",
    ]);
  });

  it.each([
    ["x = 1\ny = z", "CompileError", '2: undefined variable "z"'],
    ["{x = 1, x}", "CompileError", '1: undefined variable "x"'],
    ["defmodule A do\n  def f, do: g(1)\nend", "CompileError", "2: undefined function g/1"],
    ["\nfn x when IO.puts(x) -> x end", "CompileError", "2: cannot invoke IO.puts/1 inside a guard"],
    ["\n%URI{nope: 1}", "CompileError", "2: unknown key :nope for struct URI"],
    ['defmodule A do\n  raise "early"\nend', "RuntimeError", "2: early"],
    ["\nif true do\n  1\n", "TokenMissingError", '2: missing terminator: end (for "do" starting at line 2)'],
    ['\nx = "a\ny = 1\n', "TokenMissingError", '2: missing terminator: " (for string starting at line 2)'],
    ["[1,\n2)", "MismatchedDelimiterError", '2: unexpected token: ). The "[" on line 1 is not closed'],
    ["x = 1\nend", "SyntaxError", "2: unexpected reserved word: end"],
    ["x = 1\n%{a: 1, 2}", "SyntaxError", "2: syntax error at: 2}"],
  ])("reports the mistake in %j", (source, kind, problem) => {
    expect(refusal(source)).toEqual([kind, problem]);
  });

  it.each([
    `${"[".repeat(5000)}${"]".repeat(5000)}`,
    `1${" |> abs()".repeat(3000)}`,
    "defmodule A do defmacro m, do: quote(do: 1 + m()); def f, do: m() end",
  ])("refuses nesting that would overflow the stack (%#)", (source) => {
    expect(refusal(source)[1]).toMatch(/nested only 400 levels/);
  });
});

describe("a program that does not end", () => {
  const loop = ["defmodule A do", "  def loop(n), do: loop(n + 1)", "end"];

  it.each([
    ["a tail call", [...loop, "A.loop(0)"], "app.exs:2: A.loop/1"],
    ["the library", ["", "Stream.run(Stream.cycle([1]))"], "app.exs:2: (file)"],
    ["a try", [...loop, "try do A.loop(0) catch _, _ -> :ok end"], "app.exs:2: A.loop/1"],
  ])("is stopped with its line in %s", (_place, lines, line) => {
    const { code, printed } = run(lines);
    expect([code, printed]).toEqual([1, expect.stringContaining("endless loop")]);
    expect(printed).toContain(line);
  });

  it("is logged when it is a spawned process, and the others go on", () => {
    const { code, printed } = run([
      ...loop,
      "spawn(fn -> A.loop(0) end)",
      "Process.sleep(1000)",
      "IO.puts(:alive)",
    ]);
    expect([code, printed]).toEqual([0, expect.stringMatching(/endless loop.*app.exs:2.*alive/s)]);
  });

  it("is stopped before its stack fills the memory", () => {
    const { printed } = run(["defmodule A do", "  def down(n), do: 1 + down(n)", "end", "A.down(0)"], 1e9);
    expect(printed).toMatch(/endless loop or recursion.*app.exs:2/s);
  });

  it("raises when a binary outgrows the engine", () => {
    expect(run(['Enum.reduce(1..40, "a", fn _, text -> text <> text end)']).printed).toContain(
      "SystemLimitError",
    );
  });
});

it("runs a function with many clauses, and a long script with Windows line ends", () => {
  const clauses = Array.from({ length: 400 }, (_, n) => `def f({:k${n}, x}), do: Enum.sum([x, ${n}])\r`);
  const steps = Array.from({ length: 400 }, (_, n) => `x = A.f({:k${n}, x})\r`);
  expect(run(["defmodule A do\r", ...clauses, "end\r", "x = 0\r", ...steps, "IO.puts(x)"]).printed).toBe(
    "79800\n",
  );
});
