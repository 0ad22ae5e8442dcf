// @module-tag slow
// What the real command loads before it answers. Loading is most of the time of a short command.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { bundleFolder, runBinary } from "#testing/testkit/binary.ts";

/** The source files in the chunks that Node has loaded, from their source maps. */
async function loadedBy(command: string): Promise<{ stdout: string; sources: string[] }> {
  const { stdout, stderr } = await runBinary(command, { env: { NODE_DEBUG: "esm" } });
  const chunks = [...new Set(stderr.match(/file:\/\/[^\s"]+?\.js(?=['"\s])/g))]
    .map((url) => fileURLToPath(url))
    .filter(
      (file) => file.startsWith(bundleFolder()) && readFileSync(file, "utf8").includes("sourceMappingURL"),
    );
  const sources = chunks
    .flatMap((file): string[] => JSON.parse(readFileSync(`${file}.map`, "utf8")).sources)
    .map((path) => path.replace(/^(\.\.\/)+/, ""));
  expect(sources).toContain("src/cli/main.ts");
  return { stdout, sources };
}

const SIMULATOR = /^src\/(beam\/(kernel|otp)|ml|foundation|mabeam|analysis)\//;
const OTHER_SUBCOMMANDS =
  /^src\/cli\/(list|serve|export|optimise|alerts|history|elixir)\.ts|^src\/cli\/(iex|campaign|chapter|labs)\/|\/commands\/(?!index)/;
const COMPILERS = /^src\/elixir\/compiler\/|^src\/api\/user-code\/load\.ts|\bsucrase\//;

it.each([
  ["--version", /^mabeam \d/],
  ["--help", /^ {2}train +train a model/m],
])("%s loads no subcommand and no simulator", async (command, answer) => {
  const { stdout, sources } = await loadedBy(command);
  expect(stdout).toMatch(answer);
  expect(sources.filter((path) => SIMULATOR.test(path) || OTHER_SUBCOMMANDS.test(path))).toEqual([]);
});

it("a mistyped subcommand loads none", async () => {
  const { sources } = await loadedBy("rnu");
  expect(sources.filter((path) => path === "src/cli/run.ts" || OTHER_SUBCOMMANDS.test(path))).toEqual([]);
});

it("a run of a built-in scenario loads no other subcommand and no compiler", async () => {
  const { stdout, sources } = await loadedBy("run platform --until 1ms");
  expect(stdout).toContain("hash");
  expect(sources).toContain("src/cli/run.ts");
  expect(sources.filter((path) => OTHER_SUBCOMMANDS.test(path) || COMPILERS.test(path))).toEqual([]);
});

it("an Elixir script loads neither the platform nor a scenario", async () => {
  const { stdout, sources } = await loadedBy("elixir -e IO.puts(42)");
  expect(stdout).toBe("42\n");
  expect(
    sources.filter((path) => /^src\/(ml|foundation|mabeam|scenarios)\/(?!.*\/commands\/index)/.test(path)),
  ).toEqual([]);
});
