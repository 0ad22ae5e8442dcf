/** The table that the user is preparing. It outlives the dialog, so that a look at another page loses nothing. */

import { create } from "zustand";
import { fileNameOf } from "../../../engine/world/attachments.ts";
import { type OpenTable, openTable } from "../../../host/attachments/open-table.ts";
import { storeAttachment } from "../../../host/attachments/store.ts";
import { loadResource } from "../../../host/resources.ts";
import type { TableSettings } from "../../../platform/mabeam/learning/index.ts";
import type { TablePreview } from "../../../platform/mabeam/tables/index.ts";

interface Draft {
  /** Empty while there is no file. */
  readonly name: string;
  /** The value for the parameter `data`, once the file is read. */
  readonly data: string;
  readonly settings: TableSettings;
  readonly preview: TablePreview | null;
  readonly isBusy: boolean;
  readonly problem: string | null;
}

export const DEFAULT_SETTINGS: TableSettings = { target: "", types: "", decimal: "auto", splitSeed: 1 };

const EMPTY: Draft = {
  name: "",
  data: "",
  settings: DEFAULT_SETTINGS,
  preview: null,
  isBusy: false,
  problem: null,
};

export const useDraft = create<Draft>(() => EMPTY);

let table: OpenTable | undefined;
/** Counts the files that were opened, so that a slow one cannot replace a later one. */
let opened = 0;

function begin(name: string): number {
  table?.close();
  useDraft.setState({ ...EMPTY, name, isBusy: true });
  return ++opened;
}

function fail(problem: string): void {
  useDraft.setState({ problem, isBusy: false });
}

/** `known` is the file's name as a resource, if it has one already. */
async function read(file: Blob, settings: TableSettings, known?: string): Promise<void> {
  table = openTable(useDraft.getState().name, file);
  const attachment = await table.attachment;
  if (!attachment.ok) return fail(attachment.error);
  useDraft.setState({ data: known ?? storeAttachment(attachment.value) });
  await changeSettings(settings);
}

export function openFile(file: File): Promise<void> {
  begin(file.name);
  return read(file, DEFAULT_SETTINGS);
}

/** A shipped file, or one that this tab holds. */
export async function openResource(data: string, settings: TableSettings): Promise<void> {
  const mine = begin(fileNameOf(data));
  const bytes = await loadResource(data).catch(() => undefined);
  if (mine !== opened) return;
  if (bytes === undefined) return fail("it could not be loaded; check the connection");
  await read(new Blob([bytes as Uint8Array<ArrayBuffer>]), settings, data);
}

export async function changeSettings(change: Partial<TableSettings>): Promise<void> {
  const settings = { ...useDraft.getState().settings, ...change };
  useDraft.setState({ settings, isBusy: true });
  const preview = await table?.preview(settings);
  if (preview === undefined || useDraft.getState().settings !== settings) return;
  if (preview.ok) useDraft.setState({ preview: preview.value, problem: null, isBusy: false });
  else fail(preview.error);
}
