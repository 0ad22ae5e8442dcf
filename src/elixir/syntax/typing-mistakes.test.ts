// @module-tag slow
/** Elixir 1.19 refuses each wrong text. It names the same line, except that it reports a forgotten `do` at the spare `end`. */

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { loadElixir } from "../index.ts";
import { CompileError } from "./compile-error.ts";
import { withAdvice } from "./typing-mistakes.ts";

const elixir = await loadElixir();

function refusal(text) {
  try {
    elixir.compile({ file: "a.exs", text });
  } catch ({ problems: [{ line, message }] }) {
    return `${line}: ${message}`;
  }
  return "accepted";
}

/** Without compiling, which would take too long for every mistake in every example. */
function adviceOn(text) {
  const failure = new CompileError("CompileError", [{ file: "a.exs", line: 0, message: "none" }]);
  const [{ line, message }] = withAdvice(failure, [{ file: "a.exs", text }]).problems;
  return `${line}: ${message}`;
}

it.each([
  ["def init(items) do: {:ok, items}", '2: missing comma before "do:"'],
  ["def f(x)\n    do: x", '3: missing comma before "do:"'],
  ["def f(x, y) when x > y\n    do: x", '3: missing comma before "do:"'],
  ["def zero do: 0", '2: missing comma before "do:"'],
  ["def f(x) when x > 0 do: x", '2: missing comma before "do:"'],
  ["def f(x), do: if x do: 1", '2: missing comma before "do:"'],
  ["def f(x), do: if(x, do: 1 else: 2)", "2: missing comma or operator before: else: 2"],
  ["def f(x) do:\n    x\n  end", '2: unexpected colon after "do"'],
  ["def f(x), do\n    x\n  end", '2: unexpected comma before "do"'],
  [
    "def f(x)\n    x\n  end",
    '2: missing "do" at the end of this line. Without it "def" opens no block, so the "end" on line 4',
  ],
  ["def f(x)\n      when x > 0\n    x\n  end", '3: missing "do"'],
  ["def f(x \\\\ 1)\n  def f(x)\n    x\n  end", '3: missing "do"'],
  ["def f(x) do\n    y = if x\n      1\n    else\n      2\n    end\n  end", '3: missing "do"'],
  ["def f(x) do\ncase x\n1 -> 2\nend\nend", '3: missing "do"'],
  ['test "adds"\n    assert 1\n  end', '2: missing "do"'],
  ["def f(x), do: %{name:x}", "2: keyword argument must be followed by space after: name:"],
  ["def f(x), do:x", "2: keyword argument must be followed by space after: do:"],
  ["def f, do: [size:1]", "2: keyword argument must be followed by space after: size:"],
  [
    "def f(x) do\n    case x do\n      [] => 0\n      _ -> 1\n    end\n  end",
    '4: unexpected "=>" outside a map. A clause has "->"',
  ],
  ["def f, do: fn x => x end", '2: unexpected "=>" outside a map. A clause has "->"'],
  ['def f, do: {"a" => 1}', '2: unexpected "=>" outside a map. A map begins with "%{"'],
  ['def f, do: %{"a" -> 1}', '2: unexpected "->" in a map'],
  ["def f(x), do: {:ok x}", "2: missing comma or operator before: x}"],
  ['@doc """\n  Text.\n  """""\n  def f, do: 1', '4: missing comma or operator before: ""'],
  ['@doc """Text."""\n  def f, do: 1', "2: heredoc allows only whitespace"],
  ["def f(x) do\n\u00A0\u00A0x\n  end", "3: unexpected token: no-break space (column 1, code point U+00A0)"],
  ["def f(x)\u00A0do\n    x\n  end", "2: unexpected token: no-break space (column 11, code point U+00A0)"],
  ["def f(x),\u3000do: x", "2: unexpected token: invisible character (column 12, code point U+3000)"],
  ["def f(x), do: x\u200B + 1", "2: unexpected token: invisible character (column 18, code point U+200B)"],
  ["def f, do: “a b”", '2: unexpected token: "“" (column 14, code point U+201C)'],
  ["def f(x), do: x – 1", '2: unexpected token: "–" (column 19, code point U+2013)'],
  [
    '# a\u00A0“b”\n  def größe(x), do: {"\u00A0–", ?–, ~s(“), :ok x}',
    "3: missing comma or operator before: x}",
  ],
  ["def f(x) do\n    x\n  end\n  end", "6: unexpected reserved word: end"],
])("advises on %j", (body, advice) => {
  expect(refusal(`defmodule A do\n  ${body}\nend\n`).slice(0, advice.length)).toBe(advice);
});

describe("in the examples", () => {
  const texts = readdirSync("examples", { recursive: true, encoding: "utf8" })
    .filter((name) => /^(playground.|agents.)?[\w-]+\.exs?$/.test(name))
    .map((name) => readFileSync(`examples/${name}`, "utf8"));

  it.each([
    ["the comma before do:", /(?<=^[^#"\n]*), do:/gm, " do:", 'missing comma before "do:"'],
    ["a do", /(?<=^[^#\n]*) do$/gm, "", 'missing "do"'],
    [
      "the space after a key",
      /(?<=^[^#"\n]*\w): (?=\w)/gm,
      ":",
      "keyword argument must be followed by space",
    ],
    ["an arrow", /(?<=^[^#"@\n]*) ->/gm, " =>", 'unexpected "=>"'],
  ])("finds each mistake in %s at its line", (_what, right, wrong, advice) => {
    const mistakes = texts.flatMap((text) =>
      [...text.matchAll(right)].map(({ 0: found, index }) => ({
        text: text.slice(0, index) + wrong + text.slice(index + found.length),
        expected: `${text.slice(0, index).split("\n").length}: ${advice}`,
      })),
    );
    expect(mistakes.length).toBeGreaterThan(15);
    for (const { text, expected } of mistakes)
      expect(adviceOn(text).slice(0, expected.length), text).toBe(expected);
  });
});

it("finds no mistake in the recorded programs, which Elixir accepts", () => {
  const folder = "src/elixir/programs";
  for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((one) =>
    one.endsWith(".exs"),
  ))
    expect(adviceOn(readFileSync(`${folder}/${name}`, "utf8")), name).toBe("0: none");
});
