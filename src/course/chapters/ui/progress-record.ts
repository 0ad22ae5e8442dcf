/**
 * The one record of a reader's progress in chapters and labs, and its file.
 *
 * Invariants
 * - Loading a file takes nothing away: scores only rise, and where two drafts differ both are kept.
 * - A Check stays with its code, so a spare draft's score is not shown beside this browser's draft.
 * - Loading the same file again changes nothing.
 * - A teacher's lab in a file is only offered. It runs once the user has approved it in this browser.
 */

import * as v from "valibot";
import { err, ok, parseJson, type Result } from "#beam/base/index.ts";
import {
  type Checked,
  keep,
  keptStore,
  namesOf,
  type Records,
  readRecord,
  recordOf,
} from "#dashboard/state/saved/lab-storage.ts";
import { fieldsOf } from "#dashboard/state/storage/stored-record.ts";
import { lessonStore, mergeLessons, salvageLessons } from "../../migrations/ui/lesson-record.ts";
import { mergeChapter } from "../model/progress.ts";
import { courseStore, keepChapters, progressIn } from "./chapter-progress.ts";

const FORMAT = "mabeam-progress";
const VERSION = 1;

const CHAPTERS_SCHEMA = v.record(
  v.string(),
  v.object({
    read: v.array(v.string()),
    answers: v.record(v.string(), v.nullable(v.string())),
    solved: v.array(v.string()),
    code: v.record(v.string(), v.string()),
  }),
);

/** The lessons' fields are at the top, as in the files that hold nothing else. */
export function writeRecord(): string {
  const { chapters } = courseStore.getState();
  const labs = keptStore.getState().records;
  return JSON.stringify(
    { format: FORMAT, version: VERSION, ...lessonStore.getState(), chapters, labs },
    null,
    2,
  );
}

/**
 * **Save progress** writes `mabeam-progress.json`. Loading it keeps this browser's answers and drafts: a lab's other
 * code becomes a spare draft, and an exercise's is appended as a comment. A file that has only the lessons' fields, or
 * only `chapters`, is read too.
 *
 * @format Progress
 */
const RECORD = v.object({
  /** `"mabeam-progress"`. */
  format: v.optional(v.literal(FORMAT)),
  /** Currently 1. */
  version: v.optional(v.number(), VERSION),
  /**
   * `right` and `of` for each lesson that was taken in a release up to 0.7.0. Beside it are the `guesses`, by
   * lesson and question, or in an older file `open`, the last lesson with its guesses. The course shows both in the lesson's
   * section. Local storage has them in `mabeam.lessons`.
   */
  taken: v.optional(v.record(v.string(), v.unknown()), {}),
  /**
   * For each chapter: the sections `read`, `answers` by prediction, the exercises `solved`, and their `code`. A goal
   * that was met is in `solved`, as `goal:FIGURE`. Local storage has them [for each folder](docs/reference/formats.md#courses-in-the-browser).
   */
  chapters: v.optional(CHAPTERS_SCHEMA, {}),
  /** [The labs' records](docs/reference/formats.md#labs-in-the-browser), by their keys without `mabeam.labs.`. */
  labs: v.optional(v.record(v.string(), v.unknown()), {}),
});

export interface Merged {
  /** The labs, as `ID.LANGUAGE`, for which the file had other code than this browser. */
  readonly spareDrafts: readonly string[];
  readonly offeredLabs: number;
  /** How many lesson scores and lab records were left out. */
  readonly unreadable: number;
}

