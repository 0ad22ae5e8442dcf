// Reads the options of `npm run bench -- compare` and `npm run bench -- waits`.
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";

/** @typedef {import("./report.mjs").Benchmark} Benchmark */
/** @typedef {{ folder: string, isCheckout: boolean }} Other a checkout, or else a built page */

/** @type {(name: string, benchmarks: readonly Benchmark[]) => string} */
export function usageOf(name, benchmarks) {
  const lines = benchmarks.map(({ id, figures, isOptional }) => {
    const parts = new Set(figures.flatMap(({ part }) => part ?? []));
    return `                    ${id}${parts.size === 0 ? "" : `: ${[...parts].join(", ")}`}${isOptional ? " (only when named)" : ""}`;
  });
  return `usage: npm run bench -- ${name} CHECKOUT [PAIRS] [OPTIONS]
  CHECKOUT        the folder of another version; for the page's benchmarks, its dist/ will do
  --pairs N       3 by default
  --only A,B      some of these benchmarks, their parts, or both as BENCHMARK:PART
${lines.join("\n")}
  --length SHARE  shortens the runs, to try the benchmarks out: 0.05 makes ten minutes 30 s
  --prepare       builds and installs both versions, and measures nothing`;
}

/**
 * @param {readonly string[]} args
 * @param {readonly Benchmark[]} all
 * @param {string} callerFolder
 */
export function readOptions(args, all, callerFolder) {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      pairs: { type: "string" },
      only: { type: "string" },
      length: { type: "string" },
      prepare: { type: "boolean" },
    },
  });
  const [given, count = "3", ...stray] = positionals;
  if (given === undefined) throw new Error("name the version to compare with");
  if (stray.length > 0) throw new Error(`unexpected "${stray[0]}"`);
  const { pairs = count, length = "1", only, prepare = false } = values;
  if (!/^[1-9]\d{0,3}$/.test(pairs)) throw new Error(`PAIRS must be a whole number from 1; got "${pairs}"`);
  if (!(Number(length) >= 0.01 && Number(length) <= 1))
    throw new Error(`--length must be from 0.01 to 1; got "${length}"`);
  const benchmarks = only === undefined ? all.filter(({ isOptional }) => !isOptional) : choose(all, only);
  const other = otherOf(resolve(callerFolder, given));
  const unfit = benchmarks.find(({ needs }) => needs === "package" && !other.isCheckout);
  if (unfit !== undefined)
    throw new Error(`${unfit.id} needs a checkout, and ${other.folder} is a built page`);
  return { other, benchmarks, pairs: Number(pairs), length: Number(length), isPreparing: prepare };
}

/** @type {(folder: string) => Other} */
function otherOf(folder) {
  const has = (/** @type {string} */ name) => existsSync(join(folder, name));
  if (has("tools/cli.mjs")) return { folder, isCheckout: true };
  if (has("index.html") && has("assets")) return { folder, isCheckout: false };
  throw new Error(`${folder} is neither a checkout nor a built page`);
}

/**
 * The benchmarks that `--only` names, each with only the figures that it names.
 *
 * @param {readonly Benchmark[]} all
 * @param {string} only
 * @returns {Benchmark[]}
 */
export function choose(all, only) {
  const words = only.split(",").map((word) => word.trim());
  /** @type {(id: string, figure: import("./report.mjs").Figure) => string[]} */
  const namesOf = (id, { part }) => (part === undefined ? [id] : [id, part, `${id}:${part}`]);
  const known = all.flatMap(({ id, figures }) => figures.flatMap((figure) => namesOf(id, figure)));
  const unknown = words.find((word) => !known.includes(word));
  if (unknown !== undefined) throw new Error(`there is no benchmark or part "${unknown}"`);
  return all.flatMap((benchmark) => {
    const figures = benchmark.figures.filter((one) =>
      namesOf(benchmark.id, one).some((name) => words.includes(name)),
    );
    return figures.length === 0 ? [] : [{ ...benchmark, figures }];
  });
}
