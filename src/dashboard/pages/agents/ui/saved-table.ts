/** Saves the table of the data dialog with its settings, and opens it again after a reload or from the list of saved work. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { contentHashOf, isReference } from "#beam/world/attachments.ts";
import { counted } from "../../../parts/widgets/words.ts";
import { type DataRequest, useDataRequest } from "../../../state/saved/data-requests.ts";
import { findItem, loadSavedFile, saveItem } from "../../../state/saved/saved-work.ts";
import { remember } from "../../../state/saved/tab.ts";
import { type DataTab, type DEFAULT_SETTINGS, openSaved, openTab, useDraft } from "./data-draft.ts";

interface SavedTable {
  readonly data: string;
  readonly settings: typeof DEFAULT_SETTINGS;
}

const SLOTS = ["table", "dataTab"] as const;
const TABS: readonly DataTab[] = ["data", "model", "predict"];

useDraft.subscribe(({ tab, name, data, workbook, settings, preview }, before) => {
  if (tab !== before.tab) remember("dataTab", tab);
  // Settings that give no preview would leave no form to correct them in.
  if (preview === null || preview === before.preview) return;
  const key = `table.${contentHashOf(data)}`;
  const detail = [
    workbook && `Sheet ${workbook.sheet}`,
    counted(preview.rows, "row"),
    settings.target && `Target ${settings.target}`,
    settings.split !== "auto" && `Split ${settings.split}`,
  ]
    .filter(Boolean)
    .join(" · ");
  // The sample is shipped with the app, so nothing is lost without it.
  const isOwn = isReference(data);
  const table: SavedTable = { data, settings };
  saveItem(
    { key, kind: "table", title: name, detail, files: isOwn ? [data] : [], data: table },
    { isEssential: isOwn },
  );
  remember("table", key);
});

export function useSavedTable(): void {
  useDataRequest(SLOTS, open);
}

function open({ table, dataTab }: DataRequest): void {
  const tab = TABS.find((one) => one === dataTab);
  if (tab !== undefined) openTab(tab);
  if (table !== undefined) void openSaved(() => findTable(table));
}

async function findTable(key: string): Promise<Result<SavedTable | null>> {
  const found = await findItem(key);
  if (!found.ok) return err(found.error.replace(/^./, (first) => first.toLowerCase()).replace(/\.$/, ""));
  if (found.value?.kind !== "table") return ok(null);
  const { files, data } = found.value;
  const areLoaded = await Promise.all(files.map(loadSavedFile));
  return areLoaded.includes(false)
    ? err("its file is damaged; choose the file again")
    : ok(data as SavedTable);
}