export function mergeRecord(text: string): Result<Merged> {
  const json = parseJson(text);
  if (!json.ok && /^\s*\{/.test(text)) return err(`it is not a whole JSON file (${json.error}).`);
  if (!json.ok)
    return err(
      "it is not a progress file, which Save progress writes. For a solution, press “Open file…” in its lab.",
    );
  const { version, taken, chapters } = fieldsOf(json.value);
  if (text.includes(`"${FORMAT}"`) && typeof version === "number" && version > VERSION)
    return err("it is from a newer version of the app.");
  if (taken === undefined && chapters === undefined) return err("it contains no progress.");
  const record = v.safeParse(RECORD, json.value);
  if (!record.success) return err(`it is damaged at “${v.getDotPath(record.issues[0])}”.`);
  const lessons = salvageLessons(json.value);
  if (taken !== undefined) lessonStore.setState(mergeLessons(lessonStore.getState(), lessons));
  const course = courseStore.getState();
  const merged = Object.entries(record.output.chapters).map(([id, other]) => [
    id,
    mergeChapter(progressIn(course, id), other),
  ]);
  keepChapters({ ...course.chapters, ...Object.fromEntries(merged) });
  const labs = mergeLabs(record.output.labs);
  const damagedScores = Object.keys(record.output.taken).length - Object.keys(lessons.taken).length;
  return ok({ ...labs, unreadable: labs.unreadable + damagedScores });
}

const own = <K extends keyof Records>(kind: K, name: string): Records[K] | undefined =>
  recordOf(keptStore.getState(), kind, name);

/** Keeps a record under the next free number, unless one with its text is there. */
function keepNumbered<K extends "spare" | "offered">(kind: K, name: string, record: Records[K]): boolean {
  const taken = namesOf(keptStore.getState(), kind).filter((other) => other.startsWith(`${name}.`));
  if (taken.some((other) => own(kind, other)?.text === record.text)) return false;
  let number = 1;
  while (taken.includes(`${name}.${number}`)) number++;
  keep(kind, `${name}.${number}`, record);
  return true;
}

/** Returns whether the text is new. A spare draft that is already there gets the Check that it lacks. */
function keepSpare(name: string, text: string, checked: Checked | undefined): boolean {
  const same = namesOf(keptStore.getState(), "spare").find(
    (other) => other.startsWith(`${name}.`) && own("spare", other)?.text === text,
  );
  if (same === undefined) return keepNumbered("spare", name, { text, checked });
  if (checked !== undefined && own("spare", same)?.checked === undefined)
    keep("spare", same, { text, checked });
  return false;
}

function mergeLabs(given: Readonly<Record<string, unknown>>): Merged {
  const records = Object.entries(given).flatMap(([key, fields]) => readRecord(key, fields) ?? []);
  const spareDrafts = new Set<string>();
  let offeredLabs = 0;
  const addDraft = (name: string, text: string, checked?: Checked): void => {
    const draft = own("draft", name);
    if (draft === undefined) keep("draft", name, { text });
    else if (draft.text !== text && keepSpare(name, text, checked)) spareDrafts.add(name);
  };
  const fileDrafts = new Map(
    records.flatMap((one) => (one.kind === "draft" ? [[one.name, one.record.text]] : [])),
  );
  const unnumbered = (name: string): string => name.replace(/\.\d+$/, "");
  // Progress first, since it asks which drafts this browser had. Then the drafts, which come before spare code.
  const order: readonly string[] = ["progress", "draft"];
  for (const entry of records.sort((a, b) => rank(order, a.kind) - rank(order, b.kind))) {
    const { kind, name, record } = entry;
    if (kind === "progress") keep(kind, name, mergeLabProgress(name, record));
    else if (kind === "draft") addDraft(unnumbered(name), record.text);
    else if (kind === "spare") addDraft(unnumbered(name), record.text, record.checked);
    else if (kind === "checked") {
      const checked = own(kind, name);
      const isOfDraft = [record.code, fileDrafts.get(name), undefined].includes(own("draft", name)?.text);
      if (checked === undefined && isOfDraft) keep(kind, name, record);
      else if (checked?.code !== record.code) addDraft(name, record.code, record);
    } else if (own("file", unnumbered(name))?.text !== record.text)
      offeredLabs += Number(keepNumbered("offered", unnumbered(name), record));
  }
  return {
    spareDrafts: [...spareDrafts],
    offeredLabs,
    unreadable: Object.keys(given).length - records.length,
  };
}

function rank(order: readonly string[], kind: string): number {
  return order.includes(kind) ? order.indexOf(kind) : order.length;
}

/** The lab opens in the language in which there is work. */
function mergeLabProgress(id: string, other: Records["progress"]): Records["progress"] {
  const known = own("progress", id) ?? other;
  const scores = [known.best, other.best].filter((best) => best !== null);
  return {
    language: own("draft", `${id}.${known.language}`) === undefined ? other.language : known.language,
    hints: Math.max(known.hints, other.hints),
    best: scores.length === 0 ? null : Math.max(...scores),
  };
}
