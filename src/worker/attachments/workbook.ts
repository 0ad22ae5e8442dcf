/**
 * Reads one sheet of an `.xlsx` workbook as CSV text. It is loaded on first use.
 *
 * The library unpacks every sheet and fills the rectangle around the cells, whatever their size. So it gets a workbook that holds
 * only the chosen sheet, after that has been measured.
 */

/**
 * An `.xlsx` or `.xlsm` workbook is taken wherever a CSV file is; `.xls`, `.ods` and files with a password are
 * refused. By default, the first visible sheet that has the target or the model's columns is read, including its hidden
 * rows and columns. A sheet of under ten rows, or a legend without the target, is passed over if a table follows it.
 *
 * A format says what kind of value a column has, and never discards a part of it. A column with mixed formats is read
 * in the format of most of its cells, with a note.
 *
 * | in the sheet | read as |
 * |---|---|
 * | a percentage | `8%`, which is the number 8, as in the sheet's CSV. A quoted `"%"` in the format does not multiply. |
 * | a date, a time or a duration | The whole stored value, to the millisecond. A date keeps a hidden time of day, a time keeps a hidden date, and 27:30 stays 27:30 in the format `h:mm`. The formats `ss.00` and `[ss]` give a number of seconds. |
 * | any other number | Its value with all its digits. A 7 that is shown as `07` is 7, so store codes as text. |
 * | merged cells | The value in each of them. A merged title or footnote stays one cell. |
 * | a formula | Its stored result. One without a result, and an error such as `#N/A`, is a missing value. |
 *
 * @format Table files #1
 */

import { strToU8, zipSync } from "fflate";
import { readSheet } from "read-excel-file/universal";
import { decodeFile, err, listedUpTo, ok, type Result } from "#beam/base/index.ts";
import { READER_VERSION } from "#ml/learning/index.ts";
import { sheetFitOf, sizeProblem, withChosenLines } from "#ml/tables/index.ts";
import { applyFormats, type FormatFindings } from "./column-formats.ts";
import { builtInKind, type FormatKind, formatKind } from "./number-formats.ts";
import { type ZipEntry, zipEntriesOf } from "./read-zip.ts";
import { csvOf, fillMerged, type Grid, type MergedRange } from "./sheet-text.ts";
import { applyShownFormats } from "./shown-formats.ts";
import type { SheetRequest, TableText } from "./table-file.ts";

/**
 * An unpacked sheet with the workbook's texts and styles, which is about five million cells.
 * @limit Tables
 */
const UNPACKED_BYTES_MAX = 200_000_000;
/** So many rows show where the header ends. */
const SAMPLE_ROWS = 200;
const WORKBOOK = "xl/workbook.xml";
const RELATIONS = "xl/_rels/workbook.xml.rels";
const SAVE_AS = "save the sheet as CSV and use that";

interface Sheet {
  readonly name: string;
  readonly path: string;
  readonly isHidden: boolean;
}

/** Its message is fit to show. Any other error means that the file is damaged. */
class Refusal extends Error {}

export async function readWorkbook(bytes: Uint8Array, request: SheetRequest): Promise<Result<TableText>> {
  try {
    const workbook = await openWorkbook(bytes);
    return ok(
      request.sheet === undefined
        ? await bestSheet(workbook, request)
        : await textOf(workbook, await namedSheet(workbook, request.sheet), request),
    );
  } catch (error) {
    if (error instanceof Refusal) return err(error.message);
    const cause = (error as Error).message;
    return err(
      `the workbook is damaged (${cause.slice(0, 120).replace(/\s+/g, " ")}); save it again, or ${SAVE_AS}`,
    );
  }
}

