// `node tools/lab-report/main.mjs LAB [SEEDS] [TITLE] [STAGE,…]`: for each solution of a built-in lab whose title contains TITLE, how many
// seeds fail each stage and why, and the CPU time of a run.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "vite";
import { root, tsconfig } from "../project.mjs";

const outDir = join(root, "node_modules/.cache/lab-report", root.replace(/\W+/g, "-"));
await build({
  root,
  configFile: false,
  tsconfig,
  logLevel: "error",
  ssr: { noExternal: true, target: "node" },
  build: {
    ssr: "tools/lab-report/statistics.ts",
    outDir,
    emptyOutDir: true,
    copyPublicDir: false,
    rolldownOptions: { checks: { bundlerTimings: false } },
  },
});
process.chdir(root);
const { report } = await import(pathToFileURL(join(outDir, "statistics.js")).href);
await report(...process.argv.slice(2));
