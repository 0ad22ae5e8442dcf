// @module-tag slow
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

const warningsOf = (...lines) => compile(...lines).warnings.map(({ line, message }) => `${line}: ${message}`);

describe("what is unsupported", () => {
  const APP = [
    "defmodule App do",
    "  def open, do: Port.open(1, 2)",
    "  def listener, do: &:gen_tcp.listen/2",
    "  def show, do: dbg(if true, do: 1)",
    "  def fine, do: :fine",
    "end",
  ];

  it("is a warning by line, and code that does not reach it runs", () => {
    expect(warningsOf(...APP)).toEqual(
      ["2: Port.open/2", "3: :gen_tcp.listen/2", "4: dbg of if"].map(
        (text) => `${text} is not supported in the simulator`,
      ),
    );
    expect(run([...APP, "IO.puts(App.fine())"])).toEqual({ code: 0, printed: "fine\n" });
  });

  it.each([
    ["App.open()", "app.exs:2: Port.open/2"],
    ["App.listener().(1, 2)", "app.exs:7: :gen_tcp.listen/2"],
    ["App.show()", "app.exs:4: dbg of if"],
    ["defmodule Late do Port.open(1, 2) end", "app.exs:7: Port.open/2"],
    ["apply(:ssl, :start, [])", "app.exs:7: :ssl.start/0"],
    ["Code.string_to_quoted!(~s(1), columns: true)", "app.exs:7: the option {:columns, true}"],
    ["function_exported?(Port, :open, 2)", "app.exs:7: the module Port"],
    ['if function_exported?(System, :cmd, 2), do: System.cmd("ls", [])', "app.exs:7: System.cmd/2"],
    ['Code.eval_string("import :elixir")', "nofile:1: the internal module :elixir"],
    ["__ENV__.macros", "app.exs:7: the field macros of Macro.Env"],
    ["spawn(App, :open, []); Process.sleep(1)", "app.exs:2: Port.open/2"],
  ])("fails the script when %s reaches it, even under a catch", (code, use) => {
    expect(run([...APP, `try do ${code} catch _, _ -> :ok end`])).toEqual({
      code: 1,
      printed: expect.stringContaining(`** (unsupported) ${use} is not supported in the simulator`),
    });
  });

  it("in a module's body fails the script, which still runs", () => {
    expect(run(["defmodule A do @port Port.open(1, 2) end", "IO.puts(1)"])).toEqual({
      code: 1,
      printed: "1\n** (unsupported) app.exs:1: Port.open/2 is not supported in the simulator\n",
    });
  });

  it("includes a process in a module's body, even under a rescue", () => {
    const body = "try do Agent.start_link(fn -> 1 end) rescue _ -> :none end";
    expect(run([`defmodule A do @agent (${body}) end`])).toEqual({
      code: 1,
      printed: expect.stringContaining(
        "app.exs:1: using processes or tables at compile time is not supported",
      ),
    });
  });

  it.each([
    ['System.cmd("ls", [])', "System.cmd/2"],
    ["App.open()", "Port.open/2"],
  ])("is explained by the exception of %s as by its warning", (code, what) => {
    expect(run([...APP, code]).printed).toContain(
      `** (UndefinedFunctionError) ${what} is not supported in the simulator\n`,
    );
  });

  it("does not include a function that Elixir lacks too", () => {
    const calls = ["apply(:nothing, :f, [])", "App.nothing()", "Date.utc_today()[:day]"];
    const lines = calls.map((code) => `try do ${code} rescue UndefinedFunctionError -> IO.puts(1) end`);
    expect(run([...APP, ...lines])).toEqual({ code: 0, printed: "1\n1\n1\n" });
  });

  it("includes a value of the script that only the run knows", () => {
    const lines = ["at = System.os_time()", "defmodule A do def at, do: unquote(at) end", "A.at()"];
    expect(run(lines).printed).toContain(`using the script's variable "at" in a module is not supported`);
  });
});

