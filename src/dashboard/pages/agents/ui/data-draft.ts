/**
 * The table that the user is preparing. It outlives the dialog, so that a look at another page loses nothing.
 *
 * Invariant: a file replaces the draft only once it has been read.
 */

import { create } from "zustand";
import type { Result } from "#beam/base/index.ts";
import { givenNameOf } from "#beam/world/attachments.ts";
import { READER_VERSION, type TableSettings, UNRECORDED_READER } from "#ml/learning/index.ts";
import type { TableLines, TablePreview } from "#ml/tables/index.ts";
import { type OpenTable, openTable } from "#worker/attachments/open-table.ts";
import { storeAttachment } from "#worker/attachments/store.ts";
import type { WorkbookFacts } from "#worker/attachments/table-file.ts";
import type { ReadingChoice } from "#worker/attachments/table-name.ts";
import { loadResource } from "#worker/resources.ts";
import { noteDeliberateSave } from "../../../state/storage/persistence.ts";

export type DataTab = "data" | "model" | "predict";

type Settings = Required<TableSettings> & { readonly tableReader: number };

interface Draft {
  readonly tab: DataTab;
  /** The name of a file that is being read. */
  readonly opening: string | null;
  /** Why the last file could not be read. */
  readonly refusal: string | null;
  /** That file and how it was read, if other lines or another encoding may help. */
  readonly refused: { readonly file: File; readonly choice: ReadingChoice } | null;
  /** Empty while there is no file. */
  readonly name: string;
  /** The value for the parameter `data`. */
  readonly data: string;
  /** Null unless the table is a sheet of a workbook that this tab has read. */
  readonly workbook: WorkbookFacts | null;
  /** What was changed or assumed when this tab took the file in. */
  readonly fileNotes: readonly string[];
  readonly choice: ReadingChoice;
  /** Where its names and data are, as chosen or detected. */
  readonly lines: TableLines | undefined;
  /** Empty for a saved or shipped table, whose skipped lines are gone. */
  readonly firstLines: readonly string[];
  readonly settings: Settings;
  readonly preview: TablePreview | null;
  readonly isBusy: boolean;
  /** What is wrong with the settings. */
  readonly problem: string | null;
}

export const DEFAULT_SETTINGS: Settings = {
  target: "",
  types: "",
  decimal: "auto",
  splitSeed: 1,
  header: "auto",
  split: "auto",
  tableReader: READER_VERSION,
};

export const useDraft = create<Draft>(() => ({
  tab: "data",
  opening: null,
  refusal: null,
  refused: null,
  name: "",
  data: "",
  workbook: null,
  fileNotes: [],
  choice: {},
  lines: undefined,
  firstLines: [],
  settings: DEFAULT_SETTINGS,
  preview: null,
  isBusy: false,
  problem: null,
}));

let table: OpenTable | undefined;
let candidate: OpenTable | undefined;
/** The file of `table`, for the choice of another sheet or header. Undefined if its text was attached already. */
let source: Blob | undefined;
/** Counts the files that were opened, so that a slow one cannot replace a later one. */
let opened = 0;

export function openTab(tab: DataTab): void {
  useDraft.setState({ tab });
}

function begin(name: string): number {
  candidate?.close();
  useDraft.setState({ opening: name, refusal: null });
  return ++opened;
}

function refuse(name: string, cause: string, refused: Draft["refused"] = null): void {
  candidate?.close();
  useDraft.setState({ opening: null, refused, refusal: `${name}: ${cause}` });
}

