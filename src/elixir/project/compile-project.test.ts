import { expect, it } from "vitest";
import { loadElixir, runScript } from "../index.ts";
import { bundleOf, filesOfBundle, type ProjectFile } from "./bundle.ts";
import type { ProjectOptions } from "./compile-project.ts";

const elixir = await loadElixir();

const filesOf = (texts: Record<string, string>): ProjectFile[] =>
  Object.entries(texts).map(([file, text]) => ({ file, text }));

function outputOf(files: readonly ProjectFile[], options?: ProjectOptions): string {
  let output = "";
  runScript(elixir.compileProject(files, options), { write: (_device, bytes) => (output += bytes) });
  return output;
}

const mixFile = (project: string, application = "[]"): string => `defmodule Demo.MixProject do
  use Mix.Project
  def project, do: [app: :demo, version: "0.1.0", aliases: [x: fn _ -> File.read!("x") end]] ++ ${project}
  def application, do: ${application}
end`;

/** Each needs others at compile time, and `H` and `Y` call back into `A`. */
const TANGLED = {
  "a.ex": `alias Lib.{Z, Shape}
    defmodule A do
      use Z.Macros, n: 2
      import H
      @derive [Shape]
      defstruct z: %Z{}, k: Y.const()
      @text to_string(%Z{})
      def all, do: {%A{}, twice(n()), Shape.area(%Z{}), Shape.area(%A{}), @text, Y.k()}
    end`,
  "h.ex": "defmodule H do\n defmacro twice(x), do: quote(do: unquote(x) * 2)\n def back, do: A.all()\n end",
  "main.exs": "IO.inspect(H.back())",
  "y.ex": `defmodule Y do\n def const, do: 7\n def k, do: struct(A).k\n end
    defimpl String.Chars, for: Lib.Z do\n def to_string(_), do: "zed"\n end`,
  "z.ex": `defmodule Lib.Z do
      defstruct w: 2
      defimpl Lib.Shape, do: def(area(z), do: z.w)
      defmodule Macros do\n defmacro __using__(o), do: quote(do: def(n, do: unquote(o[:n])))\n end
    end
    defimpl Lib.Shape, for: Any, do: def(area(_), do: 0)
    defprotocol Lib.Shape, do: def(area(shape))`,
};

it("compiles files and the modules of one file in any order", () => {
  const files = filesOf(TANGLED);
  const rotations = files.map((_, first) => [...files.slice(first), ...files.slice(0, first)]);
  const joined = [{ file: "all.exs", text: Object.values(TANGLED).join("\n") }];
  for (const order of [...rotations, files.toReversed(), joined])
    expect(outputOf(order)).toBe('{%A{z: %Lib.Z{w: 2}, k: 7}, 4, 2, 0, "zed", 7}\n');
});

const CONFIGURED = filesOf({
  "mix.exs": mixFile(
    '[elixirc_paths: if(Mix.env() == :test, do: ["lib", "test/support"], else: ["lib"])]',
    "[env: [a: :mix, size: 0]]",
  ),
  "config/config.exs":
    'import Config\nconfig :demo, size: 1, deep: [a: [b: 1]]\nimport_config "#{config_env()}.exs"',
  "config/dev.exs": "import Config\nconfig :demo, size: 2, deep: [a: [c: 2]]",
  "config/test.exs": "import Config\nconfig :demo, size: 3",
  "config/prod.exs": 'File.read!("unsupported")',
  "config/runtime.exs": "import Config\nconfig :demo, deep: [d: Demo.size() * 10]",
  "lib/demo.ex":
    "defmodule Demo do\n @size Application.compile_env!(:demo, :size)\n def size, do: @size\n end",
  "priv/seeds.exs": 'File.read!("unsupported")',
  "sim.exs":
    "defmodule Sim do\n use MABEAM.Simulation\n end\nIO.inspect(Enum.sort(Application.get_all_env(:demo)))",
  "test/demo_test.exs": "IO.inspect({Support.f(), Demo.size()})",
  "test/support/support.ex": "defmodule Support, do: def(f, do: Mix.env())",
  "test/test_helper.exs": 'IO.puts("helper")',
});

it("reads mix.exs and the configuration of its environment, and only the files that Mix would", () => {
  expect(outputOf(CONFIGURED)).toBe("[a: :mix, deep: [a: [b: 1, c: 2], d: 20], size: 2]\n");
  expect(outputOf(CONFIGURED, { environment: "test" })).toBe("helper\n{:test, 3}\n");
});

it("reads an umbrella's applications", () => {
  const child = (name: string, deps: string): string =>
    `defmodule ${name.toUpperCase()} do\n use Mix.Project\n def project, do: [app: :${name}, deps: ${deps}]\n end`;
  const { applications, notes, files } = elixir.compileProject(
    filesOf({
      "u/mix.exs": 'defmodule U do\n use Mix.Project\n def project, do: [apps_path: "apps"]\n end',
      "u/apps/a/mix.exs": child("a", "[{:b, in_umbrella: true}]"),
      "u/apps/b/mix.exs": child("b", "[]"),
      "u/apps/b/lib/x.ex": "defmodule X do end",
    }),
  );
  expect([applications, notes, [...files.values()]]).toEqual([["a", "b"], [], ["u/apps/b/lib/x.ex"]]);
});

