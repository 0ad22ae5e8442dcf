/**
 * Reads one sheet of an `.xlsx` workbook as CSV text. It is loaded on first use.
 *
 * The library unpacks every sheet and fills the rectangle around the cells, whatever their size. So it gets a workbook that holds
 * only the chosen sheet, after that has been measured.
 */

/**
 * An `.xlsx` or `.xlsm` workbook is taken wherever a CSV file is; `.xls`, `.ods` and files with a password are
 * refused. By default, the first visible sheet with two rows and two columns is read, including its hidden rows and
 * columns.
 *
 * Dates are read to the second, and numbers by their values: a 7 that is shown as `07` is 7, so store codes as text. A
 * formula gives its stored result. One without a result, and an error such as `#N/A`, is a missing value.
 *
 * @format Table files
 */

import { strFromU8, strToU8, zipSync } from "fflate";
import { readSheet } from "read-excel-file/universal";
import { err, ok, type Result } from "../../engine/base/index.ts";
import { sizeProblem } from "../../platform/mabeam/tables/index.ts";
import { type ZipEntry, zipEntriesOf } from "./read-zip.ts";
import type { TableText } from "./table-file.ts";

/**
 * An unpacked sheet with the workbook's texts and styles, which is about five million cells.
 * @limit Tables
 */
const UNPACKED_BYTES_MAX = 200_000_000;
const WORKBOOK = "xl/workbook.xml";
const RELATIONS = "xl/_rels/workbook.xml.rels";
const SAVE_AS = "save the sheet as CSV and use that";

const SECOND_MS = 1_000;
const DAY_SECONDS = 86_400;

interface Sheet {
  readonly name: string;
  readonly path: string;
  readonly isHidden: boolean;
}

/** Its message is fit to show. Any other error means that the file is damaged. */
class Refusal extends Error {}

export async function readWorkbook(
  bytes: Uint8Array,
  wanted: string | undefined,
): Promise<Result<TableText>> {
  try {
    const workbook = new Workbook(new Map(Array.from(zipEntriesOf(bytes), (part) => [part.path, part])));
    const { sheet, cells } = wanted === undefined ? firstTable(workbook) : namedSheet(workbook, wanted);
    const rows = await readSheet(workbook.withOnly(sheet, cells.xml), sheet.name, { trim: false });
    const text = rows.map((row) => `${row.map((cell) => fieldOf(cell, workbook.is1904)).join()}\n`).join("");
    const notes =
      cells.uncomputed === 0
        ? []
        : [
            `Formulas without a stored result count as missing: ${cells.uncomputed}. Open the workbook in a spreadsheet program and save it to compute them.`,
          ];
    return ok({
      text,
      workbook: { sheet: sheet.name, sheets: workbook.sheets.map(({ name }) => name), notes },
    });
  } catch (error) {
    if (error instanceof Refusal) return err(error.message);
    const cause = (error as Error).message;
    return err(
      `the workbook is damaged (${cause.slice(0, 120).replace(/\s+/g, " ")}); save it again, or ${SAVE_AS}`,
    );
  }
}

class Workbook {
  readonly sheets: readonly Sheet[];
  readonly is1904: boolean;
  readonly #parts: ReadonlyMap<string, ZipEntry>;
  /** The parts that every sheet needs. */
  readonly #shared: readonly string[];
  #bytesLeft = UNPACKED_BYTES_MAX;

