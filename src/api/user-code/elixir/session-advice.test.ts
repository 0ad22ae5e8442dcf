// @module-tag slow
/** What a session tells about the user's mistakes. */

import { expect, it } from "vitest";
import { openIexSession } from "#testing/testkit/iex-session.ts";

const PURSE = `defmodule Purse do
  def add(coins, n) do
    if n > 0, do: coins = coins + n
    coins
  end

  def report(n), do: "each: " <> line(n)
  def line(n), do: to_string(share(n)) <> " coins"
  def share(n), do: 100 / n
end
`;
const ENTRIES = ["Enum.map([1], fn n -> IO.puts(0) end)", "kept = 1", "Purse.report(0)", "%{name:kept}"];

async function converse() {
  const { enter, view } = await openIexSession(PURSE, {
    fileName: "purse.ex",
  });
  const answers = enter(...ENTRIES);
  return { answers, lines: view().lines };
}

it("shows the source's lints first, and an entry's below it", async () => {
  const { lines } = await converse();
  expect(lines.slice(0, 8).map(({ kind, lint }) => (lint ? `${lint.file}:${lint.line}` : kind))).toEqual([
    ...["purse.ex:3", "notice"],
    ...["entry", "iex:1", "stdio", "result"],
    ...["entry", "result"],
  ]);
  expect(lines[0]?.text).toMatch(/^warning: variable "coins" is unused \(there is .*\)\n {2}purse.ex:3\n$/);
});

it("names the callers of a failed function, and advises on a typing mistake", async () => {
  const [, , raised, refused] = (await converse()).answers;
  expect(raised?.match(/\S+:\d+: .*/g)).toEqual([
    "purse.ex:9: Purse.share/1",
    "purse.ex:8: Purse.line/1",
    "purse.ex:7: Purse.report/1",
    "iex:3: (file)",
  ]);
  expect(refused).toBe("** (SyntaxError) iex:4: keyword argument must be followed by space after: name:");
});
