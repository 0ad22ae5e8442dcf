/** Finds the students of a class by the names that Moodle, Canvas and GitHub Classroom give to their files and folders. */

/**
 * The column `id` comes from the names in the export.
 *
 * | export | names in it | `id` |
 * |---|---|---|
 * | Moodle, *Download all submissions*, with or without folders | `Ada Lovelace_101_assignsubmission_file/…` | `101`. The offline grading worksheet has it in *Identifier*, as `Participant 101`. For a group submission it is the group's number |
 * | Canvas, *Download Submissions* | `lovelaceada_LATE_202_9001_bank.ts` | `202`, the gradebook's column *ID*; the anonymous id if names are hidden |
 * | GitHub Classroom, `gh classroom clone student-repos` | `week-1-submissions/week-1-ada/…` | `ada`, the GitHub username. If the outer folder was renamed, the prefix that all repositories share is removed |
 * | any other | a file, folder or `.zip` file for each student | its name without the extension |
 *
 * System files, tools' folders such as `.git`, lab files, earlier results, documents beside the students' uploads, and
 * hidden files without a solution are ignored, with a note each.
 *
 * @format Class results
 */

import { type Entry, type FolderEntry, isSystemFile, isZip } from "./entry.ts";
import { isSolutionName, withoutAddedTxt } from "./source-file.ts";
import { ArchiveBudget, ArchiveError, type ArchiveLimits, openZip } from "./zip.ts";

export const EXPORT_LIMITS: ArchiveLimits = {
  /**
   * Megabytes of a class's export, packed and unpacked.
   *
   * @limit Hand-ins
   */
  megabytes: 1_000,
  /**
   * Files and folders in a class's export.
   *
   * @limit Hand-ins
   */
  entries: 100_000,
};

export interface Upload {
  readonly entry: Entry;
  /** Its name as the student gave it; empty for a folder that the export has made. */
  readonly ownName: string;
}

export interface Student {
  /** What the gradebook knows the student by. */
  readonly id: string;
  /** As far as the export tells it. */
  readonly student: string;
  readonly uploads: readonly Upload[];
}

/** `Ada Lovelace_101_assignsubmission_file`, as a folder or before a file's name. The default group has no number. */
const MOODLE = /^(?<student>.*?)(?:_(?<id>\d+))?_assignsubmission_[a-z\d]+(?:_(?<ownName>.*))?$/s;
/** `lovelaceada_LATE_202_9001_bank.ts`: the user's id, and then the upload's. Anonymous grading has no name. */
const CANVAS =
  /^(?:(?:LATE_)?anon_(?<anonymous>[a-z\d]{5})|(?<student>.*?)_(?:LATE_)?(?<id>\d+))_(?:\d+_(?<ownName>.+)|(?:text|link)\.html)$/is;
/** `gh classroom clone student-repos` makes `ASSIGNMENT-submissions/ASSIGNMENT-USERNAME`. */
const CLASSROOM = /^(.+-)submissions(?:\.zip)?$/i;
const TOOL_FOLDER = /^\.(git|github|svn|hg|idea|vscode|elixir_ls|history|cache)$/;
const PART_OF_PROJECT = /^(src|lib|mix\.exs|package\.json)$/;

function partsOf({ name }: Entry): Readonly<Record<string, string | undefined>> | undefined {
  return (MOODLE.exec(name) ?? CANVAS.exec(name))?.groups;
}

function isRepository(entry: Entry): boolean {
  try {
    return entry.kind === "folder" && entry.list().some(({ name }) => name === ".git");
  } catch {
    // Its own row reports that.
    return false;
  }
}

function isExport(folder: FolderEntry): boolean {
  const entries = folder.list();
  return CLASSROOM.test(folder.name) || entries.some(partsOf) || entries.filter(isRepository).length > 1;
}

/** The folder that holds the students' uploads: `given`, or what it merely wraps. Throws an `ArchiveError`. */
export async function classFolderOf(given: FolderEntry, isArchive: boolean): Promise<FolderEntry> {
  const [only, ...others] = given.list().filter((entry) => !isSystemFile(entry));
  if (only === undefined || others.length > 0 || partsOf(only) !== undefined) return given;
  if (only.kind === "folder") {
    const names = only.list().map(({ name }) => name);
    // Zipping a folder puts that folder into the archive.
    const isZippedClass = isArchive && names.length > 1 && !names.some((name) => PART_OF_PROJECT.test(name));
    return isZippedClass || isExport(only) ? classFolderOf(only, false) : given;
  }
  if (isArchive || only.kind !== "file" || !isZip(only)) return given;
  try {
    const inner = await classFolderOf(await openZip(only, new ArchiveBudget(EXPORT_LIMITS)), true);
    return isExport(inner) ? inner : given;
  } catch (error) {
    if (error instanceof ArchiveError) return given;
    throw error;
  }
}

/** What precedes the username in the names of GitHub Classroom's repositories; empty for any other folder. */
function assignmentPrefixOf(folder: FolderEntry, entries: readonly Entry[]): string {
  const named = CLASSROOM.exec(folder.name)?.[1];
  if (named !== undefined && entries.some(({ name }) => name.startsWith(named))) return named;
  const [first = "", ...others] = entries.filter(isRepository).map(({ name }) => name);
  const prefixes = Array.from(first.matchAll(/-/g), ({ index }) => first.slice(0, index + 1));
  return (
    prefixes.findLast((prefix) => others.length > 0 && others.every((name) => name.startsWith(prefix))) ?? ""
  );
}

const stemOf = ({ kind, name }: Entry): string =>
  kind === "folder" ? name : withoutAddedTxt(name).replace(/(?<=.)(\.tar)?\.\w+$/, "");

const isDocument = (entry: Entry): boolean =>
  entry.kind === "file" && !isSolutionName(entry.name) && !/\.(zip|tar|t?gz|7z|rar)$/i.test(entry.name);

/** Every entry of the folder belongs to one student, or is ignored. */
export function studentsIn(folder: FolderEntry): { students: Student[]; ignored: Entry[] } {
  const entries = folder.list();
  const prefix = assignmentPrefixOf(folder, entries);
  const isFromPlatform = prefix !== "" || entries.some(partsOf);
  const stems = new Set(entries.filter((entry) => !isDocument(entry)).map(stemOf));
  const students = new Map<unknown, Student>();
  const ignored: Entry[] = [];
  for (const entry of entries) {
    const parts = partsOf(entry);
    const isAside =
      isDocument(entry) && (isFromPlatform || entry.name.startsWith(".") || stems.has(stemOf(entry)));
    if (isSystemFile(entry) || TOOL_FOLDER.test(entry.name) || (parts === undefined && isAside)) {
      ignored.push(entry);
      continue;
    }
    const plain = stemOf(entry).slice(entry.name.startsWith(prefix) ? prefix.length : 0);
    const { student = "", anonymous, id = anonymous ?? "" } = parts ?? { id: plain, student: plain };
    const key = parts === undefined ? entry : `${id} ${student}`;
    const ownName = entry.kind === "folder" ? "" : (parts?.["ownName"] ?? entry.name);
    students.set(key, { id, student, uploads: [...(students.get(key)?.uploads ?? []), { entry, ownName }] });
  }
  return { students: [...students.values()], ignored };
}

/** Whether a student's name comes from a learning platform, which exports nothing but hand-ins. */
export const isEnrolled = ({ uploads }: Student): boolean => uploads.some(({ entry }) => partsOf(entry));
