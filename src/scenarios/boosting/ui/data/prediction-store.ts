/**
 * The model and the table of the Predict tab. They outlive the dialog.
 *
 * Invariants
 * - A file that cannot be read replaces nothing.
 * - `predictions` are those of `model` for `table`.
 */

import { create } from "zustand";
import type { ReadingChoice } from "#worker/attachments/table-name.ts";
import { checkModel, type ModelFacts, type Predictions, predictTable } from "./predict-in-worker.ts";

export interface Model {
  /** The model file's name, or which table it was trained on. */
  readonly origin: string;
  readonly json: Blob;
  readonly facts: ModelFacts;
}

interface PredictionState {
  readonly model: Model | null;
  /** It may come before the model. */
  readonly table: File | null;
  /** The user's choice for `table`. */
  readonly choice: ReadingChoice;
  /** The last file, if it could not be read. Other lines or another encoding may help. */
  readonly refused: { readonly table: File; readonly choice: ReadingChoice } | null;
  readonly predictions: Predictions | null;
  readonly progress: { readonly text: string; readonly share: number | undefined } | null;
  readonly problem: string | null;
}

export const usePrediction = create<PredictionState>(() => ({
  model: null,
  table: null,
  choice: {},
  refused: null,
  predictions: null,
  progress: null,
  problem: null,
}));

/** A table that is dropped while the model is being read waits for it, so the two are cancelled separately. */
let reading = new AbortController();
let predicting = new AbortController();
let pending: { readonly table: File | null; readonly choice?: ReadingChoice } | null = null;

export function cancelPrediction(): void {
  reading.abort();
  predicting.abort();
  pending = null;
  usePrediction.setState({ progress: null });
}

export async function openModel(json: Blob, origin: string): Promise<void> {
  reading.abort();
  predicting.abort();
  reading = new AbortController();
  pending ??= { table: null };
  usePrediction.setState({ progress: { text: "Reading the model…", share: undefined }, problem: null });
  const facts = await checkModel(json, reading.signal);
  const { model: before, table: shown, choice: shownChoice, refused } = usePrediction.getState();
  // Rows that lack a column of one model may suit the next.
  const waiting = shown === null && refused !== null ? refused : { table: shown, choice: shownChoice };
  const { table, choice = {} } = pending?.table ? pending : waiting;
  pending = null;
  if (!facts.ok) {
    const problem = `${origin}: ${facts.error}`;
    return usePrediction.setState({ problem, progress: null, table: before === null ? table : shown });
  }
  usePrediction.setState({ model: { origin, json, facts: facts.value }, predictions: null, progress: null });
  if (table !== null) await openTable(table, undefined, choice);
}

export async function openTable(table: File, sheet?: string, choice: ReadingChoice = {}): Promise<void> {
  const { model } = usePrediction.getState();
  if (pending !== null) {
    pending = { table, choice };
    return;
  }
  if (model === null) return usePrediction.setState({ table, choice, problem: null });
  predicting.abort();
  predicting = new AbortController();
  const onProgress = (share: number): void =>
    usePrediction.setState({ progress: { text: `Predicting for ${table.name}…`, share }, problem: null });
  onProgress(0);
  const result = await predictTable(
    { model: model.json, table, sheet, ...choice },
    predicting.signal,
    onProgress,
  );
  const outcome = result.ok
    ? { table, choice, refused: null, predictions: result.value }
    : { refused: { table, choice }, problem: `${table.name}: ${result.error}` };
  usePrediction.setState({ ...outcome, progress: null });
}

export function takeFiles(files: readonly File[]): void {
  const isModel = ({ name }: File): boolean => /\.json$/i.test(name);
  const [model, table] = [files.find(isModel), files.find((file) => !isModel(file))];
  if (model !== undefined) void openModel(model, model.name);
  if (table !== undefined) void openTable(table);
}
