/** Finds each student's solution among their files, folders and zip archives. */

/**
 * The main file is the `.ts`, `.js`, `.ex` or `.exs` file that names the lab. Source files are UTF-8,
 * with any line ends. If one is not, the hand-in is `unreadable` and has no score. An added `.txt`, as in `counter.ex.txt`, is ignored, but an edited solution without it comes first.
 *
 * Tests, files in `dist`, `build`, `out` and `coverage`, and a `.js` file beside a `.ts` file of the same name count only
 * if nothing else names the lab. Hidden files and folders count only if there is no other source file. `node_modules`,
 * `_build` and Mix's `deps` are not read, and symbolic links are not followed.
 *
 * @format Hand-in
 */

import type { LabInfo } from "#analysis/labs/results.ts";
import { decodeBytes, decodeText, err, isHiddenPath, ok, type Result } from "#beam/base/index.ts";
import type { ProjectFile } from "#elixir/project/bundle.ts";
import { isElixirFile, isSkippedFolder } from "#elixir/project/files.ts";
import { createIgnoreTest, GITIGNORE, markIgnored } from "#elixir/project/git-ignore.ts";
import { labIdIn } from "#worker/labs/lab-files.ts";
import type { UserCode } from "#worker/user-code.ts";
import { type Entry, isSystemFile, isZip } from "./entry.ts";
import { printable } from "./printable.ts";
import type { Problem } from "./report.ts";
import { joinSolution } from "./solution-files.ts";
import {
  isSolutionName,
  SOLUTION_EXTENSIONS,
  SOURCE_BYTES_MAX,
  TOO_LARGE,
  withoutAddedTxt,
} from "./source-file.ts";
import { classFolderOf, EXPORT_LIMITS, isEnrolled, studentsIn, type Upload } from "./students.ts";
import { ArchiveBudget, ArchiveError, type ArchiveLimits, FOLDER_DEPTH_MAX, openZip } from "./zip.ts";

export interface Found {
  /** The path of the solution's main file from the class's folder; empty if none was chosen. */
  readonly file: string;
  readonly solution: Result<UserCode, Problem>;
  /** Other files that may be the student's real solution, or a part of it. */
  readonly unchecked?: readonly string[];
  /** A hidden or git-ignored file of the solution that a journal could not leave out. */
  readonly privateFile?: string | undefined;
}

export interface HandIn extends Found {
  /** Of the file or sub-folder that holds the solution. */
  readonly name: string;
  readonly id: string;
  readonly student: string;
}

/** The record of a grading. It also marks a folder of results, which may lie among the hand-ins. */
export const RECORD_FILE = "mabeam-grading.json";

const PROJECT_FILE =
  /(^|\/)((mix|test_helper|config\/[^/]+|config)\.exs)$|(_test\.exs|\.(d|test|spec|config)\.m?[jt]s)$/i;
const BUILD_FOLDER = /(^|\/)(dist|build|out|coverage)\//;

/** `given` is a folder or a zip archive. Throws if it cannot be read, an `ArchiveError` for an archive. */
export async function findHandIns(
  given: Entry,
  lab: LabInfo,
): Promise<{ handIns: HandIn[]; ignored: string[] }> {
  const top = given.kind === "file" ? await openZip(given, new ArchiveBudget(EXPORT_LIMITS)) : given;
  if (top.kind !== "folder") return { handIns: [], ignored: [] };
  const { students, ignored } = studentsIn(await classFolderOf(top, given.kind === "file"));
  const handIns: HandIn[] = [];
  for (const one of students) {
    const entries = one.uploads.map(({ entry }) => entry);
    const names = entries.map(({ name }) => printable(name));
    const found = await findSolution(one.uploads, lab);
    const isHidden =
      names[0]?.startsWith(".") && found?.solution.ok === false && found.solution.error.kind === "missing";
    if (!isEnrolled(one) && (found === undefined || isHidden)) {
      ignored.push(...entries);
      continue;
    }
    const { file, ...rest } = found ?? without("missing", "the hand-in has the lab's files, but no solution");
    const name = names.find((upload) => `${file}/`.startsWith(`${upload}/`)) ?? names[0] ?? "";
    handIns.push({ name, id: printable(one.id), student: printable(one.student), file, ...rest });
  }
  return { handIns, ignored: ignored.map(({ name }) => printable(name)) };
}

