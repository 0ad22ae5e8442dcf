/** Writes the files of docs/tutorial-agents.md, runs its commands, and compares what it quotes of their output and of the examples. */

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { runCommand } from "#testing/testkit/released.ts";

const page = readFileSync("docs/tutorial-agents.md", "utf8");
const blocksOf = (language: string): string[] =>
  [...page.matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, "gs"))].map(([, text = ""]) => text);
const [coins = "", invariant, ...repairs] = blocksOf("elixir");
const [healthy = "", plan = "", crashed = "", broken = ""] = blocksOf("text");
const [, first = "", withCrash = "", breaking = "", repaired = ""] = blocksOf("sh");

const folder = mkdtempSync(join(tmpdir(), "mabeam-agents-"));
cpSync("examples/agents", join(folder, "examples/agents"), { recursive: true });
writeFileSync(join(folder, "coins.ex"), coins);
writeFileSync(join(folder, "crash.txt"), plan);
afterAll(() => rmSync(folder, { recursive: true }));

const run = (command: string) => runCommand(folder, command.trim().split(" ").slice(1));

it.each([
  ["the traders keep their coins", first, healthy, 0],
  ["a crash loses coins", withCrash, crashed, 0],
  ["a campaign breaks the invariant", `${breaking.trim()} --threads 1`, broken, 1],
])("%s", async (_step, command, quoted, expectedCode) => {
  const { exitCode, stdout, stderr } = await run(command);
  expect(exitCode, stderr).toBe(expectedCode);
  expect(stdout.split("\n")).toEqual(expect.arrayContaining(quoted.trimEnd().split("\n")));
});

it.each(["ex", "ts"])("traders-repaired.%s passes the first seeds of its campaign", async (extension) => {
  const command = repaired.replace(".ex ", `.${extension} `).replace("--seeds 100", "--seeds 2 --threads 1");
  const { exitCode, stdout, stderr } = await run(command);
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stdout).toMatch(/^2 seeds/m);
});

it("quotes the examples and the guide's first model as they are", () => {
  expect(readFileSync("docs/agents.md", "utf8")).toContain(coins);
  expect(readFileSync("examples/agents/traders.ex", "utf8")).toContain(invariant);
  for (const quoted of repairs)
    expect(readFileSync("examples/agents/traders-repaired.ex", "utf8")).toContain(quoted);
});
