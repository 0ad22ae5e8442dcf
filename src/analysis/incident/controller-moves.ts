/** The controller's part in an incident: its moves within a pre-approved range, told as one step. */

import { SECOND_US } from "#beam/base/index.ts";
import type { MoveRecord } from "#mabeam/tuning/model/index.ts";
import { variableWords } from "../narration/variable-wording.ts";
import type { Run } from "../run/run.ts";
import type { Change, ResponseOf } from "./incident.ts";

export type Control = ResponseOf<"control"> & { readonly atUs: number };

/** Moves with a longer pause between them are told apart. */
export const MOVE_PAUSE_US = SECOND_US;

export function changeOfMove({ world }: Run, { variable, from, value }: MoveRecord): Change {
  return { words: variableWords(world.scenario, variable), from: String(from), to: String(value) };
}

/** From the value before the first move to that after the last, of the variable that moved first. Undefined without moves. */
export function joinMoves(run: Run, moves: readonly MoveRecord[]): Control | undefined {
  const [first] = moves;
  const last = moves.findLast(({ variable }) => variable === first?.variable);
  if (first === undefined || last === undefined) return undefined;
  return {
    kind: "control",
    atUs: first.atUs,
    lastUs: last.atUs,
    changes: [changeOfMove(run, { ...last, from: first.from })],
    reason: first.cause,
    hasFailed: last.cause === "hand_over" || last.value === first.from,
  };
}

/** The series of moves that have changed a value, oldest first. */
export function listControls(run: Run, moves: readonly MoveRecord[]): readonly Control[] {
  const series: MoveRecord[][] = [];
  for (const move of moves) {
    const open = series.at(-1);
    if (open && move.atUs - (open.at(-1)?.atUs ?? 0) < MOVE_PAUSE_US) open.push(move);
    else series.push([move]);
  }
  return series.flatMap((one) => joinMoves(run, one) ?? []).filter(({ hasFailed }) => !hasFailed);
}
