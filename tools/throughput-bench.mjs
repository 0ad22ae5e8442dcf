// `npm run bench:throughput -- CHECKOUT [PAIRS]`: how many times as fast this checkout runs the platform as another one.
//
// The two take turns, so that a change in the machine's load hits both. Each time is that of the whole command.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { root } from "./project.mjs";

const CLI = "tools/cli.mjs";
const COMMANDS = ["run platform --until 300s", "run platform --until 20s --set nodes=20,agentsPerNode=10"];

const [given, count = "3"] = process.argv.slice(2);
const other = resolve(process.env["INIT_CWD"] ?? "", given ?? "");
if (given === undefined || !existsSync(join(other, CLI)) || !/^[1-9]\d*$/.test(count)) {
  console.error("usage: npm run bench:throughput -- CHECKOUT [PAIRS]");
  console.error(
    "CHECKOUT is the folder of another version. PAIRS is the number of runs of each, 3 by default.",
  );
  process.exit(2);
}

/**
 * @param {string} checkout
 * @param {string} command
 */
function timed(checkout, command) {
  const startMs = performance.now();
  const output = execFileSync(process.execPath, [join(checkout, CLI), ...command.split(" ")], {
    encoding: "utf8",
  });
  const seconds = (performance.now() - startMs) / 1_000;
  const [events, hash] = [/\d+ events/, /hash \w+/].map((pattern) => pattern.exec(output)?.[0]);
  return { seconds, text: `${seconds.toFixed(1)} s (${events}, ${hash})` };
}

// A checkout's first command installs and bundles it.
for (const checkout of [other, root]) timed(checkout, "--help");

for (const command of COMMANDS) {
  console.log(`mabeam ${command}`);
  const ratios = Array.from({ length: Number(count) }, () => {
    const [theirs, ours] = [timed(other, command), timed(root, command)];
    console.log(`  other ${theirs.text}, this ${ours.text}`);
    return theirs.seconds / ours.seconds;
  }).sort((a, b) => a - b);
  const [lowest, median, highest] = [0, (ratios.length - 1) >> 1, -1].map((at) => ratios.at(at)?.toFixed(2));
  console.log(`  ${median} times as fast (median; ${lowest} to ${highest})`);
}
