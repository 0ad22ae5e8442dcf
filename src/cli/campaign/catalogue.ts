/**
 * `campaign --plant all`: checks that every seeded bug is found, and how fast. Each search starts from the first seed, without
 * the recorded ones.
 *
 * A canary runs first: a world that violates an invariant without a seeded bug. If it is missed, the other results mean nothing.
 */

import { readFileSync, statSync, writeFileSync } from "node:fs";
import { percentText } from "#beam/base/index.ts";
import { SEEDED_BUGS } from "#catalog/seeded-bugs.ts";
import type { Block, BlockReport } from "./block.ts";
import { pageText } from "./page.ts";
import type { Plan } from "./plan.ts";
import { employ } from "./thread-pool.ts";

/** A bug that the campaign must find. */
interface Wanted {
  readonly id: string;
  readonly checker: string;
  readonly block: Pick<Block, "scenario" | "parameters" | "defects">;
}

interface Row {
  readonly id: string;
  readonly checker: string;
  readonly scenario: string;
  readonly found: boolean;
  /** The seed that found it; null: none did. */
  readonly seed: number | null;
  readonly seeds: number;
  readonly seconds: number;
  readonly faults: number;
  readonly faultsShrunk: number;
}

const CANARY: Wanted = {
  id: "canary",
  checker: "no_orphan",
  block: { scenario: "supervision-basics", parameters: { bareWorkers: 3 }, defects: [] },
};

const SHARE_MIN = 0.95;

export async function proveCatalogue(plan: Plan): Promise<number> {
  const startedMs = performance.now();
  const wanted: readonly Wanted[] = [
    CANARY,
    ...SEEDED_BUGS.map(({ id, checker, scenario }) => ({ id, checker, block: { scenario, defects: [id] } })),
  ];
  const rows: Row[] = [];
  if (!plan.isJson) process.stdout.write(`${HEAD}\n`);
  await employ(plan, blocksOf(wanted, plan), (report) => {
    const row = rowOf(wanted[rows.length] as Wanted, report);
    rows.push(row);
    process.stdout.write(`${plan.isJson ? JSON.stringify(row) : textOf(row)}\n`);
    return true;
  });
  const [canary, ...defects] = rows;
  if (plan.page !== undefined) writePage(plan.page, rows);
  const found = defects.filter((row) => row.found).length;
  const share = found / SEEDED_BUGS.length;
  const seconds = Math.round((performance.now() - startedMs) / 100) / 10;
  const isProven = canary?.found === true && share >= SHARE_MIN;
  if (plan.isJson)
    process.stdout.write(`${JSON.stringify({ defects: SEEDED_BUGS.length, found, share, seconds })}\n`);
  else
    process.stdout.write(
      `\n${found} of ${SEEDED_BUGS.length} found (${percentText(share)}) in ${seconds} s\n`,
    );
  return isProven ? 0 : 1;
}

/** The generated page lists only seeds, so failures are not shrunk for it. */
function* blocksOf(wanted: readonly Wanted[], plan: Plan): Iterable<Block> {
  const { first, count, phases } = plan;
  const shrinkMax = plan.page === undefined ? 1 : 0;
  for (const { checker, block } of wanted) {
    if (performance.now() >= plan.endMs) return;
    yield { ...block, first, count, ...phases, until: checker, shrinkMax };
  }
}

function rowOf({ id, checker, block: { scenario } }: Wanted, { seeds, ms }: BlockReport): Row {
  const last = seeds.at(-1);
  const isFound = last?.outcome.violation?.checker === checker;
  return {
    id,
    checker,
    scenario,
    found: isFound,
    seed: isFound ? last.outcome.seed : null,
    seeds: seeds.length,
    seconds: Math.round(ms / 10) / 100,
    faults: isFound ? last.outcome.faults.length : 0,
    faultsShrunk: isFound ? (last.small?.faults ?? last.outcome.faults).length : 0,
  };
}

const WIDTHS = [36, 34, 20, 6, 9, 0] as const;
const HEAD = cells(["defect", "checker", "scenario", "seed", "seconds", "faults, after shrinking"]);

function textOf({ id, checker, scenario, seed, seconds, faults, faultsShrunk }: Row): string {
  const story = seed === null ? "NOT FOUND" : `${faults}, ${faultsShrunk}`;
  return cells([id, checker, scenario, seed === null ? "-" : String(seed), seconds.toFixed(2), story]);
}

function cells(texts: readonly string[]): string {
  return texts.map((text, i) => text.padEnd(WIDTHS[i] ?? 0)).join("");
}

function writePage(file: string, rows: readonly Row[]): void {
  // A device such as /dev/stdout has no text to keep, and reading it would block.
  const oldText = statSync(file, { throwIfNoEntry: false })?.isFile() ? readFileSync(file, "utf8") : "";
  const seedOf = (id: string): number | null => rows.find((row) => row.id === id)?.seed ?? null;
  writeFileSync(file, pageText(oldText, seedOf));
}
