// The comments in src/ that end with a tag, which puts them on a page of the reference. See ../README.md.
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  commentText,
  declarationAfter,
  declarationIn,
  memberList,
  membersOf,
  numberOf,
  sourceFile,
} from "./declarations.ts";
import { blocks, groupsOf, oneLine, table } from "./markdown.ts";

export interface TaggedComment {
  /** The page's file name, without `.md`. */
  readonly page: string;
  readonly title: string;
  /** Its place in the section, if the tag ends with one, such as `#1`. */
  readonly position: number | undefined;
  readonly text: string;
  readonly file: string;
  /** The offset at which the comment ends. */
  readonly end: number;
}

const PAGE_OF_TAG: Readonly<Record<string, string>> = {
  limit: "limits",
  format: "formats",
  difference: "elixir-differences",
};
const TAG = /(?:^|\s)@(?:(limit|format|difference)|reference ([\w-]+)) (.+?)(?: #(\d+))?$/;
const ANY_TAG = /@(limit|format|difference|reference) /;
const VALUE = /\{@value (?:(\S+)#)?(\w+)(?:\.(\w+))?\}/g;
const DOC_COMMENT = /(?<=^[ \t]*)\/\*\*.*?\*\//gms;
const ELIXIR_COMMENT = /(?:^[ \t]*#.*\n)*?[ \t]*# @(?:limit|format|difference|reference) .*/gm;

/** Those of the source files below `folder`, in the order of their paths. */
export function taggedComments(folder: string): TaggedComment[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => /(?<!\.test)\.(tsx?|ex)$/.test(path))
    .sort()
    .flatMap((path) => commentsIn(join(folder, path)));
}

function commentsIn(file: string): TaggedComment[] {
  const source = readFileSync(file, "utf8");
  if (!ANY_TAG.test(source)) return [];
  const isElixir = file.endsWith(".ex");
  return [...source.matchAll(isElixir ? ELIXIR_COMMENT : DOC_COMMENT)].flatMap(({ 0: comment, index }) => {
    const whole = isElixir ? comment.replace(/^[ \t]*# ?/gm, "") : commentText(comment);
    const [found, tag = "", page = PAGE_OF_TAG[tag], title = "", place] = TAG.exec(whole) ?? [];
    const text = whole.slice(0, whole.length - (found?.length ?? 0)).trim();
    if (ANY_TAG.test(text)) throw new Error(`${file}: a tag must be the last line of its comment:\n${whole}`);
    const position = place === undefined ? undefined : Number(place);
    return page === undefined
      ? []
      : [{ page, title, position, text: withValues(text, file), file, end: index + comment.length }];
  });
}

/** Replaces each `{@value NAME}`, `{@value NAME.member}` or `{@value other.ts#NAME}` with that constant's value. */
function withValues(text: string, file: string): string {
  return text.replace(VALUE, (tag, path: string | undefined, name: string, member: string | undefined) => {
    const whole = declarationIn(sourceFile(path ? join(dirname(file), path) : file), name);
    const value = numberOf(member ? membersOf(whole).find((one) => one.name?.getText() === member) : whole);
    if (Number.isNaN(value)) throw new Error(`${file}: ${tag} is not a numeric constant`);
    return quantity(value, `${name}_${member ?? ""}`);
  });
}

/** A page's comments as one Markdown body for each title. Those with a position come first. */
export function sectionsOf(comments: readonly TaggedComment[], page: string): Map<string, string> {
  const rankOf = ({ position }: TaggedComment): number => position ?? Number.MAX_SAFE_INTEGER;
  const groups = groupsOf(
    comments.filter((comment) => comment.page === page).sort((a, b) => rankOf(a) - rankOf(b)),
    ({ title }) => title,
  ).sort(([a], [b]) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1));
  return new Map(groups.map(([title, some]) => [title, bodyOf(page, some)]));
}

function bodyOf(page: string, comments: readonly TaggedComment[]): string {
  if (page === "limits") return table(["limit", "value"], comments.map(limitRow));
  if (page === "formats") return blocks(comments.map(withMembers));
  if (page !== "elixir-differences") return blocks(comments.map(({ text }) => text));
  const itemOf = (text: string): string =>
    text.startsWith("- ") ? text : `- ${text.replace(/\n(?=.)/g, "\n  ")}`;
  return comments.map(({ text }) => itemOf(text)).join("\n");
}

function withMembers({ text, file, end }: TaggedComment): string {
  if (file.endsWith(".ex")) return text;
  return blocks(text, memberList(membersOf(declarationAfter(sourceFile(file), end))));
}

function limitRow({ text, file, end }: TaggedComment): string[] {
  const constant = declarationAfter(sourceFile(file), end);
  const value = numberOf(constant);
  if (Number.isNaN(value)) throw new Error(`${file}: "${oneLine(text)}" is not above a numeric constant`);
  return [text, quantity(value, constant?.name?.getText() ?? "")];
}

/** By the word in a constant's name, its units from the largest down. The first that divides the value is used. */
const UNITS: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  bytes: { GB: 1e9, GiB: 2 ** 30, MB: 1e6, MiB: 2 ** 20, kB: 1e3, KiB: 2 ** 10, bytes: 1 },
  mb: { MB: 1 },
  us: { s: 1e6, ms: 1e3, µs: 1 },
  ms: { days: 86_400_000, h: 3_600_000, s: 1e3, ms: 1 },
  seconds: { s: 1 },
};

function quantity(value: number, name: string): string {
  const words = name.split(/_|(?<=[a-z])(?=[A-Z])/).map((word) => word.toLowerCase());
  const units = Object.entries(words.map((word) => UNITS[word]).find((known) => known !== undefined) ?? {});
  const fits = ([unit, size]: [string, number]): boolean =>
    value % size === 0 && (unit !== "days" || value > size);
  const [unit = "", size = 1] = units.find(fits) ?? units.at(-1) ?? [];
  return `${(value / size).toLocaleString("en-US")} ${unit}`.trim();
}
