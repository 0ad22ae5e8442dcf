/** Gets the users' files that a link or journal names and this tab lacks: from the link itself, from the examples, from saved work, or from the user. */

import { ATTACHMENT_BYTES_MAX } from "../../engine/base/index.ts";
import { fileNameOf, referencesIn } from "../../engine/world/attachments.ts";
import { attach } from "../../host/attachments/attach.ts";
import { storedBytes } from "../../host/attachments/store.ts";
import { attachExample } from "../../host/examples/texts.ts";
import { tryLoadCode } from "../../host/load-code.ts";
import { readLinkFile } from "./link-files.ts";
import { addNotice, type UiStore } from "./ui-store.ts";
import type { Address } from "./url-state.ts";

function takeLinkFiles({ files = [], parameters }: Address): readonly string[] {
  for (const packed of files) attach("file", readLinkFile(packed) ?? "");
  for (const reference of referencesIn(parameters)) attachExample(reference);
  return referencesIn(parameters).filter((reference) => storedBytes(reference) === undefined);
}

/** Takes from the user's saved work what the link does not carry. */
export async function loadSavedFiles(address: Address): Promise<void> {
  const missing = takeLinkFiles(address);
  if (missing.length === 0) return;
  const saved = await tryLoadCode(() => import("../saved/saved-work.ts"));
  if (saved.ok) await Promise.all(missing.map(saved.value.loadSavedFile));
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
  const name = fileNameOf(missing);
  let asked = "";
  const withdraw = (): void =>
    uiStore.setState(({ notices }) => ({ notices: notices.filter(({ text }) => text !== asked) }));
  const ask = (text: string): void => {
    withdraw();
    asked = text;
    const press = (): void => chooseFile((file) => void take(file));
    addNotice(uiStore, "problem", text, { label: `Choose ${name}…`, press });
    uiStore.setState(({ notices }) => ({
      notices: notices.map((one) =>
        one.text === text ? { ...one, coversPage, isAboutRun: coversPage } : one,
      ),
    }));
  };
  const take = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return ask(`The run was not opened: it needs the file ${name}.`);
    if (await storeIfSame(file, missing, address)) {
      withdraw();
      return retry();
    }
    ask(`${file.name} does not have the content of ${name} that this run was made with.`);
  };
  ask(`This run was made with the file ${name}, which is not included. Choose it to open the run.`);
  return false;
}

async function storeIfSame(file: File, reference: string, { parameters = {} }: Address): Promise<boolean> {
  if (file.size > ATTACHMENT_BYTES_MAX) return false;
  const bytes = await file.arrayBuffer().catch(() => new ArrayBuffer(0));
  const reader = await tryLoadCode(() => import("../../host/attachments/recorded-text.ts"));
  const text = reader.ok
    ? await reader.value.recordedTextOf(new Uint8Array(bytes), reference, parameters)
    : undefined;
  if (text !== undefined) attach(file.name, text);
  return text !== undefined;
}

function chooseFile(then: (file: File | undefined) => void): void {
  const input = Object.assign(document.createElement("input"), { type: "file" });
  input.addEventListener("change", () => then(input.files?.[0]));
  input.addEventListener("cancel", () => then(undefined));
  input.click();
}