describe("before the run", () => {
  it("suggests a close name or another arity", () => {
    expect(
      warningsOf(
        "defmodule A do def inc, do: hid(); defp hid, do: 1 end",
        "Enum.mpa([], 1)",
        "Supervisor.which_childen(1)",
        "Map.put(1, 2)",
        "A.icn()",
        "A.hdi()",
        "System.cmd(1, 2)",
        "Enum.nothing_like_it()",
      ),
    ).toEqual([
      "2: Enum.mpa/2 is undefined. Did you mean Enum.map/2?",
      "3: Supervisor.which_childen/1 is undefined. Did you mean Supervisor.which_children/1?",
      "4: Map.put/2 is undefined. Did you mean Map.put/3?",
      "5: A.icn/0 is undefined or private. Did you mean A.inc/0?",
      "6: A.hdi/0 is undefined or private",
      "7: System.cmd/2 is not supported in the simulator",
      "8: Enum.nothing_like_it/0 is undefined or private",
    ]);
  });

  it("only warns of a call that Elixir would let raise", () => {
    expect(compile("Missing.run()", "Integer.is_odd(1)").warnings.map(({ message }) => message)).toEqual([
      "Missing.run/0 is undefined or private",
      "you must require Integer before invoking the macro Integer.is_odd/1",
    ]);
  });

  it.each([
    ["x = 1\ny = z", "CompileError", '2: undefined variable "z"'],
    [":elixir.write(1, 2)", "unsupported", "1: the internal module :elixir"],
    ["\nimport Nothing", "CompileError", "2: the module Nothing is not loaded and could not be found"],
    ["%Nothing{}", "CompileError", "1: Nothing.__struct__/1 is undefined, cannot expand struct Nothing"],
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

  // Elixir's own hint names an outer block in some of these cases, and none in others.
  it.each([
    ["defmodule A do\n  def a do\n    1\n\n  def b do\n    2\n  end\nend\n", [2]],
    ["defmodule A do\n  def a do\n    if x do\n      1\n  end\n\n  def b do\n    2\n  end\nend\n", [3]],
    ["defmodule A do\n  def a do\n    1\nend\n\ndefmodule B do\n  def b do\n    2\n  end\nend\n", [2]],
    ["defmodule A do\n  def a, do: 1\nend\n\ndefmodule B do\n  def b do\n    2\nend\n", [6]],
    [
      "defmodule A do\n  def a(x)\n      when x > 0 do\n    with y <- x,\n         z <- y do\n      z\n    end\n  end\n\n  def b do\n    2\nend\n",
      [10],
    ],
    ["defmodule A do\n  def a do\n    1\n  end\n", []],
  ])("tells from the indentation which do lacks its end in %j", (source, lines) => {
    expect(refusal(source).slice(2)).toEqual(
      lines.map(
        (line) => `${line}: hint: it looks like the "do" on line ${line} does not have a matching "end"`,
      ),
    );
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

it("keeps a module that one run defines from the next run of the same program", () => {
  const compiled = compile(
    "IO.puts(Code.ensure_loaded?(Late))",
    "(fn -> defmodule Late do end end).()",
    "IO.puts(Code.ensure_loaded?(Late))",
  );
  let printed = "";
  for (const seed of [1, 2]) runScript(compiled, { seed, write: (_device, bytes) => (printed += bytes) });
  expect(printed).toBe("false\ntrue\nfalse\ntrue\n");
});

it("gives code that a run compiles the pids of that run", () => {
  const compiled = compile(
    "pid = self()",
    "(fn -> defmodule Late do def ping, do: {Process.sleep(1), send(unquote(pid), :ping)} end end).()",
    "Late.ping()",
    "receive do message -> IO.puts(message) after 0 -> IO.puts(:lost) end",
  );
  let printed = "";
  for (const seed of [1, 1]) runScript(compiled, { seed, write: (_device, bytes) => (printed += bytes) });
  expect(printed).toBe("ping\nping\n");
});

it.each(["compile time", "&", "Elixir.Enum nothing/1#0"])(
  "does not decode a function with the id %s",
  (id) => {
    const parts = `109, ${id.length}::32, "${id}", 119, 3, "nil", 119, 6, "elixir", 119, 10, "stacktrace"`;
    const { printed } = run([`:erlang.binary_to_term(<<131, 112, 0::200, 4::32, ${parts}>>)`]);
    expect(printed).toContain("invalid external representation of a term");
  },
);
