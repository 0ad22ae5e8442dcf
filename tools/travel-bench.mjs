// `npm run bench:travel -- CHECKOUT`: seek time and checkpoint memory in a ten-minute platform run, against another checkout.
//
// Both use the process's CPU time as their clock. On a busy machine, wall time would also space the checkpoints unevenly.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { root } from "./project.mjs";

const CLI = "tools/cli.mjs";
const COMMAND = "travel platform --until 600s --moves 80 --json";
const CPU_CLOCK =
  "performance.now = () => { const t = process.cpuUsage(); return (t.user + t.system) / 1000; };";

const [given] = process.argv.slice(2);
const other = resolve(process.env["INIT_CWD"] ?? "", given ?? "");
if (given === undefined || !existsSync(join(other, CLI))) {
  console.error("usage: npm run bench:travel -- CHECKOUT\nCHECKOUT is the folder of another version.");
  process.exit(2);
}

/** @param {string} checkout */
function measure(checkout) {
  const args = ["--import", `data:text/javascript,${CPU_CLOCK}`, join(checkout, CLI), ...COMMAND.split(" ")];
  const output = execFileSync(process.execPath, args, { encoding: "utf8" });
  console.log(`${checkout}: ${output.trim()}`);
  return JSON.parse(output);
}

const [theirs, ours] = [measure(other), measure(root)];
console.log(`seek p95: ${(ours.seekMs.p95 / theirs.seekMs.p95).toFixed(2)} times the other's`);
console.log(`checkpoint memory: ${(ours.checkpointMb / theirs.checkpointMb).toFixed(2)} times the other's`);