async function textOf(
  workbook: Workbook,
  { sheet, cells }: Chosen,
  request: SheetRequest,
): Promise<TableText> {
  const { reader = READER_VERSION } = request;
  const ignoresFormats = reader === 1;
  const only = workbook.withOnly(sheet, cells.xml, ignoresFormats);
  const grid: Grid = await readSheet(only, sheet.name, { trim: false });
  if (reader === 2) applyShownFormats(grid, cells.kinds, workbook.is1904);
  const ranges = mergedRangesOf(cells.xml);
  const { mixed = [], hiding = [] } =
    reader < 3 ? {} : formatColumns(grid, { ...cells, ranges }, workbook, request);
  const merged = ignoresFormats ? [] : fillMerged(grid, ranges);
  const text = csvOf(grid, workbook.is1904);
  const named = (columns: readonly number[]): string => columnsText(columns, fitOf(text, request).names);
  const notes = [
    merged.length > 0 &&
      `Each merged value was copied into all the cells that it spans, in the ${named(merged)}.`,
    mixed.length > 0 &&
      `The number formats differ within the ${named(mixed)}. Every stored value is read in the format that most cells of its column have.`,
    hiding.length > 0 &&
      `The format hides a part of the dates or times in the ${named(hiding)}. The whole stored values are read.`,
    ignoresFormats &&
      ranges.some(({ top, bottom }) => bottom > top) &&
      "A merged value counts only for its first cell, as in the release that trained the model. Unmerge the cells, or train the model again.",
    ignoresFormats &&
      cells.kinds.some((row) => row.includes("percent")) &&
      "The model does not record its scales, so a cell that shows 8% is read as 0.08, as in the release that trained it. If it was trained on a CSV file with percent signs, train it again.",
    cells.uncomputed > 0 &&
      `Formulas without a stored result count as missing: ${cells.uncomputed}. Open the workbook in a spreadsheet program and save it to compute them.`,
  ].filter((note) => note !== false);
  const sheets = workbook.sheets.map(({ name }) => name);
  return { text, notes, workbook: { sheet: sheet.name, sheets } };
}

function formatColumns(
  grid: Grid,
  { kinds, ranges }: Cells & { readonly ranges: readonly MergedRange[] },
  { is1904 }: Workbook,
  { lines, columns = [] }: SheetRequest,
): FormatFindings {
  const sample = grid.slice(0, SAMPLE_ROWS).map((cells) => [...cells]);
  applyFormats(sample, kinds, is1904, sample.length);
  fillMerged(sample, ranges);
  const firstRow = lines
    ? (lines.data ?? lines.header + 1) - 1
    : sheetFitOf(csvOf(sample, is1904), columns).firstRow;
  // Without line breaks above the data, the lines that a user chooses are the sheet's row numbers.
  for (const [row, cells] of grid.slice(0, firstRow).entries())
    grid[row] = cells.map((cell) => (typeof cell === "string" ? cell.replace(/[\r\n]+/g, " ") : cell));
  return applyFormats(grid, kinds, is1904, firstRow);
}

function fitOf(text: string, { lines, columns = [], reader }: SheetRequest): ReturnType<typeof sheetFitOf> {
  const chosen = lines && withChosenLines(text, lines);
  return sheetFitOf(chosen?.ok ? chosen.value.text : text, columns, reader);
}

/** A column without a name is called by its letter. */
function columnsText(columns: readonly number[], names: readonly string[]): string {
  const named = columns.map((at) => (names[at] ? JSON.stringify(names[at]) : lettersOf(at + 1)));
  return `${columns.length === 1 ? "column" : "columns"} ${listedUpTo(3, named)}`;
}

interface Workbook {
  readonly sheets: readonly Sheet[];
  readonly is1904: boolean;
  /** By the index of a cell's style. */
  readonly formatKinds: readonly FormatKind[];
  readPart(path: string): Promise<string>;
  /** A workbook for the library, with only this sheet. */
  withOnly(sheet: Sheet, xml: string, keepsStyles: boolean): ArrayBuffer;
}

async function listParts(bytes: Uint8Array): Promise<ReadonlyMap<string, ZipEntry>> {
  const given = new Map<string, ZipEntry>();
  for await (const part of zipEntriesOf(bytes)) given.set(part.path, part);
  // Some reporting tools leave out the folder.
  const parts = given.has("workbook.xml")
    ? new Map([...given].map(([path, part]) => [`xl/${path}`, part]))
    : given;
  if (!parts.has(WORKBOOK))
    throw new Refusal(`this is a zip file, but not an .xlsx workbook; unpack it, or ${SAVE_AS}`);
  return parts;
}

