import { expect, it } from "vitest";
import { entriesOfPaste, readPastedTranscript } from "./pasted-transcript.ts";

const JAR = "defmodule Jar do\n  def size, do: 1\nend";
const DOCTEST = 'defmodule Jar do\n  @doc """\n  iex> Jar.size()\n  1\n  """\n  def size, do: 1\nend';

it.each<[string, string, string[]]>([
  ["every prompt", "iex> a\n1\niex(2)> b\niex(n@my-pc.local)3> c\n  iex(n@pc)>d\niex 5> e", [..."abcde"]],
  ["continuations", "iex(1)> [1,\n...(1)> 2]\n[1, 2]\niex> a\n...> |> b()\n3", ["[1,\n2]", "a\n|> b()"]],
  [
    "a book's continuations",
    "iex(1)> pid =\n  spawn(fn ->\n\n  1 end)\n#PID<0.1.0>",
    ["pid =\n  spawn(fn ->\n\n  1 end)"],
  ],
  ["a book's pipeline", "iex(1)> a\n  |> b()\n[\n  1\n]", ["a\n  |> b()"]],
  ["a doctest that repeats its prompt", "iex> if a do\niex> 1\niex> end\n1", ["if a do\n1\nend"]],
  ["results in comments", "iex> a #=> 1\n#=> 1\niex> # Next\niex> b\niex>", ["a #=> 1", "b"]],
  ["output that looks like code", "iex> a\nMapSet.new([1])\nx = 1\niex> b", ["a", "b"]],
  [
    "a crash report",
    "iex> a\n\n10:00:00.000 [error] it's over\n\n    Jar.size(1)\nState: [\niex> b",
    ["a", "b"],
  ],
  ["unfinished entries", "iex(1)> [1\n** (TokenMissingError) x\niex(1)> (\niex(2)> b", ["[1", "(", "b"]],
  ["an abandoned entry", 'iex(1)> "a\n...(1)> #iex:break\n** (TokenMissingError) x\niex(1)> b', ["b"]],
  [
    "a terminal",
    "me@pc:~/jar$ iex -S mix\r\nErlang/OTP 27 [jit]\r\n\r\nInteractive Elixir (1.19)\r\niex(1)> a\r\n1",
    ["a"],
  ],
  [
    "a project's start",
    "➜  jar git:(main) iex -S mix\n==> jar\nwarning: unused x\n  lib/jar.ex:3\n\njar: ready\niex(1)> a",
    ["a"],
  ],
  ["logs before the first prompt", `${JAR}\n\n10:00:00.000 [info] ready\niex(1)> a`, [JAR, "a"]],
  ["an earlier result", "{:ok, #PID<0.1.0>}\niex(2)> a", ["a"]],
  ["an earlier error", "** (RuntimeError) no\n    iex:1: (file)\niex(2)> a", ["a"]],
  [
    "code whose comments quote output",
    "# $ iex\n{:ok, a} = b() #PID<0.1.0>\niex> a",
    ["# $ iex\n{:ok, a} = b() #PID<0.1.0>", "a"],
  ],
  ["prose and fences", "Let's try it:\n```elixir\niex> a\n1\n```\n\nThat's it (nearly).", ["a"]],
  ["an e-book's marks and spaces", 'iex(1)>\u00a0a\u00a0=\u00a0"\u00a0"   ❶\n1', ['a = "\u00a0"']],
  [
    "code between entries",
    "iex> a\n1\n\n{:ok, b} = c()\nJar.size()\n#=> 1\niex> b",
    ["a", "{:ok, b} = c()", "Jar.size()", "b"],
  ],
  ["a module with a doctest", `${DOCTEST}\n\n    iex> a\n    1`, [DOCTEST, "a"]],
  ["a module's second version", `${JAR}\niex> a\n1\n${JAR}\niex> b`, [JAR, "a", JAR, "b"]],
])("finds the entries among %s", (_what, pasted, entries) => {
  expect(entriesOfPaste(pasted)).toEqual(entries);
});

it("keeps modules and entries at their lines", () => {
  expect(readPastedTranscript(`a = 1\niex> Jar.size()\n1\n${JAR}\niex> a\n1`)).toEqual({
    source: `a = 1\n\n\n${JAR}`,
    entries: [
      { text: "Jar.size()", line: 2 },
      { text: "a", line: 7 },
    ],
  });
});

it.each([
  DOCTEST,
  DOCTEST.replaceAll("  ", ""),
  DOCTEST.replace("do\n", "do\n  )\n"),
  'IO.puts("""\niex> 1\n""")',
  "Jar.size()\n#=> 1\n# iex> 2",
])("leaves plain code alone: %j", (code) => {
  expect(readPastedTranscript(code)).toBeUndefined();
  expect(entriesOfPaste(code)).toEqual([code]);
});
