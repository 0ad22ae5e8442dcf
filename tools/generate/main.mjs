// `npm run generate -- NAME`: runs one generator of committed files. Without a name, it runs them all.
import { join } from "node:path";
import { installed } from "../project.mjs";
import { nodeScript, runTask } from "../task-list.mjs";

/** @typedef {import("../task-list.mjs").Task & { needsBrowser?: true, argsForAll?: readonly string[] }} Generator */

/** @type {(file: string) => Generator["command"]} */
const script = (file) => nodeScript(join(import.meta.dirname, file));
/** @type {(tests: string) => Generator["command"]} */
const updateSnapshots = (tests) => installed("vitest", ["run", tests, "--update"]);

/**
 * Each comes after those whose output it reads.
 *
 * @type {readonly Generator[]}
 */
export const GENERATORS = [
  { name: "catalog", summary: "the lists in src/catalog/generated/", command: script("catalog.mjs") },
  { name: "golden", summary: "the golden traces", command: updateSnapshots("golden") },
  {
    name: "roadmap",
    summary: "the recorded results that the Roadmap page opens with",
    command: updateSnapshots("src/scenarios/roadmap/page/recorded"),
  },
  {
    name: "day",
    summary: "the recorded band of the day on the Tuning page; it takes several minutes",
    command: script("day.mjs"),
  },
  {
    name: "chapter",
    takes: "ID|--all [--facts]",
    summary: "a built-in chapter's figures for printing, after checking it against its runs",
    command: script("check-chapter.mjs"),
    argsForAll: ["--all"],
  },
  {
    name: "reference",
    summary: "docs/reference/, from help texts, definitions and doc comments",
    command: updateSnapshots("tools/manual/reference"),
  },
  {
    name: "diagrams",
    summary: "the two diagrams of the architecture",
    command: updateSnapshots("src/architecture.test.ts"),
  },
  {
    name: "thumbnails",
    takes: "[--url URL] [ID…]",
    summary: "the scenarios' pictures in the gallery",
    command: script("thumbnails.mjs"),
    needsBrowser: true,
  },
  {
    name: "pictures",
    takes: "[NAME…]",
    summary: "the manual's pictures",
    command: script("../manual/pictures.mjs"),
    needsBrowser: true,
  },
  { name: "animation", summary: "the README's demo", command: script("animation.mjs"), needsBrowser: true },
];

const LIST = {
  usage: `usage: npm run generate -- NAME [ARGUMENTS]
       npm run generate [-- --no-browser]   runs all, or all that take no screenshots`,
  noun: "generator",
  tasks: GENERATORS,
};

/** @type {(generators: readonly Generator[]) => Promise<number>} */
async function runAll(generators) {
  for (const { name, argsForAll = [] } of generators) {
    process.stdout.write(`\n> generate ${name}\n`);
    const code = await runTask(LIST, [name, ...argsForAll]);
    if (code === 0) continue;
    process.stderr.write(`The generator ${name} failed, so those after it have not run.\n`);
    return code;
  }
  return 0;
}

if (import.meta.main) {
  const args = process.argv.slice(2);
  process.exitCode = args.every((arg) => arg === "--no-browser")
    ? await runAll(GENERATORS.filter(({ needsBrowser }) => args.length === 0 || !needsBrowser))
    : await runTask(LIST, args);
}