it("warns of what is unsupported in all files, and names the missing dependencies and the Erlang files", () => {
  const { warnings, notes, program } = elixir.compileProject(
    filesOf({
      "mix.exs": mixFile(
        '[deps: [{:jason, "1"}, {:telemetry, "1"}, {:mox, "1", only: :test}, {:ecto, "1"}]]',
      ),
      "lib/a.ex": "defmodule A do\n use Ecto.Schema\n schema(1)\n end",
      "lib/b.ex": "defmodule B do\n def f, do: Port.open(1, 2)\n def g, do: Jason.encode(1)\n end",
      "src/c.erl": "",
    }),
  );
  expect(warnings.map(({ file, line, message }) => `${file}:${line}: ${message}`).join("\n")).toMatch(
    /^lib\/a.ex:2: .*Ecto.Schema.*lib\/b.ex:2: Port.open\/2 .*\nlib\/b.ex:3: Jason.encode\/1 /s,
  );
  expect(notes.join("\n")).toMatch(/jason, ecto.*left out: src\/c.erl$/s);
  expect(program.modules.get("Elixir.A")?.unsupported).toMatchObject({ file: "lib/a.ex", line: 2 });
});

it("gives the modules of each file Logger and ETS tables of their own, which the run does not see", () => {
  const module = (name: string): string => `defmodule ${name} do
    require Logger
    Logger.info("compiling")
    nil = Process.whereis(:server)
    :ets.new(:squares, [:named_table])
    for n <- 1..3, do: :ets.insert(:squares, {n, n * n})
    def all, do: unquote(Enum.sort(:ets.tab2list(:squares)))
  end`;
  const main = "IO.inspect({A.all() == B.all(), A.all(), :ets.whereis(:squares)})";
  expect(outputOf(filesOf({ "a.ex": module("A"), "b.ex": module("B"), "main.exs": main }))).toBe(
    "{true, [{1, 1}, {2, 4}, {3, 9}], :undefined}\n",
  );
});

it("does not guess whether a name is registered while the tests of an application compile", () => {
  const files = filesOf({
    "a.ex": "defmodule A do use Application; def start(_, _), do: :ignore end",
    "b.exs": "defmodule B do Process.whereis(A) end",
  });
  expect(elixir.compileProject(files).warnings).toMatchObject([{ file: "b.exs", isUnsupported: true }]);
});

it("does not tell a module's body that an unsupported module lacks a function", () => {
  const files = filesOf({
    "a.ex": "defmodule A do Port.open(1, 2); def f, do: 1 end",
    "b.ex": "defmodule B do def has?, do: unquote(function_exported?(A, :f, 0)) end",
    "main.exs": "B.has?()",
  });
  expect(outputOf(files)).toContain("** (unsupported) a.ex:1: Port.open/2");
});

it("reports an unsupported implementation of a protocol instead of the fallback", () => {
  const files = filesOf({
    "a.ex": "defmodule A do defstruct [] end\ndefimpl Inspect, for: A do Port.open(1, 2) end",
    "main.exs": "inspect(%A{})",
  });
  expect(outputOf(files)).toContain("** (unsupported) a.ex:2: Port.open/2");
});

it("prints the error of an Inspect implementation whose message has the struct", () => {
  const files = filesOf({
    "a.ex": `defmodule B do defstruct [] end
      defimpl Inspect, for: B do def inspect(b, _), do: Map.fetch!(b, :missing) end`,
    "main.exs": "IO.inspect(%B{})",
  });
  expect(outputOf(files)).toMatch(/^#Inspect\.Error<.*key :missing not found in:\s+%\{__struct__: B\}/s);
});

it("finds a module whose name only a macro knows, or that a condition defines, in any order of the files", () => {
  const shape = "defmacro shape(name), do: quote(do: defmodule(unquote(name), do: defstruct([:a])))";
  const { warnings, program, hasExpressions } = elixir.compileProject(
    filesOf({
      "a.ex": "defmodule A do def f, do: {%Types.Item{}, %Elsewhere{}, %Optional{}} end",
      "b.ex": "defmodule Types do import Shape; shape(Item) end",
      "c.ex": "defmodule Other do import Shape; shape(Elixir.Elsewhere) end",
      "d.ex": "if Code.ensure_loaded?(Shape) do defmodule Optional do defstruct [] end end",
      "e.ex": "if Code.ensure_loaded?(Nothing) do defmodule Absent do end end",
      "f.ex": `defmodule Shape do ${shape} end`,
    }),
  );
  expect([warnings, hasExpressions, program.modules.has("Elixir.Absent")]).toEqual([[], false, false]);
});

it.each([
  [{ "a.ex": "", "b.ex": "\n\nx = (" }, "b.ex:3"],
  [{ "a.ex": "defmodule A do\n @x B.f()\n end", "b.ex": "\ndefmodule B do\n @x A.g()\n end" }, "b.ex:3"],
  [{ "config/config.exs": 'import Config\nimport_config "none.exs"' }, "config/config.exs:2: import_config"],
  [{ "mix.exs": "1" }, "mix.exs:1: no module has use Mix.Project"],
])("names the file and line of an error in %j", (texts, place) => {
  expect(() => elixir.compileProject(filesOf(texts))).toThrow(place);
});

it("a bundle keeps every file's lines, also those that look like its markers", () => {
  const files = filesOf({ "a b.ex": "# ==> x <==\n## ==> y <==\n", "empty.ex": "", "lib/c.ex": "\n\n1\n" });
  expect(filesOfBundle("p.ex", `\uFEFF${bundleOf(files).replaceAll("\n", "\r\n")}`)).toEqual(files);
  expect(filesOfBundle("p.ex", "1\n# ==> b.ex <==\n2")).toEqual(filesOf({ "p.ex": "1\n", "b.ex": "2" }));
});
