/** Sends dropped files where they belong: a journal to a run, chapters to the course, code to the Playground, the editor or the tree import, and a table or a model to the data dialog. */

import { CHAPTER_ENDING, LIST_FILE } from "#analysis/chapter-file.ts";
import { decodeFile, INPUT_LIMITS, type Result } from "#beam/base/index.ts";
import { loadChapterFiles, loadLabFiles, loadProgressFiles } from "#catalog/course/files.ts";
import { tryLoadCode } from "#worker/load-code.ts";
import { openJournal } from "../../parts/journal-input.tsx";
import { bindToRun } from "../../state/bound-session.ts";
import { uiStore } from "../../state/hooks.ts";
import { definesLab, placeOfLabFile } from "../../state/lab-file.ts";
import { FILE_BYTES_MAX } from "../../state/link-files.ts";
import { offerToWaitingRun } from "../../state/missing-files.ts";
import { openDataDialog } from "../../state/open-data-dialog.ts";
import { openLabs } from "../../state/open-labs.ts";
import { itemOfEntry } from "../../state/project-files.ts";
import { withCode } from "../../state/retry.ts";
import type { Session } from "../../state/session.ts";
import { importTree, TREE_PAGE } from "../../state/tree-import.ts";
import { addNotice } from "../../state/ui-store.ts";
import { NOTEBOOK_ENDING } from "../notebook/notebook-file.ts";
import { withEditor } from "./open-editor.ts";

export type Dropped = FileSystemEntry | File;

const CODE = /\.(exs?|erl|m?[tj]s|py|zip)$/i;

const TREE = /\.(exs?|erl|json)$/i;

const TABLE = /\.(csv|tsv|tab|txt|data?|xls[xm]?)$/i;

const MODEL_FORMAT = /"format"\s*:\s*"mabeam-model"/;
const JOURNAL_FIELD = /"journal"\s*:\s*\d/;
const JSON_ENDING = /\.json$/i;
const HEAD_BYTES = 1_000;

/** Only tells what kind of file it is; that kind's reader checks the encoding. Empty if the file cannot be read. */
function readHead(file: File, bytes: number): Promise<string> {
  return file
    .slice(0, bytes)
    .text()
    .catch(() => "");
}

async function readText(file: File): Promise<Result<string>> {
  return decodeFile(new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0))));
}

/** Returns false unless it is code, a folder or a tree. */
function takeCode(session: Session, dropped: readonly Dropped[]): boolean {
  const has = (names: RegExp): boolean =>
    dropped.some((one) => names.test(one.name) || ("isDirectory" in one && one.isDirectory));
  const items = dropped.map(itemOfEntry);
  const edit = (): void => void withEditor((editor) => editor.openItems(items));
  const { lens, editorOpen, playground } = uiStore.getState();
  if (lens !== TREE_PAGE || editorOpen || playground !== null || !has(TREE)) {
    if (has(CODE)) edit();
    return has(CODE);
  }
  void importTree(session, items);
  if (has(CODE))
    addNotice(
      uiStore,
      "info",
      "This page imports only the supervision tree. The Playground runs the code itself.",
      {
        label: "Open in the Playground",
        press: edit,
      },
    );
  return true;
}

/** A teacher's lab goes to its approval in the labs. Returns false for any other file. */
async function takeLab([file, ...others]: readonly File[]): Promise<boolean> {
  if (!file || others.length > 0 || !/\.m?[tj]s$/i.test(file.name) || file.size > FILE_BYTES_MAX)
    return false;
  const text = await readText(file);
  if (!text.ok || !definesLab(text.value)) return false;
  openLabs(placeOfLabFile(text.value));
  return true;
}

/** Trees and journals are JSON too. A damaged model is known by its name, so that the dialog can say what is wrong with it. */
async function isModel(file: File): Promise<boolean> {
  if (!JSON_ENDING.test(file.name)) return false;
  if (/^model\b/i.test(file.name)) return true;
  return MODEL_FORMAT.test(await readHead(file, HEAD_BYTES));
}

