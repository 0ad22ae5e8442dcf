/** Makes drafts of dropped or chosen files, and shows them: Elixir in the Playground, others in the editor. Several Elixir files become one draft, a bundle. */

import { decodeFile, err, INPUT_LIMITS, ok, type Result } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import type { Place } from "#elixir/diagnosis/report.ts";
import { bundleOf, fileOffsetsOf } from "#elixir/project/bundle.ts";
import { isElixirFile, isErlangFile } from "#elixir/project/files.ts";
import { projectIn } from "#worker/diagnosis/projects.ts";
import { tryLoadCode } from "#worker/load-code.ts";
import { sourceFileName } from "#worker/session-file.ts";
import type { UserCode } from "#worker/user-code.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { type Item, itemsOfFiles, readProject } from "../../state/project-files.ts";
import { watchRun } from "../../state/run-store.ts";
import { findOwnSolution } from "../../state/saved/lab-storage.ts";
import { noteDeliberateSave } from "../../state/storage/persistence.ts";
import { addNotice, dismissNotice } from "../../state/ui-store.ts";
import { NOTEBOOK_ENDING, whyNotebookTooLarge } from "../notebook/notebook-file.ts";
import { openPlayground } from "../opening/open-playground.ts";
import {
  draftStore,
  importDraft,
  keepDraft,
  openDraft,
  openDraftOfRun,
  requestRun,
  templateOf,
} from "./drafts.ts";
import { languageOf } from "./languages.ts";

function showEditor(): void {
  uiStore.getState().codeOffer?.decide(false);
  uiStore.setState({ editorOpen: true });
}

export function runTemplate(fileName: string): void {
  requestRun(fileName);
  showEditor();
  noticeOwnVersion(fileName);
}

/** Opens the editor on the code of the open run. A lab's solution has a draft of its own, which the editor finds. */
export function showCodeOfRun(code: string): void {
  if (findOwnSolution(code) === undefined) {
    openDraftOfRun(code);
    noticeOwnVersion(draftStore.getState().open);
  }
  uiStore.setState({ editorOpen: true });
}

/**
 * A draft of a template's name takes its place, so the user is told, and can run the original as a new draft. The notice goes
 * when a run of anything else opens.
 */
function noticeOwnVersion(fileName: string): void {
  const original = templateOf(fileName);
  if (original === undefined || original === draftStore.getState().files[fileName]) return;
  const text = `This is your own version of ${fileName}, which this browser has saved.`;
  addNotice(uiStore, "info", text, {
    label: "Run the original",
    press: () => runTemplate(keepDraft(fileName, original)),
  });
  const stop = runStore.subscribe(({ opened, code = "" }, before) => {
    if (opened === before.opened || sourceFileName(fileNameOf(code)) === fileName) return;
    stop();
    for (const one of uiStore.getState().notices) if (one.text === text) dismissNotice(uiStore, one.id);
  });
}

async function readElixir(items: readonly Item[]): Promise<Result<UserCode>> {
  const project = await readProject(items);
  if (!project.ok) return project;
  const { name } = project.value;
  const reader = await tryLoadCode(() => import("../../state/dropped-checkout.ts"));
  const checkout = reader.ok ? await reader.value.withCheckout(items, project.value.files) : reader;
  if (!checkout.ok) return checkout;
  const files = checkout.value;
  const [first] = files;
  return ok(
    files.length === 1 && first?.file === name
      ? { fileName: name, text: first.text }
      : { fileName: `${name}.ex`, text: bundleOf(files) },
  );
}

async function readZip(file: File): Promise<Result<UserCode>> {
  const reader = await tryLoadCode(() => import("./zipped-folder.ts"));
  const folder = reader.ok ? await reader.value.folderOfZip(file) : reader;
  return folder.ok ? readElixir([folder.value]) : folder;
}

async function readCode(items: readonly Item[]): Promise<Result<UserCode>> {
  const [item] = items;
  const isProject = items.some((one) => "list" in one || isElixirFile(one.name) || isErlangFile(one.name));
  if (isProject || item === undefined || "list" in item) return readElixir(items);
  if (items.length > 1) return err("only Elixir code can have several files");
  const file = await item.file().catch(() => undefined);
  if (file !== undefined && /\.zip$/i.test(item.name)) return readZip(file);
  if ((file?.size ?? 0) > INPUT_LIMITS.bytes) return err(`it is larger than ${INPUT_LIMITS.bytes / 1e6} MB`);
  const bytes = await file?.arrayBuffer().catch(() => undefined);
  if (bytes === undefined) return err("it cannot be read");
  // A notebook is downloaded as it came.
  const text = decodeFile(new Uint8Array(bytes), { keepsByteOrderMark: NOTEBOOK_ENDING.test(item.name) });
  return text.ok ? ok({ fileName: item.name.replace(NOTEBOOK_ENDING, ".livemd"), text: text.value }) : text;
}

async function whyTooLarge(item: Item | undefined): Promise<string | undefined> {
  if (item === undefined || "list" in item || !NOTEBOOK_ENDING.test(item.name)) return undefined;
  return whyNotebookTooLarge(item.name, (await item.file().catch(() => undefined))?.size ?? 0);
}

export async function openItems(items: readonly Item[]): Promise<void> {
  const isCurrent = watchRun(runStore);
  const tooLarge = await whyTooLarge(items[0]);
  if (tooLarge !== undefined) return addNotice(uiStore, "problem", tooLarge);
  const code = await readCode(items);
  if (!code.ok) {
    const what = items.length === 1 ? `${items[0]?.name} was` : "The files were";
    return addNotice(uiStore, "problem", `${what} not opened: ${code.error}.`);
  }
  noteDeliberateSave();
  if (!isCurrent()) {
    const name = keepDraft(code.value.fileName, code.value.text);
    return addNotice(uiStore, "info", `${name} is now among your drafts, in the editor.`);
  }
  if (languageOf(code.value.fileName) === "Elixir") return openPlayground(code.value);
  importDraft(code.value.fileName, code.value.text);
  showEditor();
}

export function openChosen(input: HTMLInputElement): void {
  const files = [...(input.files ?? [])];
  input.value = "";
  if (files.length > 0) void openItems(itemsOfFiles(files));
}

export const chooseFolder = (): void => choose({ webkitdirectory: true });

export const chooseFiles = (): void => choose({ multiple: true, accept: ".ex,.exs,.livemd,.zip" });

function choose(options: Partial<Pick<HTMLInputElement, "webkitdirectory" | "multiple" | "accept">>): void {
  const input = Object.assign(document.createElement("input"), { type: "file" }, options);
  input.onchange = () => openChosen(input);
  input.click();
}

/** By a project's text, the draft in which its findings open. It stays the same while the user works through them. */
let findingsDraft: { readonly text: string; readonly name: string } | undefined;

/** Shows a line of the open run's project, with a note beside it. */
export function openPlaceOfRun({ file, line }: Place, note: string): void {
  const project = projectIn(runStore.getState().assigns.run?.parameters);
  if (project === undefined) return;
  if (findingsDraft?.text !== project.text || !Object.hasOwn(draftStore.getState().files, findingsDraft.name))
    findingsDraft = { text: project.text, name: importDraft(project.fileName, project.text) };
  const { name } = findingsDraft;
  const text = draftStore.getState().files[name] ?? "";
  openDraft(name);
  draftStore.setState({ finding: { text, line: (fileOffsetsOf(name, text).get(file) ?? 0) + line, note } });
  showEditor();
}
