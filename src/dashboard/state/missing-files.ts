/** Gets the users' files that a link or journal names and this tab lacks: from the link itself, from the examples, from saved work, or from the user. */

import { ATTACHMENT_BYTES_MAX } from "#beam/base/index.ts";
import { givenNameOf, referencesIn } from "#beam/world/attachments.ts";
import { attachExample } from "#catalog/examples/texts.ts";
import { attach } from "#worker/attachments/attach.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import { tryLoadCode } from "#worker/load-code.ts";
import { codeIn } from "#worker/user-code.ts";
import { readLinkFile } from "./link-files.ts";
import {
  completeFromFolder,
  completeFromSavedWork,
  describeLackingFiles,
  keepPartialProject,
} from "./partial-projects.ts";
import { type Item, itemsOfFiles } from "./project-files.ts";
import { addNotice, type UiStore } from "./ui-store.ts";
import type { Address } from "./url-state.ts";

function takeLinkFiles({ files = [], parameters }: Address): readonly string[] {
  for (const text of files.map((packed) => readLinkFile(packed) ?? "")) {
    attach("file", text);
    keepPartialProject(codeIn(parameters) ?? "", text);
  }
  for (const reference of referencesIn(parameters)) attachExample(reference);
  return referencesIn(parameters).filter((reference) => storedBytes(reference) === undefined);
}

/** Takes from the user's saved work what the link does not carry. */
export async function loadSavedFiles(address: Address): Promise<void> {
  const missing = takeLinkFiles(address);
  if (missing.length === 0) return;
  const saved = await tryLoadCode(() => import("./saved/saved-work.ts"));
  if (!saved.ok) return;
  for (const reference of missing)
    if (!(await saved.value.loadSavedFile(reference))) await completeFromSavedWork(reference, saved.value);
}

/** What the notice asks for: one file, or the folder of a project whose git-ignored files are lacking. */
interface Wanted {
  readonly isFolder: boolean;
  readonly label: string;
  readonly request: string;
  readonly ifCancelled: string;
  readonly ifDifferent: (given: string) => string;
  readonly storeIfSame: (items: readonly Item[]) => Promise<boolean>;
}

function describeWanted(reference: string, address: Address): Wanted {
  const lacking = describeLackingFiles(reference);
  if (lacking !== undefined)
    return {
      isFolder: true,
      label: "Choose the project's folder…",
      request: `This run needs ${lacking}. Choose or drop the project's folder to open the run.`,
      ifCancelled: `The run was not opened: it needs ${lacking}.`,
      ifDifferent: (given) =>
        `${given} does not have ${lacking} with the content that this run was made with.`,
      storeIfSame: (items) => completeFromFolder(reference, items).catch(() => false),
    };
  const name = givenNameOf(reference);
  return {
    isFolder: false,
    label: "Choose the file…",
    request: `This run was made with the file ${name}, which is not included. Choose or drop it to open the run.`,
    ifCancelled: `The run was not opened: it needs the file ${name}.`,
    ifDifferent: (given) => `${given} does not have the content of ${name} that this run was made with.`,
    async storeIfSame(items) {
      for (const item of items) {
        const file = "file" in item ? await item.file().catch(() => undefined) : undefined;
        if (file !== undefined && (await storeIfSame(file, reference, address))) return true;
      }
      return false;
    },
  };
}

/** Takes dropped files for the run that a notice asks about. False if they are not meant for it. */
let takeDropped: ((items: readonly Item[]) => Promise<boolean>) | undefined;

export async function offerToWaitingRun(items: readonly Item[]): Promise<boolean> {
  return (await takeDropped?.(items)) === true;
}

/**
 * True when all files are here now. Otherwise a notice asks for the first one, and `retry` follows once it is given.
 * With `coversPage` the notice takes the place of the page.
 */
export function obtainFiles(
  address: Address,
  uiStore: UiStore,
  retry: () => void,
  coversPage: boolean,
): boolean {
  const [missing] = takeLinkFiles(address);
  if (missing === undefined) return true;
  const wanted = describeWanted(missing, address);
  let asked = "";
  const withdraw = (): void =>
    uiStore.setState(({ notices }) => ({ notices: notices.filter(({ text }) => text !== asked) }));
  const ask = (text: string): void => {
    withdraw();
    asked = text;
    const press = (): void => choose(wanted.isFolder, (items) => void take(items, true));
    addNotice(uiStore, "problem", text, { label: wanted.label, press });
    uiStore.setState(({ notices }) => ({
      notices: notices.map((one) =>
        one.text === text ? { ...one, coversPage, isAboutRun: coversPage } : one,
      ),
    }));
  };
  const take = async (items: readonly Item[], isMeant: boolean): Promise<boolean> => {
    const [first] = items;
    if (first !== undefined && (await wanted.storeIfSame(items))) {
      withdraw();
      retry();
      return true;
    }
    if (isMeant) ask(first === undefined ? wanted.ifCancelled : wanted.ifDifferent(first.name));
    return isMeant;
  };
  const looksWanted = (item: Item): boolean =>
    wanted.isFolder ? "list" in item : item.name === givenNameOf(missing);
  takeDropped = async (items) =>
    uiStore.getState().notices.some(({ text }) => text === asked) && take(items, items.some(looksWanted));
  ask(wanted.request);
  return false;
}

async function storeIfSame(file: File, reference: string, { parameters = {} }: Address): Promise<boolean> {
  if (file.size > ATTACHMENT_BYTES_MAX) return false;
  const bytes = await file.arrayBuffer().catch(() => new ArrayBuffer(0));
  const reader = await tryLoadCode(() => import("#worker/attachments/recorded-text.ts"));
  const text = reader.ok
    ? await reader.value.recordedTextOf(new Uint8Array(bytes), reference, parameters)
    : undefined;
  if (text !== undefined) attach(file.name, text);
  return text !== undefined;
}

function choose(webkitdirectory: boolean, then: (items: readonly Item[]) => void): void {
  const input = Object.assign(document.createElement("input"), { type: "file", webkitdirectory });
  input.addEventListener("change", () => then(itemsOfFiles([...(input.files ?? [])])));
  input.addEventListener("cancel", () => then([]));
  input.click();
}
