// Runs the `mabeam` commands in the code blocks of the README and the manual, and the JSON examples of file formats.
// Runs are shortened, and benchmarks only have their options checked. `package.long.test.ts` covers installing and
// serving, and the tests in src/api the JavaScript examples.

import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";

const PAGES = [
  "README.md",
  ...readdirSync("docs")
    // src/cli/tutorial.long.test.ts writes the tutorial's files and runs its commands.
    .filter((name) => name.endsWith(".md") && name !== "tutorial.md")
    .map((name) => `docs/${name}`),
];
const COMMAND = /^(?:npx mabeam|mabeam) ([^#>|]*)(.*)$/;
const OPTIONS_ONLY = ["bench", "speed", "travel", "workers", "engines", "experiments", "serve", "roadmap"];
const SHORTER: Record<string, Record<string, string>> = {
  run: { "--until": "2s" },
  export: { "--until": "2s" },
  campaign: { "--seeds": "1" },
  study: { "--seeds": "1" },
  optimise: { "--seeds": "1", "--trials": "12" },
};

const folder = mkdtempSync(join(tmpdir(), "mabeam-manual-"));

const blocksOf = (page: string, language: string) =>
  [...readFileSync(page, "utf8").matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, "gs"))].map(
    ([, code = ""]) => code,
  );

const mabeam = (...args: string[]) =>
  spawnSync(process.execPath, [resolve("tools/cli.mjs"), ...args], { cwd: folder, encoding: "utf8" });

const commands = PAGES.flatMap((page) =>
  blocksOf(page, "sh")
    .flatMap((block) => block.split("\n"))
    .flatMap((line) => COMMAND.exec(line.trim())?.[1]?.trim() ?? [])
    .map((command) => [page, command]),
);

/** Of the user's file where there is one, else the manual's own example. */
function writeJournal(name: string, code: string | undefined) {
  if (code === undefined) writeFileSync(join(folder, name), blocksOf("docs/formats.md", "json")[0] ?? "");
  else mabeam("export", code, "--until", "100ms", "--format", "journal", "--out", name);
}

beforeAll(() => {
  cpSync("examples", join(folder, "examples"), { recursive: true });
  writeFileSync(join(folder, "plan.txt"), "at 1 s: crash n2 for 500 ms\n");
  writeFileSync(join(folder, "rules.yml"), mabeam("alerts", "--export").stdout);
  cpSync("examples", folder, { recursive: true });
  const [typescript, elixir] = JSON.parse(mabeam("lab", "list", "--json").stdout).labs[0].starters;
  cpSync(typescript, join(folder, "counter.ts"));
  cpSync(elixir, join(folder, "counter.ex"));
  cpSync(typescript, join(folder, "hand-ins/counter.ts"));
});
afterAll(() => rmSync(folder, { recursive: true }));

test("the manual has commands", () => expect(commands.length).toBeGreaterThan(15));

test.each(commands)("%s: %s", (_page, command) => {
  const [name = "", ...args] = command.match(/"[^"]*"|\S+/g)?.map((word) => word.replaceAll('"', "")) ?? [];
  const isWholeCatalog = name === "campaign" && (args.length === 0 || args.includes("all"));
  if (OPTIONS_ONLY.includes(name) || isWholeCatalog) {
    const { status, stdout } = mabeam(name, "--help");
    expect([status, args.filter((arg) => arg.startsWith("--") && !stdout.includes(arg))]).toEqual([0, []]);
    return;
  }
  for (const [option, value] of Object.entries(SHORTER[name] ?? {})) {
    if (args.includes(option)) args[args.indexOf(option) + 1] = value;
    else args.push(option, value);
  }
  if (args.includes("--input"))
    writeJournal(
      args[args.indexOf("--input") + 1],
      args.find((arg) => arg.endsWith(".ts")),
    );
  const { status, stderr } = mabeam(name, ...args);
  // A campaign, tests, a lab's check and a run with a seeded bug report with 1 what they found or did not find.
  const mayFindFailures = ["campaign", "test", "lab"].includes(name) || args.includes("--defect");
  expect(stderr).not.toMatch(/MABEAM_DEBUG/);
  expect(mayFindFailures ? [0, 1] : [0], stderr).toContain(status);
});

test("the example of the tree format runs", () => {
  writeFileSync(join(folder, "tree.json"), blocksOf("docs/your-tree.md", "json")[0] ?? "");
  expect(
    JSON.parse(mabeam("run", "--tree", "tree.json", "--summary", "--json").stdout).summary.isRunning,
  ).toBe(true);
});
