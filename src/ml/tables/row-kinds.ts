/** Tells notes, names, units and data apart among a file's first records, by comparing each with the columns below it. */

import type { ReaderVersion } from "../learning/index.ts";
import { categoryKey, nameKey } from "./cells.ts";
import { FIGURES_SHARE, filledCount, isFigure, isPresent } from "./header.ts";
import { isKnownUnit } from "./quantities.ts";

export type Cells = readonly string[];

const UNIT_LENGTH_MAX = 40;
const NOTE_LENGTH_MAX = 300;
const YEAR = /^(19|20)\d\d$/;
/** A unit such as `1/min` or `1000 EUR`, which would pass for a quantity. */
const SCALED_UNIT = /^(1\/|1[,.' ]?000 ?)(?!e\d)[\p{L}\p{Sc}]+$|^10\^\d/u;
const DASH = /^[-–—]+$/;
/** Brackets, a symbol such as `°` or `€`, a power, or a rate such as `km/h`. */
const UNIT_SHAPE =
  /^[([].*[)\]]$|^\D*[°℃℉%‰µμΩ²³\p{Sc}]\D*$|^(1|\p{L}+[23]?) ?(\/|per ) ?\p{L}+[23]?$|^in \S/u;
const UNIT_WORDS = new Set(
  `pcs pc piece unit item count number no nr n # qty each person people stk stück anzahl euro dollar eur usd gbp chf jpy cny inr cad
  aud percent pct ratio index score point degree deg degc degf celsius fahrenheit kelvin c f k v mv kv a ma j kj mj cal kcal pa hpa
  kpa mpa bar mbar psi mmhg ppm ppb rpm bpm mph kph kmh db lux mol mmol mw gw nm um ns us meter metre gram kilogram tonne ton liter
  litre gallon inch feet jahre tage stunden date time text name id code category class label target string einheit yyyy-mm-dd dd.mm.yyyy dd/mm/yyyy mm/dd/yyyy hh:mm hh:mm:ss`.split(
    /\s+/,
  ),
);
/** What people write in place of a figure. */
const REMARK =
  /^(missing|none|blank|empty|n\/a|unknown|unbekannt|pending|absent|sick|closed|error|err|failed|invalid|refused|skipped|offline|trace|tb[acd]|dn[fs]|lo[dq]|bdl|n[./]?[dr]\.?|k\.? ?a\.?|x+|\?+|\*+|(not|no) .*|[<>≤≥~].*)$/i;
/** A label with a colon, a comment, or a sentence. A survey's question and the `Unnamed: 0` of pandas are names. */
const NOTE = /^(?!Unnamed|.*\?$)(.*:( |$)|#\s|(\S+\s+){3}\S)/;

export function isUnit(cell: string): boolean {
  if (cell.length > UNIT_LENGTH_MAX) return false;
  const isListed = (word: string): boolean => UNIT_WORDS.has(word) || isKnownUnit(word);
  // Without a power or a final period, as in `m s-1` and `pcs.`.
  const words = cell
    .normalize("NFKC")
    .toLowerCase()
    .split(/[\s·*]+/)
    .map((word) => word.replace(/(?<=\p{L})(\^?-?\d|[.:])$/u, ""));
  const isWords = words.every((word) => isListed(word) || isListed(word.replace(/(?<=..)s$/, "")));
  return isWords || UNIT_SHAPE.test(cell) || SCALED_UNIT.test(cell);
}

interface ColumnKind {
  readonly at: number;
  readonly holdsFigures: boolean;
  readonly holdsYears: boolean;
  readonly holdsQuantities: boolean;
  /** Most of its cells differ, so a cell that no other repeats is no sign of a name. */
  readonly holdsLabels: boolean;
  readonly hasGaps: boolean;
}

/** Each method takes the index of a record. */
export class RowKinds {
  /** Those that have values. */
  readonly columns: readonly ColumnKind[];
  readonly reader: ReaderVersion;
  readonly #records: readonly Cells[];
  /** The number of cells that a row usually fills. */
  readonly #usual: number;

  /** No record before `from` is data. */
  constructor(records: readonly Cells[], reader: ReaderVersion, from = 0) {
    this.reader = reader;
    this.#records = records;
    const wide = records.slice(from).filter((cells) => filledCount(cells) >= 2);
    const withFigures = wide.filter((cells) => cells.some(isFigure));
    const rows = 2 * withFigures.length >= wide.length - 2 && withFigures.length > 0 ? withFigures : wide;
    // The later half is below any notes.
    const body = wide.slice(wide.indexOf(rows[rows.length >> 1] ?? []));
    this.#usual = body.map(filledCount).toSorted((a, b) => a - b)[body.length >> 1] ?? 2;
    const width = Math.max(0, ...body.map(({ length }) => length));
    this.columns = Array.from({ length: width }).flatMap((_, at) => {
      const cells = body.map((row) => row[at] ?? "").filter(isPresent);
      if (cells.length === 0) return [];
      return {
        at,
        holdsFigures: cells.filter(isFigure).length >= FIGURES_SHARE * cells.length,
        holdsYears: cells.some((cell) => YEAR.test(cell)),
        holdsQuantities: cells.some((cell) => /[\p{L}\p{Sc}]/u.test(cell)),
        holdsLabels: 2 * new Set(cells.map(categoryKey)).size > cells.length,
        hasGaps: cells.length < body.length,
      };
    });
  }

  get hasFigureColumns(): boolean {
    return this.columns.some(({ holdsFigures }) => holdsFigures);
  }

  cellsAt(index: number): Cells {
    return this.#records[index] ?? [];
  }

  isBlank(index: number): boolean {
    return filledCount(this.cellsAt(index)) === 0;
  }

  /** Whether it has a figure in a column of figures. Years may be names, unless the column holds years. */
  hasFigures(index: number): boolean {
    const cells = this.cellsAt(index);
    return this.columns.some(({ at, holdsFigures, holdsYears, holdsQuantities }) => {
      const cell = cells[at] ?? "";
      return (
        holdsFigures &&
        isFigure(cell) &&
        (holdsQuantities || !SCALED_UNIT.test(cell)) &&
        (holdsYears || !YEAR.test(cell) || !this.#mayNameYears(index))
      );
    });
  }

  /** A figure such as 2000 is a name only beside other names, or among years that count up. */
  #mayNameYears(index: number): boolean {
    if (this.reader < 3 || this.namesOverFigures(index).length > 0) return true;
    const years = [...new Set(this.cellsAt(index).filter((cell) => YEAR.test(cell)))].map(Number);
    return years.length > 1 && Math.max(...years) - Math.min(...years) === years.length - 1;
  }

  /** The cells that stand above figures and are none. */
  namesOverFigures(index: number): Cells {
    const cells = this.cellsAt(index);
    return this.columns
      .flatMap(({ at, holdsFigures }) => (holdsFigures ? (cells[at] ?? "") : []))
      .filter((cell) => isPresent(cell) && !isFigure(cell));
  }

  /** A row of the usual width that is data beyond doubt. */
  isWholeRow(index: number): boolean {
    const cells = this.cellsAt(index);
    if (filledCount(cells) < this.#usual || cells.some((cell) => cell.endsWith(":"))) return false;
    return this.hasFigureColumns
      ? this.hasFigures(index) && this.namesOverFigures(index).length === 0
      : this.#recurs(index, 3);
  }

  /** Whether its first cell is like those of the rows below it. */
  startsLikeRow(index: number): boolean {
    const { at = 0, holdsFigures = false } = this.columns[0] ?? {};
    const cell = this.cellsAt(index)[at] ?? "";
    return holdsFigures ? isFigure(cell) : this.#records.slice(index + 1).some((row) => row[at] === cell);
  }

  /** Whether nothing in it is a value of its column. An `NA` among figures is one. */
  mayBeHeader(index: number): boolean {
    if (this.isBlank(index) || this.hasFigures(index) || this.#recurs(index, 1)) return false;
    const cells = this.cellsAt(index);
    const lacksFigure = this.columns.some(
      ({ at, holdsFigures }) => holdsFigures && cells[at] && !isPresent(cells[at]),
    );
    return !lacksFigure || this.namesOverFigures(index).length > 0 || this.isUnits(index);
  }

  /** Whether it has a word that stands for a missing figure, as a row of data may. */
  hasRemarks(index: number): boolean {
    return this.namesOverFigures(index).some((cell) => REMARK.test(cell.replace(/^[([]|[)\]]$/g, "")));
  }

  /** Whether it cannot be a row of data, even below a header that needs no second row. Since version 3, any row can. */
  isSurelyHeader(index: number): boolean {
    if (this.reader >= 3) return false;
    const [cells, above] = [this.cellsAt(index), this.cellsAt(index - 1)];
    const ownTexts = this.columns.filter(
      ({ at, holdsFigures }) => !holdsFigures && isPresent(cells[at] ?? "") && cells[at] !== above[at],
    );
    const names = this.namesOverFigures(index);
    const fillsFigures = names.length === this.columns.filter(({ holdsFigures }) => holdsFigures).length;
    return (
      names.length >= 2 &&
      !this.hasRemarks(index) &&
      (ownTexts.length === 0 || (new Set(names).size > 1 && fillsFigures)) &&
      !ownTexts.some(({ holdsLabels }) => holdsLabels)
    );
  }

  isUnits(index: number): boolean {
    const above = this.cellsAt(index - 1);
    // A name that is merged over both rows appears in both.
    const own = this.cellsAt(index).map((cell, at) => (cell === above[at] ? "" : cell));
    const words = own.filter((cell) => cell !== "" && !DASH.test(cell));
    if (words.length === 0) return own.some((cell) => DASH.test(cell));
    const overFigures = this.columns.flatMap(({ at, holdsFigures }) => (holdsFigures && own[at]) || []);
    const units = words.filter(isUnit);
    const hasLabel = this.columns.some(
      ({ at, holdsFigures }) => !holdsFigures && isPresent(own[at] ?? "") && !isUnit(own[at] ?? ""),
    );
    const ofFigures = overFigures.filter((cell) => isPresent(cell) && isUnit(cell));
    // A row of data may have a letter or `no` in place of a figure.
    const isClear = ofFigures.filter((cell) => !/^([a-z]|no)$/i.test(cell)).length >= 2;
    return (
      ofFigures.length > 0 &&
      (isClear || !hasLabel) &&
      2 * units.length >= words.length &&
      !this.hasRemarks(index)
    );
  }

  /** A label, a sentence, a line with a figure, or the third of three lines that could each be the header. */
  isNote(index: number): boolean {
    const cells = this.cellsAt(index).filter((cell) => cell !== "");
    if (
      NOTE.test(cells[0]?.slice(0, NOTE_LENGTH_MAX) ?? "") ||
      cells.some((cell) => isFigure(cell) && !YEAR.test(cell))
    )
      return true;
    return [index, index - 1, index - 2].every(
      (at) =>
        this.lacking(this.cellsAt(at)) === 0 &&
        !this.hasFigures(at) &&
        !this.hasRemarks(at) &&
        !this.isUnits(at),
    );
  }

  /** The columns with values that these names leave unnamed, or name as an earlier one. */
  lacking(names: Cells): number {
    const keys = this.columns.map(({ at }) => nameKey(names[at] ?? "") || (names[at] ?? ""));
    return keys.length - new Set(keys.filter((key) => key !== "")).size;
  }

  /** Whether a cell appears in its column again. Files that were joined repeat whole records, which does not count. */
  #recurs(index: number, distance: number): boolean {
    const cells = this.cellsAt(index);
    const below = this.#records.slice(index + distance).filter((row) => row.join() !== cells.join());
    return cells.some(
      (cell, at) => isPresent(cell) && !YEAR.test(cell) && below.some((row) => row[at] === cell),
    );
  }
}