async function openWorkbook(bytes: Uint8Array): Promise<Workbook> {
  const parts = await listParts(bytes);
  let bytesLeft = UNPACKED_BYTES_MAX;
  const readPart = async (path: string): Promise<string> => {
    const part = parts.get(path);
    if (part === undefined) throw new Error(`${path} is missing`);
    bytesLeft -= part.size;
    if (bytesLeft < 0)
      throw new Refusal(
        `the sheet unpacks to more than the limit of ${UNPACKED_BYTES_MAX / 1e6} MB; use a sample of the rows, or ${SAVE_AS}`,
      );
    const text = decodeFile(await part.read());
    if (!text.ok) throw new Error(`${path} is not UTF-8 text`);
    return text.value;
  };
  const relations = tagsOf(await readPart(RELATIONS), "Relationship").map((tag) => ({
    id: tag.get("Id"),
    type: tag.get("Type")?.split("/").at(-1),
    path: `xl/${tag.get("Target")}`.replace(/^xl\/\//, ""),
  }));
  const xml = await readPart(WORKBOOK);
  const sheets = tagsOf(xml, "sheet").flatMap((tag) => {
    const { type, path = "" } = relations.find(({ id }) => id === tag.get("id")) ?? {};
    const isHidden = (tag.get("state") ?? "visible") !== "visible";
    return type === "worksheet" ? { name: tag.get("name") ?? "", path, isHidden } : [];
  });
  const used = relations.filter(({ type }) => type === "sharedStrings" || type === "styles");
  const paths = [...used.map(({ path }) => path), "xl/sharedStrings.xml", "xl/styles.xml"];
  // Every sheet needs these parts.
  const shared = new Map<string, string>();
  for (const path of new Set([WORKBOOK, RELATIONS, ...paths]))
    if (parts.has(path)) shared.set(path, await readPart(path));
  const stylesPath = used.find(({ type }) => type === "styles")?.path ?? "xl/styles.xml";
  const formatKinds = formatKindsOf(shared.get(stylesPath) ?? "");
  return {
    sheets,
    is1904: /^(1|true)$/.test(tagsOf(xml, "workbookPr")[0]?.get("date1904") ?? ""),
    formatKinds,
    readPart,
    withOnly({ path }, sheetXml, keepsStyles) {
      const texts = new Map(shared).set(path, sheetXml);
      // The library guesses from the styles which numbers are dates, and often wrongly. Empty styles make it return numbers.
      if (!keepsStyles)
        texts.set(
          stylesPath,
          `<styleSheet><cellXfs>${"<xf/>".repeat(formatKinds.length)}</cellXfs></styleSheet>`,
        );
      const files = Object.fromEntries(Array.from(texts, ([name, text]) => [name, strToU8(text)]));
      return zipSync(files, { level: 0 }).buffer as ArrayBuffer;
    },
  };
}

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

/** The attributes of each such element, all without the prefix of their namespace. */
function tagsOf(xml: string, name: string): readonly ReadonlyMap<string, string>[] {
  const tags = xml.matchAll(
    new RegExp(`<(?:\\w+:)?${name}(?=[\\s/>])((?:"[^"<]*"|'[^'<]*'|[^<>"'])*)>`, "g"),
  );
  const unescaped = (text: string): string =>
    text.replace(/&(#?)(\w+);/g, (all, isCode, word) =>
      isCode ? String.fromCodePoint(Number(`0${word}`)) : (ENTITIES[word] ?? all),
    );
  return Array.from(tags, ([, attributes = ""]) => {
    const pairs = attributes.matchAll(/(?<=^|[\s:])(\w+)\s*=\s*(["'])(.*?)\2/gs);
    return new Map(Array.from(pairs, ([, key = "", , value = ""]) => [key, unescaped(value)]));
  });
}

function formatKindsOf(styles: string): readonly FormatKind[] {
  // Conditional formats and named styles have elements of the same names.
  const within = (name: string): string =>
    styles.split(new RegExp(`</?(?:\\w+:)?${name}(?=[\\s>])`), 3)[1] ?? "";
  const codes = new Map(
    tagsOf(within("numFmts"), "numFmt").map((tag) => [tag.get("numFmtId"), tag.get("formatCode")]),
  );
  const named = tagsOf(within("cellStyleXfs"), "xf");
  return tagsOf(within("cellXfs"), "xf").map((tag) => {
    const id = tag.get("numFmtId") ?? named[Number(tag.get("xfId"))]?.get("numFmtId");
    const code = codes.get(id);
    return code ? formatKind(code) : builtInKind(Number(id));
  });
}

function mergedRangesOf(xml: string): readonly MergedRange[] {
  return tagsOf(xml, "mergeCell").flatMap((tag) => {
    const [, left, top, right = "", bottom] = RANGE.exec(tag.get("ref")?.replaceAll("$", "") ?? "") ?? [];
    if (left === undefined) return [];
    return {
      top: Number(top) - 1,
      left: columnOf(left) - 1,
      bottom: Number(bottom) - 1,
      right: columnOf(right) - 1,
    };
  });
}

interface Cells {
  /** As the library needs it. */
  readonly xml: string;
  /** The last row and column that have a value. */
  readonly rows: number;
  readonly columns: number;
  /** By row and column, with a gap for each plain number. */
  readonly kinds: readonly (readonly FormatKind[])[];
  /** Formulas without a result, which programs that write workbooks leave to Excel. */
  readonly uncomputed: number;
}

interface Chosen {
  readonly sheet: Sheet;
  readonly cells: Cells;
}

/** The first sheet with most of the wanted columns. Among those, a visible one comes first, and then one that is no cover. */
async function bestSheet(workbook: Workbook, request: SheetRequest): Promise<TableText> {
  const { columns = [], mayBeShort = false } = request;
  let best: { readonly read: TableText; readonly rank: number } | undefined;
  const refusals: string[] = [];
  for (const sheet of workbook.sheets.toSorted((a, b) => Number(a.isHidden) - Number(b.isHidden))) {
    try {
      const cells = await cellsOf(workbook, sheet);
      if (cells.rows === 0) continue;
      const read = await textOf(workbook, { sheet, cells }, request);
      const { matches, isCover } = fitOf(read.text, request);
      const isTable = cells.rows > 1 && cells.columns > 1;
      const isFit = !isCover || (mayBeShort && matches > 0);
      const rank = 8 * matches + 4 * Number(isTable) + 2 * Number(!sheet.isHidden) + Number(isFit);
      if (rank > (best?.rank ?? -1)) best = { read, rank };
      if (matches === columns.length && isTable && isFit) break;
    } catch (error) {
      if (best === undefined || best.rank < 4) throw error;
      refusals.push(`The sheet ${JSON.stringify(sheet.name)} cannot be read: ${(error as Error).message}.`);
    }
  }
  if (best === undefined) throw new Refusal("the workbook is empty");
  return { ...best.read, notes: [...best.read.notes, ...refusals] };
}

async function namedSheet(workbook: Workbook, wanted: string): Promise<Chosen> {
  const { sheets } = workbook;
  const keyOf = (name: string): string => name.trim().normalize().toLowerCase();
  const sheet =
    sheets.find(({ name }) => name === wanted) ??
    sheets.find(({ name }) => keyOf(name) === keyOf(wanted)) ??
    sheets[Number(wanted) - 1];
  const names = sheets.map(({ name }) => JSON.stringify(name)).join(", ");
  if (sheet === undefined)
    throw new Refusal(`there is no sheet ${JSON.stringify(wanted)}; the sheets are ${names}`);
  const cells = await cellsOf(workbook, sheet);
  if (cells.rows === 0)
    throw new Refusal(`the sheet ${JSON.stringify(sheet.name)} is empty; the sheets are ${names}`);
  return { sheet, cells };
}

const ROW_OR_CELL = /<(?:\w+:)?(row|c)(\s[^<>]*?)?(\/?)>/g;
const ADDRESS = /\sr=["']([A-Z]*)(\d+)["']/;
const STYLE = /\ss=["'](\d+)["']/;
const RANGE = /^([A-Z]+)([1-9]\d*):([A-Z]+)(\d+)$/;
const SHEET_ROWS_MAX = 1_048_576;
const UNCOMPUTED = /<\/(?:\w+:)?f>(?:<v ?\/>|<v><\/v>)?<\/(?:\w+:)?c>/g;
/** Cells that hold a date as ISO 8601. They pass as text, because the library would read them in the machine's time zone. */
const ISO_DATE_TYPE = /(<(?:\w+:)?c\s[^<>]*?\bt=["'])d(?=["'])/g;

/** Measures the sheet, and gives an address to each cell that leaves it out, as the format allows and the library does not. */
async function cellsOf(workbook: Workbook, { name, path }: Sheet): Promise<Cells> {
  const given = await workbook.readPart(path);
  let [row, column, rows, columns, lacksAddresses] = [0, 0, 0, 0, false];
  const visit = (tag: string | undefined, attributes = ""): boolean => {
    const [, letters = "", digits] = ADDRESS.exec(attributes) ?? [];
    row = digits === undefined ? row + Number(tag === "row") : Number(digits);
    column = tag === "row" ? 0 : digits === undefined ? column + 1 : columnOf(letters);
    if (row > SHEET_ROWS_MAX) throw new Error(`it has a row ${row}`);
    return tag === "c" && digits === undefined;
  };
  const kinds: FormatKind[][] = [];
  for (const { 0: whole, 1: tag, 2: attributes, 3: isClosed, index } of given.matchAll(ROW_OR_CELL)) {
    if (visit(tag, attributes)) lacksAddresses = true;
    if (tag !== "c" || isClosed || given.startsWith("</", index + whole.length)) continue;
    [rows, columns] = [Math.max(rows, row), Math.max(columns, column)];
    const kind = workbook.formatKinds[Number(STYLE.exec(attributes ?? "")?.[1] ?? 0)] ?? "number";
    if (kind === "number") continue;
    const ofRow = kinds[row - 1] ?? [];
    ofRow[column - 1] = kind;
    kinds[row - 1] = ofRow;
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
  return { xml: addressed.replace(ISO_DATE_TYPE, "$1str"), rows, columns, kinds, uncomputed };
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