/** Undefined for what is no hand-in: a lab's file, or a folder of results. */
export async function findSolution(uploads: readonly Upload[], lab: LabInfo): Promise<Found | undefined> {
  let contents = await contentsOf(uploads, false);
  if (contents.ok && contents.value.sources.length + contents.value.unread.length === 0)
    contents = await contentsOf(uploads, true);
  if (!contents.ok) return without(contents.error.kind, contents.error.message);
  const { unread, others } = contents.value;
  const sources = contents.value.sources.filter(({ text }) => !/^export default defineLab\(/m.test(text));
  const isOnlyLab =
    uploads.every(({ entry }) => entry.kind === "file") && sources.length < contents.value.sources.length;
  if (sources.length + unread.length === 0)
    return isOnlyLab || others.includes(RECORD_FILE) ? undefined : noSolution(others);

  const written = sources.filter((source) => !isGenerated(source, sources));
  const namesLab = ({ text }: Source): boolean => labIdIn(text) === lab.id;
  const pool = written.some(namesLab) || (written.length > 0 && !sources.some(namesLab)) ? written : sources;
  const named = pool.filter(namesLab);
  const edited = named.filter((source) => !isStarter(source, lab));
  // What could not be read may be the real solution, or a part of it.
  const problem =
    unread.find(({ kind }) => kind === "grader-error") ??
    unread.find(({ source }) => source && !BUILD_FOLDER.test(source) && !PROJECT_FILE.test(source)) ??
    (edited.length === 0 && unread[0]);
  if (problem) return without(problem.kind, problem.message);
  const defining = pool.filter(({ text }) => /\bdefineSolution\b|\bMABEAM\.Lab\b/.test(text));
  const wellNamed = edited.filter(({ shown }) => !/\.txt$/i.test(shown));
  const best = [wellNamed, edited, named.slice(0, 1), defining].find((some) => some.length > 0) ?? pool;
  const [main] = best as [Source];
  if (best.some(({ text }) => text.trim() !== main.text.trim())) {
    const files = best.map(({ shown }) => shown).join(", ");
    if (named.length === 0)
      return without("missing", `none of these files names the lab ${lab.id}: ${files}`);
    return without("ambiguous", `several solutions; keep one of ${files}`);
  }
  const { code, used } = joinSolution(main, sources);
  if (Buffer.byteLength(code.text) > SOURCE_BYTES_MAX && used.length > 1)
    return without("unreadable", `${main.shown} and the files that it uses are ${TOO_LARGE}`);
  const isUsed = ({ text }: Source): boolean => used.some((one) => one.text.trim() === text.trim());
  const left = pool.filter((one) => !isUsed(one) && !isStarter(one, lab) && !PROJECT_FILE.test(one.file));
  const unchecked = [...left, ...unread].map(({ shown }) => shown);
  // A journal leaves out the files that an Elixir solution of several files marks as ignored.
  const embedded = used.length === 1 ? used : used.filter(({ isIgnored }) => !isIgnored);
  const privateFile = embedded.find(({ isPrivate }) => isPrivate)?.shown;
  return { file: main.shown, solution: ok(code), unchecked, privateFile };
}

function without(kind: Problem["kind"], message: string): Found {
  return { file: "", solution: err({ kind, message: printable(message) }) };
}

function noSolution(names: readonly string[]): Found {
  const advice = names.some((name) => /\.(tar|t?gz|7z|rar)$/i.test(name)) ? "; unpack the archive" : "";
  const others = names.length === 0 ? "" : `, only ${names.join(", ")}`;
  return without("missing", `no ${SOLUTION_EXTENSIONS} file${others}${advice}`);
}

function isStarter({ text }: Source, lab: LabInfo): boolean {
  return Object.values(lab.starters).some((starter) => starter.trim() === text.trim());
}

/** A compiler's output, or a test. It counts only if nothing else names the lab. */
function isGenerated({ file }: Source, all: readonly Source[]): boolean {
  const nameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);
  const original = nameOf(file).replace(/js$/i, "ts");
  const isCompiled = original !== nameOf(file) && all.some((other) => nameOf(other.file) === original);
  return isCompiled || BUILD_FOLDER.test(file) || PROJECT_FILE.test(file);
}

// Reads the source files in one student's uploads, through folders and zip archives, within limits.

/** A file of a hand-in. `file` is its path as the student has it, and `shown` its path from the class's folder. */
interface Source extends ProjectFile {
  readonly shown: string;
  /** Whether it is hidden or git-ignored, in the hand-in or on this machine. */
  readonly isPrivate: boolean;
}

interface Contents {
  readonly sources: Source[];
  /** `source` is the path of a source file that is not text. */
  readonly unread: (Problem & { readonly shown: string; readonly source?: string })[];
  /** The names of the files that are not source files. */
  readonly others: string[];
}

const OWN_LIMITS: ArchiveLimits = {
  /**
   * Megabytes of one student's archives together, packed and unpacked.
   *
   * @limit Hand-ins
   */
  megabytes: 200,
  /**
   * Files and folders in one student's archives together.
   *
   * @limit Hand-ins
   */
  entries: 20_000,
};
/**
 * Depth of a student's archives within each other.
 *
 * @limit Hand-ins
 */
