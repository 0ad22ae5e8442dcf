/**
 * `travel --every-kind`: makes random timeline moves of every kind, seed after seed, and checks that each moment always has the
 * same hash.
 */

import { WANDER_KINDS, type WanderKind, type WanderReport, wander } from "../../analysis/timeline/wander.ts";
import { sum } from "../../engine/numeric/index.ts";
import type { DiskCache } from "../../host/checkpoint-cache/disk-cache.ts";

/** Opens the run of a seed with inputs. */
export type OpenSeed = (seed: number) => Parameters<typeof wander>[0]["open"];

export interface EverywherePlan {
  readonly scenario: string;
  readonly open: OpenSeed;
  readonly firstSeed: number;
  readonly moves: number;
  readonly untilUs: number;
  readonly budgetBytes: number;
  readonly openCache: () => DiskCache | undefined;
}

/** Moves per seed, limited so that branches and memory stay small. */
const MOVES_PER_SEED = 200;
const CHECKPOINT_EVERY_EVENTS = 1_000;
const TOLD_MAX = 5;

export interface EverywhereResult {
  readonly scenario: string;
  readonly seeds: number;
  readonly moves: number;
  readonly made: Readonly<Record<WanderKind, number>>;
  readonly compared: number;
  readonly fresh: number;
  readonly branches: number;
  readonly wallS: number;
  readonly differing: readonly string[];
}

export function travelEverywhere(plan: EverywherePlan): EverywhereResult {
  const startMs = performance.now();
  const reports: WanderReport[] = [];
  const differing: string[] = [];
  let moves = 0;
  // Impossible moves are not counted, so reaching the total may take a few extra seeds.
  for (let seed = plan.firstSeed; moves < plan.moves; seed++) {
    const cache = plan.openCache();
    const report = wander({
      open: plan.open(seed),
      seed,
      moves: MOVES_PER_SEED,
      untilUs: plan.untilUs,
      interval: CHECKPOINT_EVERY_EVENTS,
      budgetBytes: plan.budgetBytes,
      cache,
    });
    cache?.close();
    reports.push(report);
    moves += sum(WANDER_KINDS.map((kind) => report.made[kind]));
    differing.push(...report.differing.map((text) => `seed ${seed}: ${text}`));
  }
  const total = (read: (report: WanderReport) => number): number => sum(reports.map(read));
  return {
    scenario: plan.scenario,
    seeds: reports.length,
    moves,
    made: Object.fromEntries(
      WANDER_KINDS.map((kind) => [kind, total(({ made }) => made[kind])]),
    ) as unknown as WanderReport["made"],
    compared: total(({ compared }) => compared),
    fresh: total(({ fresh }) => fresh),
    branches: total(({ branches }) => branches),
    wallS: Math.round((performance.now() - startMs) / 100) / 10,
    differing,
  };
}

export function everywhereText(result: EverywhereResult): string {
  const { scenario, seeds, moves, made, compared, fresh, branches, wallS, differing } = result;
  const kinds = WANDER_KINDS.map((kind) => `${made[kind]} ${kind}`).join(", ");
  return [
    `${scenario}: ${moves} moves in ${seeds} runs, ${branches} branches, ${wallS} s`,
    `moves        ${kinds}`,
    `compared     ${compared} revisited points, ${fresh} points replayed from the start`,
    differing.length === 0
      ? "every revisited point has the same hash"
      : `DIFFERENT ${differing.length} times`,
    ...differing.slice(0, TOLD_MAX),
    "",
  ].join("\n");
}
