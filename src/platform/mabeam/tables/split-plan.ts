/** Splits a frame as the user chose, and finds the other splits that its rows call for. */

import { err, ok, type Result } from "../../../engine/base/index.ts";
import type { Fold, Frame, FrameTask, OtherSplit } from "../learning/index.ts";
import { nameKey, quoted } from "./cells.ts";
import type { TypedColumn } from "./column-types.ts";
import { foldsOf, forwardFoldsOf, laterFoldOf, splitByTime, splitFrame } from "./frame-split.ts";
import { copiedAmong, type Repeats } from "./repeats.ts";
import type { Selection } from "./selection.ts";
import { findRepeatedIdentifiers, findTimeOrder, groupsOf, timesOf } from "./split-columns.ts";

type SplitPlan = Pick<
  FrameTask,
  "train" | "validation" | "test" | "copied" | "splitBy" | "groupOf" | "otherSplits" | "folds" | "notes"
>;

/** Each costs a fit. */
const IDENTIFIERS_CHECKED = 2;
/** Up to here every group is scored once, because a fifth of them is too few to tell. */
const ALL_FOLDS_ROWS_MAX = 3_000;
/** With fewer groups most strata would hold only one, and keep it for training. */
const STRATIFIED_GROUPS_MIN = 20;

export function planSplit(selection: Selection, frame: Frame, repeats: Repeats): Result<SplitPlan> {
  const { split, seed } = selection;
  if (split.kind === "time") return planByTime(selection, split.column);
  if (split.kind === "group") return planByGroup(selection, frame, split.column);
  const parts = splitFrame(frame, repeats.firstOf, seed);
  if (parts.validation.length < 2)
    return err(`too few distinct rows of each class of ${quoted(frame.target.name)} to validate and test on`);
  return ok({
    ...parts,
    copied: copiedAmong(parts.train, repeats),
    splitBy: "random",
    otherSplits: split.kind === "auto" ? otherSplitsOf(selection, frame) : [],
    folds: (rows) => foldsOf(frame, rows, repeats.firstOf, seed),
    notes: [],
  });
}

function planByTime({ rows }: Selection, typed: TypedColumn): Result<SplitPlan> {
  const { name } = typed.column;
  const times = timesOf(typed, rows);
  if (times === undefined)
    return err(`a split by time needs dates or numbers, but column ${quoted(name)} has other text`);
  const { values, textAt } = times;
  const parts = splitByTime(values);
  if (parts === undefined || parts.validation.length < 2)
    return err(`column ${quoted(name)} has too few different times for training, validation and test rows`);
  const startOf = (part: Uint32Array): string =>
    textAt(part.reduce((first, row) => ((values[row] as number) < (values[first] as number) ? row : first)));
  const missing = values.filter(Number.isNaN).length;
  return ok({
    ...parts,
    splitBy: `time:${name}`,
    otherSplits: [],
    folds: (some) => forwardFoldsOf(values, some),
    notes: [
      `The rows are split by ${name}: the validation rows begin at ${startOf(parts.validation)}, and the test rows at ${startOf(parts.test)}.`,
      ...(missing > 0 ? [`Rows without a time in ${name} are training rows: ${missing}.`] : []),
    ],
  });
}

function planByGroup({ rows, seed }: Selection, frame: Frame, typed: TypedColumn): Result<SplitPlan> {
  const { name } = typed.column;
  const { firstOf, count, repeated } = groupsOf(typed, rows);
  const parts = splitFrame(frame, firstOf, seed, count >= STRATIFIED_GROUPS_MIN);
  if (count < 3 || parts.validation.length < 2)
    return err(`column ${quoted(name)} has too few groups for training, validation and test rows: ${count}`);
  const tested = new Set(parts.test.map((row) => firstOf[row] as number)).size;
  const note =
    repeated === 0
      ? `No two rows have the same ${name}, so the split by it is a random one.`
      : `The rows are split by ${name}: each of its ${count} groups is in one split, and the test rows hold ${tested}.`;
  return ok({
    ...parts,
    splitBy: `group:${name}`,
    groupOf: firstOf,
    otherSplits: [],
    folds: (some) => foldsOf(frame, some, firstOf, seed),
    notes: [note],
  });
}

function otherSplitsOf({ typed: all, rows, seed }: Selection, frame: Frame): readonly OtherSplit[] {
  const columns = all.filter(({ isTarget }) => !isTarget);
  const everyRow = rows.map((_, at) => at);
  const splits: OtherSplit[] = [];
  const named = (kind: OtherSplit["kind"], { column: { name } }: TypedColumn) => ({
    kind,
    column: name,
    option: `--split ${kind}:${/^[\w.-]+$/.test(name) ? name : nameKey(name)}`,
  });
  const order = findTimeOrder(columns, rows);
  if (order !== undefined)
    splits.push({
      ...named("time", order.typed),
      finding: `The rows are in the order of ${order.typed.column.name}`,
      folds: () => laterFoldOf(order.times.values),
    });
  const others = columns.filter((typed) => typed !== order?.typed);
  for (const { typed, groups } of findRepeatedIdentifiers(others, rows, frame).slice(0, IDENTIFIERS_CHECKED))
    splits.push({
      ...named("group", typed),
      finding: `${typed.column.name} repeats, with ${groups.count} values in ${rows.length} rows`,
      groupOf: groups.firstOf,
      folds: (): readonly Fold[] =>
        foldsOf(frame, everyRow, groups.firstOf, seed).slice(
          0,
          rows.length > ALL_FOLDS_ROWS_MAX ? 1 : undefined,
        ),
    });
  return splits;
}

/** For the preview, and for models that are not scored on the other splits. */
export function otherSplitNote({ finding, kind, option }: OtherSplit): string {
  const advice = kind === "time" ? "holds out the latest rows" : "keeps the rows of each together";
  return `${finding}, so a random split may score too high. A split by ${kind} (${option}) ${advice}.`;
}
