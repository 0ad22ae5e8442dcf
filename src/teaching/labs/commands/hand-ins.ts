/** Finds the hand-ins of a class: each file directly in a folder, and each sub-folder, is one. */

import { lstatSync, readdirSync, readFileSync } from "node:fs";
import { sep } from "node:path";
import { decodeBytes, err, ok, type Result } from "../../../engine/base/index.ts";
import type { UserCode } from "../../../host/user-code.ts";
import { labIdIn } from "../host/lab-files.ts";
import type { LabInfo } from "../model/results.ts";
import { printable } from "./printable.ts";
import type { Problem } from "./report.ts";
import { isSolutionName, SOLUTION_EXTENSIONS, SOURCE_BYTES_MAX, sourceOf } from "./source-file.ts";

export interface HandIn {
  /** Of the file or sub-folder. */
  readonly name: string;
  /** The path of the solution from the class's folder; empty if none was chosen. */
  readonly file: string;
  readonly solution: Result<UserCode, Problem>;
  /** Other files of its sub-folder that may be the student's real solution, or a part of it. */
  readonly unchecked?: readonly string[];
}

interface Entry {
  /** Bytes, because names from a zip archive are often not UTF-8. */
  readonly path: Buffer;
  readonly name: string;
  /** From the class's folder. */
  readonly shown: string;
}

/** The record of a grading. It also marks a folder of results, which may lie among the hand-ins. */
export const RECORD_FILE = "mabeam-grading.json";

const ENTRIES_MAX = 2_000;
const SOURCES_MAX = 100;
const SYSTEM_FILE = /^(\.|__MACOSX$|Thumbs\.db$|desktop\.ini$)/i;
const DEPENDENCIES = ["node_modules", "deps", "_build"];
const PROJECT_FILE = /(\/(mix|config|test_helper)\.exs|_test\.exs|\.(d|test|spec|config)\.m?[jt]s)$/i;

/** Every entry of the folder is either a hand-in or listed as ignored. Throws if the folder cannot be read. */
export function findHandIns(folder: string, lab: LabInfo): { handIns: HandIn[]; ignored: string[] } {
  const handIns: HandIn[] = [];
  const ignored: string[] = [];
  for (const entry of entriesOf({ path: Buffer.from(folder), name: "", shown: "" })) {
    const found = SYSTEM_FILE.test(entry.name) ? undefined : handInOf(entry, lab);
    if (found === undefined) ignored.push(entry.shown);
    else handIns.push({ name: entry.shown, ...found });
  }
  return { handIns, ignored };
}

function entriesOf(folder: Entry): Entry[] {
  return readdirSync(folder.path, "buffer")
    .map((bytes) => {
      const name = decodeBytes(bytes).normalize();
      const shown = printable(folder.shown === "" ? name : `${folder.shown}/${name}`);
      return { path: Buffer.concat([folder.path, Buffer.from(sep), bytes]), name, shown };
    })
    .sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
}

type Found = Omit<HandIn, "name">;

function without(kind: Problem["kind"], message: string): Found {
  return { file: "", solution: err({ kind, message: printable(message) }) };
}

function handInOf(entry: Entry, lab: LabInfo): Found | undefined {
  try {
    const status = lstatSync(entry.path);
    if (status.isDirectory()) return handInOfFolder(entry, lab);
    if (status.isFile() && !isSolutionName(entry.name)) return noSolution([entry]);
    const found = read(entry);
    return isLab(found) ? undefined : found;
  } catch (error) {
    return unreadable(entry, error);
  }
}

function unreadable({ shown }: Entry, error: unknown): Found {
  return without("unreadable", `cannot read ${shown}: ${(error as NodeJS.ErrnoException).code}`);
}

/** A link is not followed: it could name another student's solution, or a private file that a journal would then hold. */
function read(entry: Entry): Found {
  const { path, name, shown } = entry;
  try {
    const status = lstatSync(path);
    if (status.isSymbolicLink())
      return without("unreadable", `${shown} is a symbolic link, which is not followed`);
    if (!status.isFile()) return without("unreadable", `${shown} is not a regular file`);
    if (status.size > SOURCE_BYTES_MAX)
      return without("unreadable", `${shown} is larger than the limit of ${SOURCE_BYTES_MAX / 1e6} MB`);
    return { file: shown, solution: ok(sourceOf(name, readFileSync(path))) };
  } catch (error) {
    return unreadable(entry, error);
  }
}

function isLab({ solution }: Found): boolean {
  return solution.ok && /^export default defineLab\(/m.test(solution.value.text);
}

function noSolution(files: readonly Entry[]): Found {
  const advice = files.some(({ name }) => /\.(zip|tar|t?gz|7z|rar)$/i.test(name))
    ? "; unpack the archive"
    : "";
  const others = files.length === 0 ? "" : `, only ${files.map(({ name }) => name).join(", ")}`;
  return without("missing", `no ${SOLUTION_EXTENSIONS} file${others}${advice}`);
}

function handInOfFolder(folder: Entry, lab: LabInfo): Found | undefined {
  const files: Entry[] = [];
  const pending = [folder];
  for (const entry of pending) {
    if (pending.length > ENTRIES_MAX)
      return without("ambiguous", `more than ${ENTRIES_MAX} files and folders`);
    if (!lstatSync(entry.path).isDirectory()) files.push(entry);
    else
      for (const inner of entriesOf(entry))
        if (!SYSTEM_FILE.test(inner.name) && !DEPENDENCIES.includes(inner.name)) pending.push(inner);
  }
  const sources = files.filter(({ name }) => isSolutionName(name));
  if (sources.length > SOURCES_MAX) return without("ambiguous", `more than ${SOURCES_MAX} source files`);
  if (sources.length === 0 && files.some(({ name }) => name === RECORD_FILE)) return undefined;
  const candidates = sources.map(read).filter((found) => !isLab(found));
  const chosen = choose(candidates, lab) ?? noSolution(files);
  if (!chosen.solution.ok) return chosen;
  const others = candidates.filter(
    (found) => found.solution.ok && textOf(found) !== textOf(chosen) && !isStarter(found, lab),
  );
  return { ...chosen, unchecked: others.map(({ file }) => file).filter((file) => !PROJECT_FILE.test(file)) };
}

function textOf({ solution }: Found): string {
  return solution.ok ? solution.value.text.trim() : "";
}

function isStarter(found: Found, lab: LabInfo): boolean {
  return Object.values(lab.starters).some((text) => text.trim() === textOf(found));
}

/** Prefers files that name the lab, then those that differ from its starters. It never guesses between two attempts. */
function choose(candidates: readonly Found[], lab: LabInfo): Found | undefined {
  const unread = candidates.find(({ solution }) => !solution.ok);
  const named = candidates.filter((found) => labIdIn(textOf(found)) === lab.id);
  const edited = named.filter((found) => !isStarter(found, lab));
  if (edited.length === 0 && unread !== undefined) return unread;
  const best = [edited, named.slice(0, 1)].find((some) => some.length > 0) ?? candidates;
  if (new Set(best.map(textOf)).size <= 1) return best[0];
  const files = best.map(({ file }) => file).join(", ");
  if (named.length === 0) return without("missing", `none of these files names the lab ${lab.id}: ${files}`);
  return without("ambiguous", `several solutions; keep one of ${files}`);
}
