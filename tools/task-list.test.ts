// @module-tag slow
// The npm scripts, and the lists behind `npm run bench` and `npm run generate`.
import { spawnSync } from "node:child_process";
import { existsSync, globSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { BENCHMARKS } from "../src/testing/bench/main.mjs";
import { GENERATORS } from "./generate/main.mjs";

const { scripts } = JSON.parse(readFileSync("package.json", "utf8")) as { scripts: Record<string, string> };
const TASKS = { bench: BENCHMARKS, generate: GENERATORS };

function npmRun(script: keyof typeof TASKS, ...args: string[]) {
  const file = scripts[script].replace("node ", "");
  const { status, stdout, stderr } = spawnSync(process.execPath, [file, ...args], { encoding: "utf8" });
  return { status, stdout, stderr };
}

describe.each(["bench", "generate"] as const)("npm run %s", (script) => {
  const names = TASKS[script].map(({ name }) => name);
  const listedIn = (text: string) => text.match(/(?<=^ {2})\S+/gm);

  it("lists its names for --help, and after a wrong name", () => {
    const help = npmRun(script, "--help");
    expect([help.status, listedIn(help.stdout)]).toEqual([0, names]);
    const wrong = npmRun(script, "nonsense");
    expect([wrong.status, wrong.stdout, listedIn(wrong.stderr)]).toEqual([2, "", names]);
    expect(wrong.stderr).toMatch(/^There is no \w+ "nonsense"/);
  });

  it("starts only files that exist", () => {
    expect(TASKS[script].filter(({ command: [, [file]] }) => !existsSync(file))).toEqual([]);
  });
});

it.each([
  ["bench", [], "Name a benchmark."],
  ["generate", ["catalog", "golden"], 'The generator catalog takes no arguments; got "golden".'],
  // The benchmark itself refuses this one, so its arguments and exit code are passed on.
  ["bench", ["compare", ".", "--pairs", "0"], 'got "0"'],
] as const)("npm run %s refuses %j", (script, args, reason) => {
  expect(npmRun(script, ...args)).toEqual({ status: 2, stdout: "", stderr: expect.stringContaining(reason) });
});

/** The `npm run` commands of a text whose script or task does not exist. */
function findUnknownCommands(text: string): string[] {
  return [...text.matchAll(/npm run (?:-s )?([a-z][\w:-]*)(?: -- ([a-z][\w-]*))?/g)]
    .filter(([, script, name]) => {
      const tasks = TASKS[script as keyof typeof TASKS];
      return !(script in scripts) || (name && tasks && !tasks.some((task) => task.name === name));
    })
    .map(([command]) => command);
}

it("finds an unknown script and an unknown task", () => {
  const commands = ["catalog", "bench -- day", "generate -- day", "bench -- NAME", "e2e -- start-up"];
  expect(findUnknownCommands(commands.map((words) => `npm run ${words}`).join("\n"))).toEqual(
    commands.slice(0, 2).map((words) => `npm run ${words}`),
  );
});

it("has every script and task that the manual, the tools and the workflows name", () => {
  const files = globSync(
    ["{README,CONTRIBUTING}.md", "{docs,src,tools}/**/*.{md,mjs}", "src/catalog/generated/*", ".github/*/*"],
    { exclude: ["docs/upgrading.md"] },
  );
  expect(files).toContain("CONTRIBUTING.md");
  expect(
    files.flatMap((file) => findUnknownCommands(readFileSync(file, "utf8")).map((one) => `${file}: ${one}`)),
  ).toEqual([]);
});
