/** Lets the data dialog use the feature that trains and predicts, without either importing the other. */
import { type ComponentType, createContext } from "react";
import type { Parameters } from "#beam/world/scenario.ts";

/** The part of the data dialog that trains a model in the background and predicts with it. */
export interface ModelTools {
  /** `table` holds the parameters `data`, `target` and the others that say how the file is read. */
  readonly train: (table: Parameters) => void;
  /** Takes a model file, a table to predict for, or both. */
  readonly takeFiles: (files: readonly File[]) => void;
  readonly ModelTab: ComponentType<{ readonly openTab: (tab: "data" | "model" | "predict") => void }>;
  readonly PredictTab: ComponentType;
}

/** Provided by the feature's extension of the page. */
export const ModelToolsSlot = createContext<ModelTools | null>(null);
