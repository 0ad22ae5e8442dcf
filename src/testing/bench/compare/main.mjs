// `npm run bench -- compare CHECKOUT [OPTIONS]`: this version against another one, in Chromium and as installed packages.
import { COMMAND_LINE_BENCHMARKS } from "./command-line.mjs";
import { PAGE_BENCHMARKS } from "./page.mjs";
import { runComparison } from "./run-comparison.mjs";
import { START_BENCHMARK } from "./start.mjs";
import { WATCH_BENCHMARKS } from "./watch.mjs";

const BENCHMARKS = [...WATCH_BENCHMARKS, ...PAGE_BENCHMARKS, START_BENCHMARK, ...COMMAND_LINE_BENCHMARKS];

await runComparison("compare", BENCHMARKS);
