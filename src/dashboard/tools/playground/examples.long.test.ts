import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { openIexSession } from "#testing/testkit/iex-session.ts";
import { EXAMPLES } from "./examples.ts";

test.each(EXAMPLES)(
  "$title runs its entries without an error or a warning",
  async ({ fileName, text, entries }) => {
    const { enter, view } = await openIexSession(text, { fileName });
    enter(...entries);
    expect(view().lines.map(({ kind }) => kind)).toEqual([
      "notice",
      ...entries.flatMap(() => ["entry", "result"]),
    ]);
  },
);

test("the guide's three programs give the answers that it prints", async () => {
  const guide = readFileSync("docs/playground.md", "utf8");
  const blocks = (language: string): string[] =>
    [...guide.matchAll(new RegExp(`\`\`\`${language}\n([^\`]*)`, "g"))].map(([, text = ""]) => text);
  const [server = "", supervisor, stashed = ""] = blocks("elixir");
  const [first = "", started = "", forgotten = "", kept = ""] = blocks("text");
  const kill = "iex> Process.exit(Process.whereis(Tally), :kill)\ntrue\n";
  for (const [text, transcript] of [
    [server, first],
    [server + supervisor, started + kill + forgotten],
    [stashed, started + kill + kept],
  ] as const) {
    const { enter } = await openIexSession(text);
    const steps = transcript
      .split("iex> ")
      .slice(1)
      .map((step) => step.split("\n"));
    expect(steps.length).toBeGreaterThan(2);
    for (const [entry = "", answer] of steps)
      expect(enter(entry), entry).toEqual([answer || expect.stringMatching(/^\{:ok, #PID/)]);
  }
});
