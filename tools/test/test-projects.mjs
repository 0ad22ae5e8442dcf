// Vitest's projects: `dom`, `unit`, `long` and `soak`. Choose with `--project`, since projects ignore `--exclude`.
//
// MABEAM_SUITE divides the files between the stages. Of `unit`, "short" leaves out those in tools/test/slow-tests.txt, and any
// other value keeps only those. Of `long`, "gate" keeps those in tools/test/gate-tests.txt, and "full" the others.
// Without the variable, vitest finds them all.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { BaseSequencer } from "vitest/node";
import { belowRoot, root } from "../project.mjs";
import { listedTests, longTests, testFiles } from "./test-files.mjs";

/** Simulated code: plain TypeScript, without styles, pictures or JSX. */
const simulated = belowRoot(
  /src\/(?!.*\/(ui|view|page|commands|testkit)\/|ml\/simd\/|elixir\/(index|load|load-tree|platform\/.*)\.)(beam|ml|foundation|mabeam|analysis|elixir|scenarios|course\/questions\/model|testing)\/.*(?<!\.test)\.ts$/,
);

const ASKS_FOR_DOM = /^\/\/ @vitest-environment /m;

/** Files of over a minute, slowest first. One that starts late would leave the other cores idle at the end. */
const SLOWEST = [
  "seeded-bugs",
  "wrong-solutions",
  "package",
  "checkers-time-travel",
  "nats",
  "feature-pairs",
  "resumed-runs",
  "manual",
].map((name) => `/${name}.long.test.ts`);

/**
 * Within a project, files with a DOM run first, because each change of environment replaces a worker with one that must load
 * and optimise the simulator again. The slowest files follow: without earlier results, vitest would guess by file size.
 */
export class TestOrder extends BaseSequencer {
  /**
   * @override
   * @param {import("vitest/node").TestSpecification[]} files
   */
  async sort(files) {
    const ranked = (await super.sort(files)).map((file) => ({ file, rank: rankOf(file.moduleId) }));
    return ranked
      .sort((a, b) => a.file.project.name.localeCompare(b.file.project.name) || a.rank - b.rank)
      .map(({ file }) => file);
  }
}

/** @type {(path: string) => number} */
function rankOf(path) {
  if (ASKS_FOR_DOM.test(readFileSync(path, "utf8"))) return -1;
  const index = SLOWEST.findIndex((ending) => path.endsWith(ending));
  return index === -1 ? SLOWEST.length : index;
}

/**
 * @param {string} [suite] "short", "gate" or "full"
 * @returns {import("vitest/config").TestProjectConfiguration[]}
 */
export function testProjects(suite = process.env["MABEAM_SUITE"]) {
  const slow = new Set(listedTests("slow-tests.txt"));
  const all = testFiles();
  const files = all.filter((file) => !/\.(long|soak)\.test\./.test(file));
  const domFiles = files.filter((file) => needsOwnWindow(readFileSync(join(root, file), "utf8")));
  return [
    {
      extends: true,
      // The page keeps state in its stores and its document, so each file gets a window and modules of its own.
      test: {
        name: "dom",
        include: domFiles,
        pool: "vmThreads",
        // The CommonJS build of recharts requires an ES module, which a VM context cannot do.
        alias: { recharts: "recharts/es6/index.js" },
        server: { deps: { inline: ["recharts"] } },
      },
    },
    inNode(
      "unit",
      files.filter((file) => !domFiles.includes(file) && (!suite || slow.has(file) === (suite !== "short"))),
    ),
    inNode("long", longTests(suite, all)),
    inNode("soak", ["{src,tools}/**/*.soak.test.{ts,tsx,mjs}"]),
  ];
}

/**
 * A test that only reads headless figures leaves nothing in the page's stores or document. It runs in `unit`, where Node loads
 * the simulator, which is several times slower in a VM context.
 *
 * @type {(source: string) => boolean}
 */
function needsOwnWindow(source) {
  const onlyReadsFigures =
    source.includes("/figure-run.ts") && !/@testing-library|Store|vi\.(?!fn)/.test(source);
  return ASKS_FOR_DOM.test(source) && !onlyReadsFigures;
}

/** @type {(name: string, include: string[]) => import("vitest/config").TestProjectConfiguration} */
function inNode(name, include) {
  return {
    extends: true,
    test: {
      name,
      include,
      pool: "threads",
      // Loading the simulator takes longer than most files run. The set-up file resets what it installs on demand.
      isolate: false,
      // Node loads these itself, which takes a third less time where worlds are run.
      server: { deps: { external: [simulated] } },
      // A URL, because Node takes the drive of a Windows path for a protocol.
      execArgv: ["--import", new URL("./import-by-path.mjs", import.meta.url).href],
    },
  };
}
