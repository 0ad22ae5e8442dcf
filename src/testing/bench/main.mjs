// `npm run bench -- NAME`: the list of all benchmarks. Their results are in docs/benchmarks.md.
import { join } from "node:path";
import { root } from "../../../tools/project.mjs";
import { nodeScript, runTask } from "../../../tools/task-list.mjs";

/** @typedef {import("../../../tools/task-list.mjs").Task} Task */

/** @type {(file: string) => Task["command"]} */
const script = (file) => nodeScript(join(import.meta.dirname, file));

/** @type {readonly Task[]} */
export const BENCHMARKS = [
  {
    name: "kernel",
    takes: "[OPTIONS]",
    summary: "the kernel and OTP against the BEAM; the same as mabeam bench",
    command: nodeScript(join(root, "tools/cli.mjs"), "bench"),
  },
  { name: "elixir", summary: "compiled Elixir against the BEAM", command: script("elixir-bench.mjs") },
  {
    name: "tuning",
    takes: "[OPTIONS]",
    summary: "the agents' tuning, by what clients get",
    command: script("tuning/main.mjs"),
  },
  {
    name: "measure",
    takes: "[SECONDS]",
    summary: "the time and memory of mabeam measure",
    command: script("measure-bench.mjs"),
  },
  {
    name: "agents",
    summary: "a user's own agents against the landing run",
    command: script("agents/main.mjs"),
  },
  {
    name: "pictures",
    takes: "[PASSES]",
    summary: "each picture of 200 agents against the Overview",
    command: script("agents/pictures.mjs"),
  },
  {
    name: "boosting",
    takes: "[speed|scaling]",
    summary: "gradient boosting against scikit-learn",
    command: script("boosting/main.mjs"),
  },
  {
    name: "tables",
    takes: "FOLDER [NAME…]",
    summary: "the scores of train and predict on a folder of tables",
    command: script("table-bench.mjs"),
  },
  {
    name: "class",
    takes: "[PHONES]",
    summary: "a live class of simulated phones",
    command: script("class-bench.mjs"),
  },
  {
    name: "goals",
    takes: "[--only A,B]",
    summary: "the page's budgets; it rewrites their rows in docs/benchmarks.md",
    command: script("goals/main.mjs"),
  },
  {
    name: "compare",
    takes: "CHECKOUT [OPTIONS]",
    summary: "watching, seeks, memory, speed and start-up against another version",
    command: script("compare/main.mjs"),
  },
  {
    name: "waits",
    takes: "CHECKOUT [OPTIONS]",
    summary: "the longest waits, against another version or Elixir",
    command: script("waits/main.mjs"),
  },
  {
    name: "gallery-trial",
    takes: "FOLDER [OPTIONS]",
    summary: "each scenario's screenshots before and after its button, and its smallest text",
    command: script("gallery-trial.mjs"),
  },
];

if (import.meta.main)
  process.exitCode = await runTask(
    { usage: "usage: npm run bench -- NAME [ARGUMENTS]", noun: "benchmark", tasks: BENCHMARKS },
    process.argv.slice(2),
  );
