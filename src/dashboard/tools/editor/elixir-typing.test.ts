// @module-tag slow

import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { ELIXIR_LANGUAGE } from "./elixir-language.ts";
import { ALL_HABITS, Typist } from "./testkit/typist.ts";

// CodeMirror stops parsing after 20 ms, so on a busy machine a line would lack its indentation.
beforeAll(() => void vi.useFakeTimers({ toFake: ["Date"] }));
afterAll(() => void vi.useRealTimers());

const TEXTS = {
  heredocs: `defmodule A do
  @moduledoc """
  It's "quoted" (and unbalanced.

      iex> A.f(1)
      2

  * an item
    that goes on
  """

  @doc ~S"""
  #{ stays open
  """
  def f(x) do
    IO.puts("""
    #{x} of #{length([x])}
    """)
  end
end
`,
  sigils: `~r/\\(+"/i =~ ~s(a "b) <> ~s"c"
~w[a b]a ++ ~c'"' ++ [~S{(}, ~s|[|, ~r"\\""]
`,
  characters: `[?", ?(, ?\\\\, ?{, ?#] == f(?), ?])
empty?("") or x == :"a b"
`,
  interpolation: `"a #{"b #{%{c: 1}.c}"} \\" \\#{ :( #{f("}")}"
`,
  comments: `# a "quote, a ( and a [
f(1) # :(
`,
  "a string of two lines": `if x do
  "one
two"
end
`,
  "a guard on its own line": `def f(x)
    when x > 0 do
  x
end

defp g(
  x
)
     when x > 0 do
  x
end

defguard is_big(x)
         when x > 9
`,
  "options after a list of several lines": `use A,
  a: [
    1
  ],
  b: 2
`,
  "brackets over several lines": `def f(items) do
  children = [
    {A, name: A},
    %{
      id: B,
      start: {B, :start_link, [<<1, 2>>]}
    }
  ]

  Enum.each(items, fn
    {:ok, item} ->
      send(self(), {:item, item})

    _ ->
      :ok
  end)

  with {:ok, a} <- g(children),
       {:ok, b} <- g(a) do
    {:reply, b,
     %{a: a}}
  else
    :error -> ending(items)
  end
end
`,
};

describe.each(ALL_HABITS)("typing key by key, %o,", (habits) => {
  it.each(Object.entries(TEXTS))("gives the text with %s", (_name, text) => {
    expect(new Typist(ELIXIR_LANGUAGE).type(text, habits)).toBe(text);
  });
});

it.each([
  ['f(["a', 'f(["a"])'],
  ['"#{x', '"#{x}"'],
  ["~w(a", "~w(a)"],
  ['@doc """', '@doc """'],
  ['"(', '"("'],
  ["# (", "# ("],
])("typing %s adds the closers of code only", (keys, text) => {
  expect(new Typist(ELIXIR_LANGUAGE).type(keys, { typesIndentation: false, typesClosers: true })).toBe(text);
});

it("Backspace takes an added closer away with its opener, and a closer that was passed is not typed over", () => {
  const typist = new Typist(ELIXIR_LANGUAGE);
  for (const key of ["(", "[", "Backspace", ")"]) typist.press(key);
  typist.move(-1);
  typist.press(")");
  expect(typist.state.doc.toString()).toBe("())");
});