/** A journal may have any name, and its fields any order. A damaged one is known by its name, so that the reader can say what is wrong. */
async function isJournal(file: File): Promise<boolean> {
  const head = await readHead(file, HEAD_BYTES);
  if (MODEL_FORMAT.test(head) || CODE.test(file.name)) return false;
  if (/\bjournal\.json$/i.test(file.name)) return true;
  return /^\s*\{/.test(head) && JOURNAL_FIELD.test(await readHead(file, INPUT_LIMITS.bytes));
}

/** Opens the first journal. Returns false if there is none, or if it is only one of a project's files. */
async function takeJournal(session: Session, files: readonly File[]): Promise<boolean> {
  if (files.some(({ name }) => CODE.test(name))) return false;
  const journal = files[(await Promise.all(files.map(isJournal))).indexOf(true)];
  if (journal === undefined) return false;
  await openJournal(session, journal);
  const others = files.filter((file) => file !== journal).map(itemOfEntry);
  if (others.length > 0 && !(await offerToWaitingRun(others)))
    addNotice(uiStore, "info", `A journal opens alone, so only ${journal.name} was read.`);
  return true;
}

/** The labs take every file, and the course takes JSON as a progress file. Returns false for the rest. */
async function takeOnScreen(files: readonly File[]): Promise<boolean> {
  const { labs, course } = uiStore.getState();
  if (labs !== null && course === null) {
    await withCode("The labs", loadLabFiles, ({ takeLabFiles }) => takeLabFiles(files, labs.id ?? undefined));
    return true;
  }
  const records = course === null ? [] : files.filter(({ name }) => JSON_ENDING.test(name));
  for (const file of records)
    await withCode("The course", loadProgressFiles, ({ loadProgress }) => loadProgress(file));
  return records.length > 0;
}

/** Returns false unless a chapter names one of the files as its code. */
async function takeChapterCode(files: readonly File[]): Promise<boolean> {
  const hasChapter =
    uiStore.getState().course !== null || files.some(({ name }) => CHAPTER_ENDING.test(name));
  if (!hasChapter || !files.some(({ name }) => CODE.test(name))) return false;
  const course = await tryLoadCode(loadChapterFiles);
  return course.ok && course.value.takeCodeOfChapters(files);
}

/** A model or a journal in another encoding is not recognised. */
async function explainUnknown(file: File | undefined): Promise<string> {
  const name = file?.name ?? "";
  const text =
    file && JSON_ENDING.test(name) && file.size <= INPUT_LIMITS.bytes ? await readText(file) : undefined;
  if (text?.ok === false) return `${name} was not opened: ${text.error}.`;
  return `${name} is not in a format that this page reads. Drop a table as CSV or .xlsx, a model.json, a journal, a chapter as .md, or Elixir, TypeScript or Python code.`;
}

/** Returns the files for the data dialog, which is then open: a table, or a model with a table to predict for. */
export async function takeFiles(
  session: Session,
  dropped: readonly Dropped[],
  files: readonly File[],
): Promise<readonly File[]> {
  const bound = bindToRun(session);
  if (await offerToWaitingRun(dropped.map(itemOfEntry))) return [];
  if ((await takeJournal(bound, files)) || (await takeOnScreen(files))) return [];
  // Before the others, because its name may end as a chapter's or a table's does.
  const notebook = files.find(({ name }) => NOTEBOOK_ENDING.test(name));
  if (notebook !== undefined && !files.some(({ name }) => CODE.test(name))) {
    await withEditor((editor) => editor.openItems([itemOfEntry(notebook)]));
    return [];
  }
  // On the dashboard, a single text file is a table.
  const mayBeList = files.length > 1 || uiStore.getState().course !== null;
  const isOfCourse = ({ name }: File): boolean =>
    CHAPTER_ENDING.test(name) || (mayBeList && name === LIST_FILE);
  if (files.length > 0 && files.every(isOfCourse)) {
    await withCode("The course", loadChapterFiles, ({ takeChapterFiles }) => takeChapterFiles(files));
    return [];
  }
  if ((await takeChapterCode(files)) || (await takeLab(files))) return [];
  const hasModel = files.length <= 2 && (await Promise.all(files.map(isModel))).includes(true);
  if (!bound.isCurrent() || (!hasModel && takeCode(session, dropped))) return [];
  if (!hasModel && !TABLE.test(files[0]?.name ?? "")) {
    addNotice(uiStore, "problem", await explainUnknown(files[0]));
    return [];
  }
  await openDataDialog(bound);
  if (!bound.isCurrent()) return [];
  return hasModel ? files : files.slice(0, 1);
}