  constructor(given: ReadonlyMap<string, ZipEntry>) {
    // Some reporting tools leave out the folder.
    const parts = given.has("workbook.xml")
      ? new Map([...given].map(([path, part]) => [`xl/${path}`, part]))
      : given;
    if (!parts.has(WORKBOOK))
      throw new Refusal(`this is a zip file, but not an .xlsx workbook; unpack it, or ${SAVE_AS}`);
    this.#parts = parts;
    const relations = tagsOf(this.textOf(RELATIONS), "Relationship").map((tag) => ({
      id: tag.get("Id"),
      type: tag.get("Type")?.split("/").at(-1),
      path: `xl/${tag.get("Target")}`.replace(/^xl\/\//, ""),
    }));
    const xml = this.textOf(WORKBOOK);
    this.sheets = tagsOf(xml, "sheet").flatMap((tag) => {
      const { type, path = "" } = relations.find(({ id }) => id === tag.get("id")) ?? {};
      const isHidden = (tag.get("state") ?? "visible") !== "visible";
      return type === "worksheet" ? { name: tag.get("name") ?? "", path, isHidden } : [];
    });
    this.is1904 = /^(1|true)$/.test(tagsOf(xml, "workbookPr")[0]?.get("date1904") ?? "");
    const used = relations.filter(({ type }) => type === "sharedStrings" || type === "styles");
    const paths = [...used.map(({ path }) => path), "xl/sharedStrings.xml", "xl/styles.xml"];
    this.#shared = [...new Set([WORKBOOK, RELATIONS, ...paths])].filter((path) => parts.has(path));
  }

  textOf(path: string): string {
    return strFromU8(this.#read(path));
  }

  withOnly({ path }: Sheet, xml: string): ArrayBuffer {
    const shared = this.#shared.map((one) => [one, this.#read(one)]);
    return zipSync({ ...Object.fromEntries(shared), [path]: strToU8(xml) }, { level: 0 })
      .buffer as ArrayBuffer;
  }

  #read(path: string): Uint8Array {
    const part = this.#parts.get(path);
    if (part === undefined) throw new Error(`${path} is missing`);
    this.#bytesLeft -= part.size;
    if (this.#bytesLeft < 0)
      throw new Refusal(
        `the sheet unpacks to more than the limit of ${UNPACKED_BYTES_MAX / 1e6} MB; use a sample of the rows, or ${SAVE_AS}`,
      );
    return part.read();
  }
}

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

/** The attributes of each such element, all without the prefix of their namespace. */
function tagsOf(xml: string, name: string): readonly ReadonlyMap<string, string>[] {
  const tags = xml.matchAll(new RegExp(`<(?:\\w+:)?${name}\\s((?:"[^"<]*"|'[^'<]*'|[^<>"'])*)>`, "g"));
  const unescaped = (text: string): string =>
    text.replace(/&(#?)(\w+);/g, (all, isCode, word) =>
      isCode ? String.fromCodePoint(Number(`0${word}`)) : (ENTITIES[word] ?? all),
    );
  return Array.from(tags, ([, attributes = ""]) => {
    const pairs = attributes.matchAll(/(?<=^|[\s:])(\w+)\s*=\s*(["'])(.*?)\2/gs);
    return new Map(Array.from(pairs, ([, key = "", , value = ""]) => [key, unescaped(value)]));
  });
}

interface Cells {
  /** As the library needs it. */
  readonly xml: string;
  /** The last row and column that have a value. */
  readonly rows: number;
  readonly columns: number;
  /** Formulas without a result, which programs that write workbooks leave to Excel. */
  readonly uncomputed: number;
}

interface Chosen {
  readonly sheet: Sheet;
  readonly cells: Cells;
}

function firstTable(workbook: Workbook): Chosen {
  let fallback: Chosen | undefined;
  for (const sheet of workbook.sheets.toSorted((a, b) => Number(a.isHidden) - Number(b.isHidden))) {
    const cells = cellsOf(workbook, sheet);
    if (cells.rows > 1 && cells.columns > 1) return { sheet, cells };
    if (cells.rows > 0) fallback ??= { sheet, cells };
  }
  if (fallback === undefined) throw new Refusal("the workbook is empty");
  return fallback;
}

function namedSheet(workbook: Workbook, wanted: string): Chosen {
  const { sheets } = workbook;
  const keyOf = (name: string): string => name.trim().normalize().toLowerCase();
  const sheet =
    sheets.find(({ name }) => name === wanted) ??
    sheets.find(({ name }) => keyOf(name) === keyOf(wanted)) ??
    sheets[Number(wanted) - 1];
  const names = sheets.map(({ name }) => JSON.stringify(name)).join(", ");
  if (sheet === undefined)
    throw new Refusal(`there is no sheet ${JSON.stringify(wanted)}; the sheets are ${names}`);
  const cells = cellsOf(workbook, sheet);
  if (cells.rows === 0)
    throw new Refusal(`the sheet ${JSON.stringify(sheet.name)} is empty; the sheets are ${names}`);
  return { sheet, cells };
}

const ROW_OR_CELL = /<(?:\w+:)?(row|c)(\s[^<>]*?)?(\/?)>/g;
const ADDRESS = /\sr=["']([A-Z]*)(\d+)["']/;
const SHEET_ROWS_MAX = 1_048_576;
const UNCOMPUTED = /<\/(?:\w+:)?f>(?:<v ?\/>|<v><\/v>)?<\/(?:\w+:)?c>/g;
/** Cells that hold a date as ISO 8601. They pass as text, because the library would read them in the machine's time zone. */
const ISO_DATE_TYPE = /(<(?:\w+:)?c\s[^<>]*?\bt=["'])d(?=["'])/g;

/** Measures the sheet, and gives an address to each cell that leaves it out, as the format allows and the library does not. */
function cellsOf(workbook: Workbook, { name, path }: Sheet): Cells {
  const given = workbook.textOf(path);
  let [row, column, rows, columns, lacksAddresses] = [0, 0, 0, 0, false];
  const visit = (tag: string | undefined, attributes = ""): boolean => {
    const [, letters = "", digits] = ADDRESS.exec(attributes) ?? [];
    row = digits === undefined ? row + Number(tag === "row") : Number(digits);
    column = tag === "row" ? 0 : digits === undefined ? column + 1 : columnOf(letters);
    if (row > SHEET_ROWS_MAX) throw new Error(`it has a row ${row}`);
    return tag === "c" && digits === undefined;
  };
  for (const { 0: whole, 1: tag, 2: attributes, 3: isClosed, index } of given.matchAll(ROW_OR_CELL)) {
    if (visit(tag, attributes)) lacksAddresses = true;
    if (tag === "c" && !isClosed && !given.startsWith("</", index + whole.length))
      [rows, columns] = [Math.max(rows, row), Math.max(columns, column)];
  }
  const tooLarge = sizeProblem(rows - 1, columns);
  if (tooLarge !== undefined) throw new Refusal(`in the sheet ${JSON.stringify(name)}, ${tooLarge}`);
  row = 0;
  const addressed = lacksAddresses
    ? given.replace(ROW_OR_CELL, (whole, tag: string, attributes?: string) =>
        visit(tag, attributes) ? whole.replace(/(?=\s|\/?>)/, ` r="${lettersOf(column)}${row}"`) : whole,
      )
    : given;
  const uncomputed = [...given.matchAll(UNCOMPUTED)].filter(
    // The empty text is a result too.
    ({ index }) => !/\st="str"/.test(given.slice(given.lastIndexOf("<c ", index), index)),
  ).length;
  return { xml: addressed.replace(ISO_DATE_TYPE, "$1str"), rows, columns, uncomputed };
}

function columnOf(letters: string): number {
  let column = 0;
  for (let at = 0; at < letters.length; at++) column = 26 * column + letters.charCodeAt(at) - 64;
  return column;
}

function lettersOf(column: number): string {
  return column === 0
    ? ""
    : lettersOf(Math.floor((column - 1) / 26)) + String.fromCharCode(65 + ((column - 1) % 26));
}

function fieldOf(cell: unknown, is1904: boolean): string {
  if (cell instanceof Date) return dateText(cell, is1904);
  if (typeof cell === "boolean") return cell ? "TRUE" : "FALSE";
  if (typeof cell !== "string") return String(cell ?? "");
  return /[",;|\t\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
}

/** As ISO 8601, to the second. A time without a date, or a duration, is stored as a moment of the calendar's first days. */
function dateText(date: Date, is1904: boolean): string {
  if (Number.isNaN(date.getTime())) return "";
  const seconds = Math.round(date.getTime() / SECOND_MS);
  const [day = "", time = ""] = new Date(seconds * SECOND_MS).toISOString().split(/[T.]/);
  const elapsed = seconds - (is1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30)) / SECOND_MS;
  if (elapsed >= 0 && elapsed < 2 * DAY_SECONDS)
    return `${String(Math.floor(elapsed / 3_600)).padStart(2, "0")}${time.slice(2)}`;
  return time === "00:00:00" ? day : `${day} ${time}`;
}
