// @module-tag slowest
// Runs the `mabeam` commands in the code blocks of the README and the manual, and the JSON examples of file formats.
// Runs are shortened, and benchmarks only have their options checked. `package.long.test.ts` covers installing and
// serving, and the tests in src/api the JavaScript examples.

import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { runCommand, runPythonInProcess } from "../../src/testing/testkit/released.ts";
import { docsPages } from "./site.mjs";

const PAGES = [
  "README.md",
  // src/cli/tutorial.long.test.ts and tutorial-agents.long.test.ts write these tutorials' files and run their commands.
  ...docsPages(".").filter((page) => page !== "docs/tutorial.md" && page !== "docs/tutorial-agents.md"),
];
const COMMAND = /^(?:npx mabeam|mabeam) ([^#>|]*)(.*)$/;
const OPTIONS_ONLY = ["bench", "speed", "travel", "engines", "experiments", "serve", "roadmap"];

/** The options that make a command short and repeatable. The first match applies. */
const OVERRIDES: [RegExp, Record<string, string>][] = [
  [/^run .*--input (failure|raft-bug|JOURNAL)/, {}],
  // A run fails if it ends before its plan does.
  [/^run .*--faults/, {}],
  [/^(run|export) /, { "--until": "2s" }],
  [/^campaign .*protocol-bug/, { "--seeds": "12", "--threads": "1" }],
  [/^campaign .*(--plant|singleton )/, { "--threads": "1" }],
  [/^campaign /, { "--seeds": "1", "--threads": "1" }],
  [/^measure .*--search/, { "--until": "4s", "--seeds": "1", "--threads": "1" }],
  [/^measure /, { "--until": "2s", "--seeds": "1", "--threads": "1" }],
  [/^study /, { "--seeds": "1" }],
  [/^optimise /, { "--seeds": "1", "--trials": "12" }],
  [/^lab (check|grade) /, { "--seed": "1", "--seeds": "2" }],
];

/** The commands that exit with 1, by their beginning, and the failure that each must report. All others exit with 0. */
const FAILING: [string, RegExp][] = [
  ["campaign examples/protocol-bug.ts", /was charged twice/],
  ["run --input failure.json --allow-code", /was charged twice/],
  ["run examples/protocol-bug.ts --input failure.json", /was charged twice/],
  ["run --input raft-bug.json", /raft_commit_durable violated/],
  ["campaign examples/singleton ", /0 with the global name\n.* 1 after shrinking/],
  ["test examples/singleton ", /on \w .* :global.unregister_name\(Billing.Scheduler\).*2 tests, 1 failure/s],
  ["test examples/race_test.exs", /counts the hits of two tasks/],
  ['elixir -e ":gen_tcp', /gen_tcp.*support/],
  ["diagnose examples/shop ", /7 findings/],
  ["lab check supervised-counter counter.ex", /FAILED/],
];

const folder = mkdtempSync(join(tmpdir(), "mabeam-manual-"));

const blocksOf = (page: string, language: string) =>
  [...readFileSync(page, "utf8").matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, "gs"))].map(
    ([, code = ""]) => code,
  );

const mabeam = (...args: string[]) => runCommand(folder, args);

const commands = PAGES.flatMap((page) =>
  blocksOf(page, "sh").flatMap((block) =>
    block
      .split("\n")
      .flatMap((line) => COMMAND.exec(line.trim())?.[1]?.trim() ?? [])
      .map((command) => [page, command, block]),
  ),
);

/** What the reader of the protocol tutorial has at its end: the journal of a failure, and the fixed file. */
async function followProtocolTutorial() {
  const found = await mabeam(
    ..."campaign protocol-bug.ts --seeds 12 --threads 1 --save JOURNAL.json".split(" "),
  );
  expect(found.exitCode, found.stderr).toBe(1);
  const fix = blocksOf("docs/tutorial-protocol.md", "ts").at(-1);
  const file = join(folder, "protocol-bug.ts");
  writeFileSync(file, readFileSync(file, "utf8").replace(/handleCall.*\n/, `$&${fix}`));
}

runPythonInProcess();
beforeAll(async () => {
  cpSync("examples", join(folder, "examples"), { recursive: true });
  writeFileSync(join(folder, "rules.yml"), (await mabeam("alerts", "--export")).stdout);
  cpSync("examples", folder, { recursive: true });
  const [typescript, elixir] = JSON.parse((await mabeam("lab", "list", "--json")).stdout).labs[0].starters;
  cpSync(typescript, join(folder, "counter.ts"));
  cpSync(elixir, join(folder, "counter.ex"));
  cpSync(typescript, join(folder, "hand-ins/counter.ts"));
  cpSync("src/course/chapters/testkit/11-limits.md", join(folder, "my-chapter.md"));
  writeFileSync(join(folder, "cache.ex"), blocksOf("docs/your-service.md", "elixir")[0] ?? "");
  await followProtocolTutorial();
});
afterAll(() => rmSync(folder, { recursive: true }));

test("the manual has commands, among them each that is expected to fail", () => {
  expect(commands.length).toBeGreaterThan(15);
  expect(FAILING.filter(([start]) => !commands.some(([, command]) => command.startsWith(start)))).toEqual([]);
});

test.each(commands)("%s: %s", async (_page, command, block) => {
  writeFileSync(join(folder, "plan.txt"), "at 1 s: crash n2 for 500 ms\n");
  for (const [, text, file] of block.matchAll(/^echo ["'](.*)["'] > (\S+)$/gm))
    writeFileSync(join(folder, file), `${text}\n`);
  const [name = "", ...args] = command.match(/"[^"]*"|\S+/g)?.map((word) => word.replaceAll('"', "")) ?? [];
  const isWholeCatalog = name === "campaign" && (args.length === 0 || args.includes("all"));
  // Publishing needs the built page, which e2e/course/publish.spec.ts and the package's test have.
  if (OPTIONS_ONLY.includes(name) || isWholeCatalog || command.startsWith("chapter publish")) {
    const { exitCode, stdout } = await mabeam(name, "--help");
    expect([exitCode, args.filter((arg) => arg.startsWith("--") && !stdout.includes(arg))]).toEqual([0, []]);
    return;
  }
  for (const [option, value] of Object.entries(
    OVERRIDES.find(([pattern]) => pattern.test(command))?.[1] ?? {},
  )) {
    if (args.includes(option)) args[args.indexOf(option) + 1] = value;
    else args.push(option, value);
  }
  // A journal that no earlier command has saved is the manual's example of the format.
  const journal = /--input (\S+)/.exec(command)?.[1];
  if (journal !== undefined && !existsSync(join(folder, journal)))
    writeFileSync(join(folder, journal), blocksOf("docs/formats.md", "json")[0] ?? "");
  const { exitCode, stdout, stderr } = await mabeam(name, ...args);
  const failure = FAILING.find(([start]) => command.startsWith(start))?.[1];
  expect(stderr).not.toMatch(/MABEAM_DEBUG/);
  expect(exitCode, stdout + stderr).toBe(failure === undefined ? 0 : 1);
  if (failure !== undefined) expect(name === "elixir" ? stderr : stdout).toMatch(failure);
});

test("the example of the tree format runs", async () => {
  writeFileSync(join(folder, "tree.json"), blocksOf("docs/your-tree.md", "json")[0] ?? "");
  const { stdout } = await mabeam("run", "--tree", "tree.json", "--summary", "--json");
  expect(JSON.parse(stdout).summary.isRunning).toBe(true);
});
