/**
 * Separates a chapter's header from its text, and drops the keys of other tools.
 *
 * A YAML parser would refuse valid headers, which may repeat `moved` and have a colon in an unquoted title.
 */

import { LATEST, NEWEST_EDITION, whyNoEdition } from "../../../engine/world/edition.ts";
import type { Report } from "./chapter.ts";
import { type Fields, parameterValue, readFields } from "./fields.ts";

/** Pandoc may close a header with three dots, and Hugo writes TOML between plus signs. */
const HEADER = /^(\s*(?:---|\+\+\+)\n)((?:.*\n)*?)((?:---+|\.\.\.|\+\+\+)(?:\n|$))/;
/** Pandoc's older header gives the title, the authors and the date in up to three lines. */
const TITLE_BLOCK = /^% +(\S.*\n(?: .*\n)*)((?:%(?: .*)?\n(?: .*\n)*){0,2})/;
const ENTRY = /^["']?([\p{L}_][^:="'\n]*?)(?<!\s)["']?\s*[:=]\s*(.*)$/u;
/** Notes may have a key `edition` of their own, for the edition of a book. */
const EDITION_KEY = "mabeam_edition";
/** The edition of 0.5.0, the last release whose chapters named none. */
const UNNAMED_EDITION = 4;
const RELEASE_KEY = "mabeam_release";
/** The last release whose chapters named none. It is also the last whose chapters get former wording. */
const UNNAMED_RELEASE = "0.6.0";
const RELEASE = /^v?(\d+)\.(\d+)(?:\.\d+)?(?:[-+][\w.+-]+)?$/;
/** The package's version, which the bundler sets. */
declare const MABEAM_RELEASE: string;
const KEYS = {
  required: [],
  optional: ["title", "summary", "description", "subtitle", "minutes", "everyday", EDITION_KEY, RELEASE_KEY],
  repeated: ["moved"],
};
const QUOTED = /^(?:"((?:\\.|[^"\\])*)"|'((?:''|[^'])*)')(?=\s+#|$)/;

export interface Divided {
  /** With its delimiters. The lines of foreign keys and of comments are empty. */
  readonly header: string;
  readonly body: string;
}

export function splitHeader(text: string): Divided {
  const [block, title, others = ""] = TITLE_BLOCK.exec(text) ?? [];
  if (block !== undefined)
    return { header: `% ${title}${others.replace(/.+/g, "")}`, body: text.slice(block.length) };
  const [whole, open, inside = "", close] = HEADER.exec(text) ?? [];
  const rows = inside.split("\n");
  const first = rows.find((row) => !/^\s*(#|$)/.test(row));
  // Slides may begin with a rule.
  if (whole === undefined || (first !== undefined && !ENTRY.test(first.trim())))
    return { header: "", body: text };
  const indent = new RegExp(`^ {0,${first?.search(/\S/) ?? 0}}`);
  let isKnown = false;
  const kept = rows.map((given, i) => {
    const row = given.replace(indent, "");
    if (/^(#|\s+# |$)/.test(row)) return "";
    if (/^(\s|- )/.test(row)) return isKnown ? ` ${row.trim()}` : "";
    const [, name = "", rest = ""] = ENTRY.exec(row) ?? [];
    const key = name.toLowerCase();
    // "Lecture #3" is a title, although YAML would see a comment in it.
    const value = QUOTED.exec(rest)?.[0] ?? rest.replace(/(^|\s)#\s.*|(?=\s)(?<=^\d+)\s+#.*/, "").trim();
    const hasValue = value !== "" || /^(\s|- )/.test(rows[i + 1]?.replace(indent, "") ?? "");
    isKnown = hasValue && [...KEYS.optional, ...KEYS.repeated].includes(key);
    return isKnown ? `${key}: ${value}`.trim() : "";
  });
  return { header: `${open}${kept.join("\n")}${close}`, body: text.slice(whole.length) };
}

/** The value of a YAML scalar, which may be quoted or a block. */
function scalarOf(text: string): string {
  const value = text.replace(/^[>|][\d+-]{0,2}(\n|$)/, "").replaceAll("\n", " ");
  const [, double, single] = QUOTED.exec(value) ?? [];
  if (double === undefined) return single?.replaceAll("''", "'") ?? value;
  return double.replace(/\\(["\\]|u[\da-fA-F]{4}|x[\da-fA-F]{2})/g, (_, escaped: string) =>
    escaped.length === 1 ? escaped : String.fromCharCode(Number.parseInt(escaped.slice(1), 16)),
  );
}

/** `header` comes from `splitHeader`. */
export function readHeader(header: string, report: Report): Fields {
  const rows = header
    .replace(/^% /, "title: ")
    .replace(/^(---+|\.\.\.|\+\+\+)$/gm, "")
    .replace(/^(minutes: )["'](\d+)["']$/m, "$1$2");
  const fields = readFields(rows, 0, KEYS, report);
  return { ...fields, text: (key) => scalarOf(fields.one(key)?.text ?? "") || undefined };
}

export function readEdition(fields: Fields, report: Report): number {
  const field = fields.one(EDITION_KEY);
  if (field === undefined) return UNNAMED_EDITION;
  const value = parameterValue(scalarOf(field.text));
  const problem = whyNoEdition(value);
  if (problem !== undefined) report(field.line, problem);
  return value === LATEST ? NEWEST_EDITION : Number(value);
}

/** Whether the chapter's checks also search what earlier releases' pictures said, which holds for a release before 0.7.0. */
export function readsFormerWording(fields: Fields, report: Report): boolean {
  const release = fields.text(RELEASE_KEY) ?? UNNAMED_RELEASE;
  const [, major, minor] = RELEASE.exec(release) ?? [];
  if (major === undefined)
    report(
      fields.one(RELEASE_KEY)?.line ?? 1,
      `“${RELEASE_KEY}” must be a version such as 0.7.0; got “${release}”`,
    );
  return Number(major) === 0 && Number(minor) < 7;
}

/**
 * A chapter's public text for a download, with the number of its edition and its release. A built-in chapter belongs to this
 * release. A teacher's keeps its own, because a later one would take the former wording from its checks.
 */
export function recordVersions(text: string, { isBuiltIn }: { readonly isBuiltIn: boolean }): string {
  const { header, body } = splitHeader(text);
  const ignore: Report = () => undefined;
  const fields = readHeader(header, ignore);
  const release = isBuiltIn ? MABEAM_RELEASE : (fields.text(RELEASE_KEY) ?? UNNAMED_RELEASE);
  const title = fields.text("title");
  // Pandoc's title block has no place for another key.
  const [
    ,
    open = "---\n",
    inside = title === undefined ? "" : `title: ${JSON.stringify(title)}\n`,
    close = "---\n",
  ] = HEADER.exec(header) ?? [];
  const rows = setKey(setKey(inside, EDITION_KEY, readEdition(fields, ignore)), RELEASE_KEY, release);
  return `${open}${rows}${close}${body}`;
}

function setKey(rows: string, key: string, value: string | number): string {
  const [entry, row] = [new RegExp(`^${key}:.*\\n(?:\\n* .*\\n)*`, "m"), `${key}: ${value}\n`];
  return entry.test(rows) ? rows.replace(entry, () => row) : rows + row;
}
