// `npm run bench -- waits CHECKOUT [OPTIONS]`: the longest waits, each as a ratio to an earlier release or to real Elixir.
// Each file in rows/ exports one `BENCHMARK`. The options and the exit code are those of `npm run bench -- compare`.
import { readdirSync } from "node:fs";
import { runComparison } from "../compare/run-comparison.mjs";

const folder = new URL("rows/", import.meta.url);
const rows = await Promise.all(readdirSync(folder).map((name) => import(new URL(name, folder).href)));
await runComparison(
  "waits",
  rows.map(({ BENCHMARK }) => BENCHMARK),
);