/** `known` is the file's name as a resource, if it has one already. */
async function read(
  name: string,
  file: Blob,
  settings: Settings,
  {
    known,
    sheet,
    ...choice
  }: ReadingChoice & { readonly known?: string; readonly sheet?: string | undefined } = {},
): Promise<void> {
  candidate = openTable(name, file, {
    sheet,
    ...choice,
    header: settings.header,
    isAttached: known !== undefined,
  });
  const attachment = await candidate.attachment;
  if (!attachment.ok) {
    const mayHelp =
      file !== source &&
      ((choice.lines ?? choice.encoding) !== undefined || /^line \d|header/.test(attachment.error));
    return refuse(name, attachment.error, mayHelp && file instanceof File ? { file, choice } : null);
  }
  table?.close();
  [table, candidate] = [candidate, undefined];
  const data = known ?? storeAttachment(attachment.value);
  source = known === undefined ? file : undefined;
  const { workbook = null, notes: fileNotes } = attachment.value;
  useDraft.setState({
    opening: null,
    refused: null,
    name,
    data,
    workbook,
    fileNotes,
    choice,
    lines: attachment.value.lines,
    firstLines: source === undefined ? [] : attachment.value.firstLines,
    preview: null,
    problem: null,
  });
  await changeSettings(settings);
}

export function openFile(file: File, choice: ReadingChoice = {}): Promise<void> {
  noteDeliberateSave();
  begin(file.name);
  return read(file.name, file, { ...DEFAULT_SETTINGS, header: headerFor(choice.lines) }, choice);
}

function headerFor(lines: TableLines | undefined): string {
  if (lines === undefined) return "auto";
  return lines.header === 0 ? "no" : "yes";
}

/** Reads the file again. The target and the corrections stay if the columns keep their names. */
export async function chooseReading(choice: ReadingChoice): Promise<void> {
  const { settings, choice: before } = useDraft.getState();
  const { target, types, split } = settings;
  const header = choice.encoding === before.encoding ? headerFor(choice.lines) : settings.header;
  const [file, names] = [source, columnNames()];
  await chooseHeader(header, choice);
  if (source === file && columnNames() === names) await changeSettings({ target, types, split });
}

function columnNames(): string {
  return JSON.stringify(useDraft.getState().preview?.columns.map(({ name }) => name) ?? []);
}

export async function openSheet(sheet: string): Promise<void> {
  const { name } = useDraft.getState();
  if (source === undefined) return;
  begin(name);
  await read(name, source, DEFAULT_SETTINGS, { sheet });
}

/** The columns get other names, to which the target and the corrections do not apply. */
export async function chooseHeader(header: string, chosen?: ReadingChoice): Promise<void> {
  const { name, workbook, settings, choice } = useDraft.getState();
  const change = { header, target: "", types: "", split: "auto" };
  // The choice also undoes what was made of the first rows when the file was taken in.
  if (source === undefined) return changeSettings(change);
  begin(name);
  await read(
    name,
    source,
    { ...settings, ...change },
    { sheet: workbook?.sheet, ...(chosen ?? { encoding: choice.encoding }) },
  );
}

/** A shipped file, or one that this tab holds. */
export async function openResource(data: string, settings: Settings): Promise<void> {
  const name = givenNameOf(data);
  const mine = begin(name);
  const bytes = await loadResource(data).catch(() => undefined);
  if (mine !== opened) return;
  if (bytes === undefined) return refuse(name, "it could not be loaded; check the connection");
  await read(name, new Blob([bytes as Uint8Array<ArrayBuffer>]), settings, { known: data });
}

/** `find` makes the file available and resolves to its settings. It is overtaken by a file that is chosen meanwhile. */
export async function openSaved(
  find: () => Promise<Result<Pick<Draft, "data" | "settings"> | null>>,
): Promise<void> {
  const mine = begin("the saved table");
  const found = await find();
  if (mine !== opened) return;
  if (!found.ok) return refuse("The saved table", found.error);
  if (found.value === null) return useDraft.setState({ opening: null });
  const defaults = { ...DEFAULT_SETTINGS, tableReader: UNRECORDED_READER };
  await openResource(found.value.data, { ...defaults, ...found.value.settings });
}

export async function changeSettings(change: Partial<Settings>): Promise<void> {
  const settings = { ...useDraft.getState().settings, ...change };
  useDraft.setState({ settings, isBusy: true });
  const preview = await table?.preview(settings);
  if (preview === undefined || useDraft.getState().settings !== settings) return;
  if (preview.ok) useDraft.setState({ preview: preview.value, problem: null, isBusy: false });
  else useDraft.setState({ problem: preview.error, isBusy: false });
}
