/** Reads the target in a new file, so that predictions can be scored. */

import { CELL, categoryKey, isNumber, readCell } from "./cells.ts";
import { readQuantity, unitOf } from "./quantities.ts";
import { type Decimal, numberOfCell } from "./values.ts";

/** Gives a clean cell's number, or the index of its class: −1 for a class that is not listed, and NaN without a value. */
export function targetReader(
  sample: readonly string[],
  decimal: Decimal,
  classes: readonly string[] | undefined,
): (cell: string) => number {
  if (classes === undefined) {
    const unit = unitOf(sample) ?? "";
    return (cell) => {
      const plain = readCell(cell);
      const { kind, value } = (plain.kind === CELL.text && readQuantity(cell, unit)) || plain;
      return numberOfCell(kind, value, decimal);
    };
  }
  const indices = new Map(classes.map((name, index) => [keyOf(name, "point"), index]));
  const spelled = new Map(classes.map((name, index) => [name, index]));
  return (cell) => {
    const index = spelled.get(cell) ?? indices.get(keyOf(cell, decimal));
    return index ?? (readCell(cell).kind <= CELL.none ? Number.NaN : -1);
  };
}

function keyOf(text: string, decimal: Decimal): string | number {
  const { kind, value } = readCell(text);
  return isNumber(kind) ? numberOfCell(kind, value, decimal) : categoryKey(text);
}
