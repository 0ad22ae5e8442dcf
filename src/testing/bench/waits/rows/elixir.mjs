// The start of the installed `mabeam elixir`, against that of the real program.
import { delimiter } from "node:path";
import { referenceElixirFolder } from "../../../../../tools/programs/elixir.mjs";
import { measurePairs } from "../../../commands/measuring/pairs.ts";
import { medianOf } from "../../../commands/measuring/statistics.ts";
import { timeCommand } from "../processor-time.mjs";

const PAIRS = 9;
const EXPRESSION = "IO.puts(6 * 7)";

/** @type {import("../../compare/report.mjs").Benchmark} */
export const BENCHMARK = {
  id: "elixir",
  title: `processor time of one expression, × real Elixir's, as the median of ${PAIRS} alternating pairs`,
  needs: "package",
  isOwnOnly: true,
  figures: [{ key: "script", title: "`elixir -e`", max: 1.5 }],
  measure: async ({ binary }) => ({ script: await measureRatio(binary, ["elixir", "-e", EXPRESSION]) }),
};

/** @type {(binary: string, command: readonly string[]) => Promise<number>} */
async function measureRatio(binary, command) {
  const PATH = `${referenceElixirFolder()}${delimiter}${process.env["PATH"]}`;
  const timeMs = (/** @type {readonly string[]} */ words) => {
    const { ms, stdout } = timeCommand(words, { env: { ...process.env, PATH, LC_ALL: "C.UTF-8" } });
    if (!stdout.includes("42")) throw new Error(`${words.join(" ")} printed ${JSON.stringify(stdout)}`);
    return ms;
  };
  const pairs = await measurePairs(
    PAIRS,
    () => timeMs(command),
    () => timeMs([process.execPath, binary, ...command]),
  );
  return medianOf(pairs.map(([realMs, ownMs]) => ownMs / realMs));
}
