// @module-tag slow
/** Each file in `cases/` gets the warnings that the real Elixir gave for it, and no others. */

import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { loadElixir } from "../index.ts";

const FOLDER = "src/elixir/lints/cases";
const elixir = await loadElixir();

const textsOf = ({ lints }) => lints.map(({ line, message }) => `${line}: ${message}`);

it.each(readdirSync(FOLDER).filter((name) => name.endsWith(".exs")))("%s gets Elixir's warnings", (file) => {
  const recorded = readFileSync(`${FOLDER}/${file.replace(/exs$/, "out")}`, "utf8");
  const expected = new Set(recorded.replaceAll(". The known callbacks are:", "").trimEnd().split("\n"));
  const compiled = elixir.compile({ file, text: readFileSync(`${FOLDER}/${file}`, "utf8") });
  expect(compiled.warnings).toEqual([]);
  expect(textsOf(compiled).sort()).toEqual([...expected].sort());
});

it.each([
  ["an unknown import", "import Missing.Macros\n  def f(x), do: implicit()"],
  ["an unsupported macro", "def f(x), do: dbg(if x, do: g())\n  defp g, do: 1"],
  ["an unknown `use`", "use Missing\n  @impl true\n  def f(x), do: @given"],
])("a module with %s gets none, unlike its neighbour", (_cause, body) => {
  const files = [
    {
      file: "mix.exs",
      text: 'defmodule P do\n  use Mix.Project\n  def project, do: [app: :p, deps: [{:missing, "1.0.0"}]]\nend',
    },
    { file: "lib/a.ex", text: `defmodule B do def f(y), do: 1 end\ndefmodule A do\n  ${body}\nend` },
  ];
  expect(textsOf(elixir.compileProject(files))).toEqual([expect.stringMatching(/^1: variable "y"/)]);
});

it("knows a behaviour from a later file, and leaves dependencies alone", () => {
  const { lints } = elixir.compileProject([
    {
      file: "mix.exs",
      text: 'defmodule P do\n  use Mix.Project\n  def project, do: [app: :p, deps: [{:d, "1.0.0"}]]\nend',
    },
    {
      file: "deps/d/mix.exs",
      text: "defmodule D.Mix do\n  use Mix.Project\n  def project, do: [app: :d]\nend",
    },
    { file: "deps/d/lib/d.ex", text: "defmodule D do def f(x), do: 1 end" },
    { file: "lib/a.ex", text: "defmodule A do\n  @behaviour Z\n  @impl true\n  def wrong, do: D.f(1)\nend" },
    { file: "lib/z.ex", text: "defmodule Z do @callback right() :: term end" },
  ]);
  expect(lints.map(({ file, line }) => `${file}:${line}`)).toEqual(["lib/a.ex:4"]);
});
