/**
 * Saves the trained model with its report, and the model file and rows of the Predict tab, and opens them again after a
 * reload or from the list of saved work. Predictions are computed again.
 *
 * Invariant: what the user trains or drops while a saved item is being read is not replaced by it.
 */

import { ATTACHMENT_BYTES_MAX } from "#beam/base/index.ts";
import { referencesIn } from "#beam/world/attachments.ts";
import { uiStore } from "#dashboard/state/hooks.ts";
import { type DataRequest, useDataRequest } from "#dashboard/state/saved/data-requests.ts";
import { hashOfBytes, hashOfJson, type Item, type ItemContent } from "#dashboard/state/saved/items.ts";
import { findFile, findItem, loadSavedFile, saveItem } from "#dashboard/state/saved/saved-work.ts";
import { remember, setAtRisk } from "#dashboard/state/saved/tab.ts";
import { noteDeliberateSave } from "#dashboard/state/storage/persistence.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { METRIC_TITLES, metricText, otherSplitsText } from "#ml/scoring/index.ts";
import type { ReadingChoice } from "#worker/attachments/table-name.ts";
import { migrateModelBytes } from "#worker/attachments/unrecorded-encodings.ts";
import { openModel, openTable, usePrediction } from "./prediction-store.ts";
import { type TrainedModel, useTraining } from "./training-store.ts";

const SLOTS = ["model", "modelFile", "rows"] as const;

/** These are not saved again, which would also undo their deletion in another tab. */
const restored = new WeakSet<Blob>();

useTraining.subscribe(({ progress, trained }, before) => {
  if (trained !== null && trained !== before.trained) {
    const { json, ...data } = trained;
    const { metric, test, report, split } = data.result;
    const scores = `${metricText(metric, test)} on the test rows${otherSplitsText(report)}`;
    const verdict = report.verdict.tone === "bad" ? `. ${report.verdict.text}` : "";
    const detail = `Predicts ${report.target}. Split ${split}. ${METRIC_TITLES[metric]}: ${scores}${verdict}`;
    void save(json, { kind: "model", title: `Model trained on ${data.name}`, detail, data });
  }
  setAtRisk(useTraining, progress !== null);
});

usePrediction.subscribe(({ model, table, choice }, before) => {
  if (model !== null && model !== before.model) {
    const detail = `Predicts ${model.facts.target}`;
    if (model.json === useTraining.getState().trained?.json) remember("modelFile", undefined);
    else void save(model.json, { kind: "modelFile", title: model.origin, detail, data: {} });
  }
  const isReadAgain =
    table !== null && table === before.table && hashOfJson(choice) !== hashOfJson(before.choice);
  if (isReadAgain) restored.delete(table);
  if (table !== null && (table !== before.table || isReadAgain))
    void save(table, { kind: "rows", title: table.name, detail: "", data: choice });
});

async function save(file: Blob, content: Omit<ItemContent, "key" | "files">): Promise<void> {
  if (restored.has(file)) return;
  const { kind, title, data } = content;
  const refuse = (cause: string): void => {
    remember(kind, undefined);
    addNotice(uiStore, "problem", `${title} is not saved, because ${cause}. Choose it again after a reload.`);
  };
  if (file.size > ATTACHMENT_BYTES_MAX) return refuse(`it has more than ${ATTACHMENT_BYTES_MAX / 1e6} MB`);
  // The user has trained this model, or chosen this file.
  noteDeliberateSave();
  setAtRisk(file, true);
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const reference = `${kind}@${await hashOfBytes(bytes)}`;
    const key = `${kind}.${hashOfJson([reference, title, data])}`;
    saveItem({ ...content, key, files: [reference] }, { files: [{ reference, bytes }], isImmutable: true });
    remember(kind, key);
  } catch {
    refuse("it could not be read");
  } finally {
    setAtRisk(file, false);
  }
}

export function useSavedModels(): void {
  useDataRequest(SLOTS, open);
}

interface Found {
  readonly item: Item;
  readonly file: File;
}

async function open(request: DataRequest): Promise<void> {
  const [training, prediction] = [useTraining.getState(), usePrediction.getState()];
  const [model, modelFile, rows] = await Promise.all(SLOTS.map((kind) => find(kind, request[kind])));
  const trained = model && { ...(model.item.data as Omit<TrainedModel, "json">), json: model.file };
  // "Keep the trees" trains on the table again.
  await Promise.all(referencesIn(trained?.order.parameters).map(loadSavedFile));
  if (useTraining.getState().trained !== training.trained) return;
  if (trained !== undefined) useTraining.setState({ trained });
  const now = usePrediction.getState();
  const isModelChosen = now.model !== prediction.model || now.progress !== null;
  const isTableChosen = now.table !== prediction.table;
  const use = (found: Found | undefined): void => found && remember(found.item.kind, found.item.key);
  use(model);
  if (!isModelChosen) {
    use(modelFile);
    if (modelFile !== undefined) void openModel(modelFile.file, modelFile.item.title);
    else if (trained !== undefined) void openModel(trained.json, `trained on ${trained.name}`);
  }
  if (rows === undefined || isTableChosen || isModelChosen) return;
  use(rows);
  const choice = rows.item.data as ReadingChoice;
  // The rows are the tab's table even if they cannot be read, so that they wait for their encoding or another model.
  usePrediction.setState({ table: rows.file, choice, predictions: null });
  await openTable(rows.file, undefined, choice);
}

/** Undefined if the item has been deleted, or cannot be read, which its tab then says. */
async function find(kind: (typeof SLOTS)[number], key: string | undefined): Promise<Found | undefined> {
  if (key === undefined) return undefined;
  const refuse = (cause: string): undefined => {
    const problem = `The saved ${kind === "rows" ? "rows were" : "model was"} not opened. ${cause.replace(/\.$/, "")}`;
    if (kind === "model") useTraining.setState({ problem });
    else usePrediction.setState({ problem });
  };
  const found = await findItem(key);
  if (!found.ok) return refuse(found.error);
  const item = found.value;
  if (item?.kind !== kind) return undefined;
  const stored = await findFile(item.files[0] ?? "");
  if (stored === undefined) return refuse("Its file is damaged");
  const bytes = kind === "modelFile" ? migrateModelBytes(stored.bytes) : stored.bytes;
  const file = new File([bytes as Uint8Array<ArrayBuffer>], item.title);
  restored.add(file);
  return { item, file };
}
