/** A model's inputs before encoding: one for most columns, and one for each part of a date. */

import type { DatePart } from "../learning/index.ts";
import { nameKey } from "./cells.ts";
import type { TypedColumn } from "./column-types.ts";
import { partName, partReader } from "./text-columns.ts";
import { numberReader } from "./values.ts";

export interface Input extends TypedColumn {
  readonly name: string;
  readonly part?: DatePart;
  readonly numberAt: (row: number) => number;
}

/** By name, so that the order of the file's columns does not change the run. */
export function inputsOf(columns: readonly TypedColumn[]): readonly Input[] {
  return columns
    .toSorted((a, b) => (nameKey(a.column.name) < nameKey(b.column.name) ? -1 : 1))
    .flatMap((typed): readonly Input[] => {
      const { column, decimal, dates } = typed;
      if (dates === undefined)
        return [{ ...typed, name: column.name, numberAt: numberReader(column, decimal) }];
      return dates.parts.map((part) => ({
        ...typed,
        name: `${column.name}: ${partName(part, dates.hasDays)}`,
        part,
        numberAt: partReader(dates, part),
      }));
    });
}
