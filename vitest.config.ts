// Vitest's projects. Each test file is in one of them, by its name and its `// @module-tag` comments.
//
// The suites choose projects and not tags, because `--tagsFilter` imports every file, and imports take most of the time.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { defineConfig, mergeConfig, type TestProjectConfiguration } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { hasTag } from "./tools/programs/install.mjs";
import { belowRoot, root } from "./tools/project.mjs";
import viteConfig from "./vite.config.ts";

const tags = [
  { name: "slow", description: "Takes half a second or more, so `npm test` leaves it to the gate." },
  { name: "gate", description: "A long test that the gate always runs." },
  { name: "slowest", description: "Takes far longer than the others of its project, so it starts early." },
  { name: "elixir", description: "Needs Elixir on PATH." },
  { name: "reference-elixir", description: "Needs the folder of Elixir 1.19 in REFERENCE_ELIXIR." },
  { name: "promtool", description: "Needs promtool on PATH." },
  { name: "nats-server", description: "Needs nats-server on PATH." },
];

/** Simulated code: plain TypeScript, without styles, pictures or JSX. */
const simulated = belowRoot(
  /src\/(?!.*\/(ui|view|page|commands|testkit)\/|ml\/simd\/|elixir\/(index|load|load-tree|platform\/.*)\.)(beam|ml|foundation|mabeam|analysis|elixir|scenarios|course\/questions\/model|testing)\/.*(?<!\.test)\.ts$/,
);

const ASKS_FOR_DOM = /^\/\/ @vitest-environment /m;

function chooseProject(file: string): string {
  const source = readFileSync(join(root, file), "utf8");
  if (file.includes(".soak.test.")) return "soak";
  if (file.includes(".long.test.")) return hasTag(source, "gate") ? "long-gate" : "long";
  if (needsOwnWindow(source)) return "dom";
  return hasTag(source, "slow") ? "slow" : "unit";
}

/**
 * A test that only reads headless figures leaves nothing in the page's stores or document. It runs outside `dom`, where Node
 * loads the simulator, which is several times slower in a VM context.
 */
function needsOwnWindow(source: string): boolean {
  const onlyReadsFigures =
    source.includes("/figure-run.ts") && !/@testing-library|Store|vi\.(?!fn)/.test(source);
  return ASKS_FOR_DOM.test(source) && !onlyReadsFigures;
}

/** The page keeps state in its stores and its document, so each file gets a window and modules of its own. */
const ownWindow = {
  pool: "vmThreads",
  // The CommonJS build of recharts requires an ES module, which a VM context cannot do.
  alias: { recharts: "recharts/es6/index.js" },
  server: { deps: { inline: ["recharts"] } },
};

const sharedModules = {
  pool: "threads",
  // Loading the simulator takes longer than most files run. The set-up file resets what it installs on demand.
  isolate: false,
  // Node loads these itself, which takes a third less time where worlds are run.
  server: { deps: { external: [simulated] } },
  // A URL, because Node takes the drive of a Windows path for a protocol.
  execArgv: ["--import", pathToFileURL(join(root, "tools/test/import-by-path.mjs")).href],
};

function listProjects(): TestProjectConfiguration[] {
  const files = globSync("{src,tools}/**/*.test.{ts,tsx,mjs}", { cwd: root });
  const paths = files.map((file) => file.replaceAll("\\", "/"));
  return [...Map.groupBy(paths, chooseProject)].map(([name, include]) => ({
    extends: true,
    test: { name, include, ...(name === "dom" ? ownWindow : sharedModules) },
  }));
}

/**
 * Within a project, files with a DOM run first, because each change of environment replaces a worker with one that must load
 * and optimise the simulator again. The slowest files follow, since one that starts late would leave the other cores idle.
 */
class TestOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const ranked = (await super.sort(files)).map((file) => ({ file, rank: rankFile(file.moduleId) }));
    return ranked
      .sort((a, b) => a.file.project.name.localeCompare(b.file.project.name) || a.rank - b.rank)
      .map(({ file }) => file);
  }
}

function rankFile(path: string): number {
  const source = readFileSync(path, "utf8");
  if (ASKS_FOR_DOM.test(source)) return 0;
  return hasTag(source, "slowest") ? 1 : 2;
}

export default defineConfig((env) =>
  mergeConfig(viteConfig(env), {
    test: {
      projects: listProjects(),
      tags,
      sequence: { sequencer: TestOrder },
      // Plugins make some modules from other files, whose changes this cache would miss.
      fsModuleCache: false,
      // Generous timeouts, so that a slow machine does not fail a test.
      testTimeout: 120_000,
      hookTimeout: 120_000,
      globalSetup: "./tools/programs/install.mjs",
      setupFiles: ["./src/testing/testkit/setup.ts"],
      // The default leaves one core unused, which is half of a small machine.
      maxWorkers: "100%",
    },
  }),
);
