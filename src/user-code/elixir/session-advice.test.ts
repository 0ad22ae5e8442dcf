/** What a session tells about the user's mistakes, and that a stored session keeps its answers and its hash. */

import { expect, it } from "vitest";
import { openIexSession } from "../../dev/testkit/iex-session.ts";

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

async function transcriptIn(edition: number) {
  const { enter, view, driver } = await openIexSession(PURSE, {
    fileName: "purse.ex",
    parameters: { edition },
  });
  const answers = enter(...ENTRIES);
  return { answers, lines: view().lines, hash: driver.run.world.hash() };
}

it("shows the source's lints first, and an entry's below it", async () => {
  const { lines } = await transcriptIn(5);
  expect(lines.slice(0, 8).map(({ kind, lint }) => (lint ? `${lint.file}:${lint.line}` : kind))).toEqual([
    ...["purse.ex:3", "notice"],
    ...["entry", "iex:1", "stdio", "result"],
    ...["entry", "result"],
  ]);
  expect(lines[0]?.text).toMatch(/^warning: variable "coins" is unused \(there is .*\)\n {2}purse.ex:3\n$/);
});

it("names the callers of a failed function, and advises on a typing mistake", async () => {
  const [, , raised, refused] = (await transcriptIn(5)).answers;
  expect(raised?.match(/\S+:\d+: .*/g)).toEqual([
    "purse.ex:9: Purse.share/1",
    "purse.ex:8: Purse.line/1",
    "purse.ex:7: Purse.report/1",
    "iex:3: (file)",
  ]);
  expect(refused).toBe("** (SyntaxError) iex:4: keyword argument must be followed by space after: name:");
});

it("keeps the answers and the hash that release 0d05e623 gave in edition 4, and shows the lints too", async () => {
  const { answers, hash, lines } = await transcriptIn(4);
  expect(answers[2]?.match(/\S+:\d+: .*/g)).toEqual(["purse.ex:9: Purse.share/1"]);
  expect(answers[3]).toBe("** (CompileError) iex:4: expected key-value pairs in a map");
  expect(hash).toBe("b8009c4103a26f01");
  expect(lines.filter(({ lint }) => lint)).toHaveLength(2);
});
