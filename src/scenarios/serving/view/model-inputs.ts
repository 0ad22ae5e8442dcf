/** What the served model takes and gives, with some validation rows as examples. */

import type { LearningTask } from "#mabeam/platform/index.ts";
import { PIXEL_MAX, type RawValue } from "#ml/learning/index.ts";
import { classesOf } from "../model/labelled.ts";
import { requestColumns, validationValues } from "../model/served-rows.ts";

const EXAMPLES = 20;

export interface InputField {
  readonly name: string;
  readonly isNumber: boolean;
  /** Null where any text may be typed. */
  readonly choices: readonly string[] | null;
}

export interface ModelInputs {
  readonly modelName: string;
  /** Null for the digits. */
  readonly table: { readonly target: string; readonly fields: readonly InputField[] } | null;
  /** None for a regression. */
  readonly classes: readonly string[];
  /** Pixels, or a value for each field. */
  readonly examples: readonly { readonly values: readonly RawValue[]; readonly actual: string }[];
}

export function describeInputs(task: LearningTask): ModelInputs {
  const { name, heldOut, preprocessing } = task;
  const { target, rows, features, featureCount, labels, targets } = heldOut;
  const classes = classesOf(task);
  const fields = requestColumns(task)?.map((source): InputField => {
    // Only a date has no input of its own name.
    const column = preprocessing?.columns.find((one) => one.name === source && one.date === undefined);
    if (column?.kind !== "category") return { name: source, isNumber: column !== undefined, choices: null };
    const choices = column.categories.flatMap((one) => (one === null ? [] : String(one)));
    return {
      name: source,
      isNumber: column.patterns === undefined,
      choices: column.hasOther ? null : choices,
    };
  });
  const count = Math.min(EXAMPLES, rows);
  const examples = Array.from({ length: count }, (_, index) => {
    const row = Math.floor((index * rows) / count);
    const pixels = features.subarray(row * featureCount, (row + 1) * featureCount);
    const value = target?.kind === "regression" ? target.mean + (targets?.[row] ?? 0) * target.deviation : 0;
    return {
      values: validationValues(task, row) ?? Array.from(pixels, (pixel) => pixel * PIXEL_MAX),
      actual: classes[labels[row] ?? 0] ?? String(Number(value.toPrecision(6))),
    };
  });
  return {
    modelName: name,
    table: target && fields ? { target: target.name, fields } : null,
    classes,
    examples,
  };
}