const ARCHIVE_DEPTH_MAX = 2;
/**
 * Files and folders of a hand-in, without its dependencies.
 *
 * @limit Hand-ins
 */
const ENTRIES_MAX = 2_000;
/**
 * Source files of a hand-in.
 *
 * @limit Hand-ins
 */
const SOURCES_MAX = 100;

interface Place {
  readonly entry: Entry;
  readonly file: string;
  readonly shown: string;
  readonly archives: number;
}

/** Hidden files and folders are mostly tools' copies, so they are searched only on request. */
async function contentsOf(
  uploads: readonly Upload[],
  withHidden: boolean,
): Promise<Result<Contents, Problem>> {
  const contents: Contents = { sources: [], unread: [], others: [] };
  const budget = new ArchiveBudget(OWN_LIMITS);
  const pending = uploads.map(({ entry, ownName }) => ({
    entry,
    file: ownName,
    shown: entry.name,
    archives: 0,
  }));
  const ignoreRules = new Map<string, string>();
  const tooMany = (what: string) => err<Problem>({ kind: "ambiguous", message: `more than ${what}` });
  for (const place of pending) {
    const shown = printable(place.shown);
    try {
      const inside = await visit(place, budget, contents);
      const names = inside.map(({ name }) => name);
      const archives = place.archives + Number(isZip(place.entry));
      for (const entry of inside) {
        const isHidden = entry.name.startsWith(".");
        const isSkipped = isHidden
          ? !withHidden || entry.name === ".git"
          : isSkippedFolder(entry.name, names);
        const file = place.file === "" ? entry.name : `${place.file}/${entry.name}`;
        if (entry.name === GITIGNORE && entry.kind === "file" && entry.size <= SOURCE_BYTES_MAX)
          ignoreRules.set(file, decodeBytes(await entry.read()));
        if (!isSkipped && !isSystemFile(entry))
          pending.push({ entry, file, shown: `${place.shown}/${entry.name}`, archives });
      }
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (error instanceof ArchiveError && error.budget === budget)
        contents.unread.push({ kind: "unreadable", message: error.message, shown });
      else if (code === undefined) throw error;
      else contents.unread.push({ kind: "grader-error", message: `cannot read ${shown}: ${code}`, shown });
    }
    if (pending.length > ENTRIES_MAX) return tooMany(`${ENTRIES_MAX} files and folders`);
    if (contents.sources.length > SOURCES_MAX) return tooMany(`${SOURCES_MAX} source files`);
  }
  const isIgnored = createIgnoreTest((folder) => ignoreRules.get(folder + GITIGNORE) ?? "");
  const sources = markIgnored(contents.sources, ({ file }) => isElixirFile(file) && isIgnored(file)).map(
    (one) => ({ ...one, isPrivate: one.isPrivate || isHiddenPath(one.file) || isIgnored(one.file) }),
  );
  return ok({ ...contents, sources });
}

/** Adds a file to `contents`, or returns what a folder or an archive holds. */
async function visit(
  { entry, file, archives, ...place }: Place,
  budget: ArchiveBudget,
  contents: Contents,
): Promise<readonly Entry[]> {
  const shown = printable(place.shown);
  const refuse = (problem: string): readonly Entry[] => {
    contents.unread.push({ kind: "unreadable", message: `${shown} ${problem}`, shown });
    return [];
  };
  if (entry.kind === "folder")
    return file.split("/").length > FOLDER_DEPTH_MAX + ARCHIVE_DEPTH_MAX
      ? refuse(`is deeper than the limit of ${FOLDER_DEPTH_MAX} folders`)
      : entry.list();
  if (entry.kind === "file" && isZip(entry))
    return archives < ARCHIVE_DEPTH_MAX
      ? (await openZip(entry, budget)).list()
      : refuse(`is nested deeper than the limit of ${ARCHIVE_DEPTH_MAX} archives`);
  const isUpload = !place.shown.includes("/");
  if (!isSolutionName(entry.name) && (entry.kind === "file" || !isUpload)) contents.others.push(entry.name);
  else if (entry.kind === "link") return refuse("is a symbolic link, which is not followed");
  else if (entry.kind !== "file") return refuse("is not a regular file");
  else if (entry.size > SOURCE_BYTES_MAX) return refuse(`is ${TOO_LARGE}`);
  else {
    const [source, text] = [withoutAddedTxt(file), decodeText(await entry.read())];
    if (text.ok)
      contents.sources.push({ file: source, shown, text: text.value, isPrivate: entry.isPrivate() });
    else contents.unread.push({ kind: "unreadable", message: `${shown}: ${text.error}`, shown, source });
  }
  return [];
}
