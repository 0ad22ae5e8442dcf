/**
 * Saves and finds the results of Measure: sweeps, searches for good values, multi-seed runs and seed searches.
 *
 * Invariant: an item never changes, and its key ends in the hash of its data. So all tabs share it, and none replaces another's.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import { isReference } from "#beam/world/attachments.ts";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import type { ParameterSpec, Parameters } from "#beam/world/scenario.ts";
import type { RunSpec } from "#worker/compare-protocol.ts";
import { uiStore } from "../hooks.ts";
import { addNotice } from "../ui-store.ts";
import { hashOfJson, type Item, type MeasurementKind } from "./items.ts";
import { findItemsUnder, loadSavedFile, saveItem } from "./saved-work.ts";
import { remember } from "./tab.ts";

export interface Measurement {
  readonly kind: MeasurementKind;
  /** What it is found by. */
  readonly subject: unknown;
  readonly title: string;
  readonly detail: string;
  /** Of its runs. The files that they name are kept with it. */
  readonly parameters: Parameters;
  readonly data: object;
}

const OTHER_ENGINE = "These results were measured with another version. Running them again may give others.";

/** The item that the user has chosen under Saved work, until its page or panel takes it. */
export const chosenMeasurement: StoreApi<{ readonly item: Item | null }> = createStore(() => ({
  item: null,
}));

/** Keys that earlier releases have stored lack these parameters, so a key names one only if it differs from its default. */
const LATER_PARAMETERS: readonly string[] = ["approvedRange"];

/**
 * A key for a run, whose parameters must include the defaults. It survives reopening the run from its link, which may reorder
 * fields and drop default values.
 */
export function identifyRun(
  { scenario, seed, parameters = {}, defects = [], inputs }: RunSpec,
  specs: readonly ParameterSpec[],
): string {
  const isImplied = ([name, value]: readonly [string, unknown]): boolean =>
    LATER_PARAMETERS.includes(name) && specs.some((spec) => spec.name === name && spec.initial === value);
  const named = Object.entries(parameters).filter((entry) => !isImplied(entry));
  const sorted = (fields: object): unknown => Object.entries(fields).sort();
  const actions = inputs.map(({ atUs, action }) => [atUs, sorted(action)]);
  return JSON.stringify([scenario, seed, named.sort(), defects, actions]);
}

const prefixOf = (kind: MeasurementKind, subject: unknown): string => `${kind}.${hashOfJson(subject)}.`;

export function saveMeasurement({ kind, subject, title, detail, parameters, data: own }: Measurement): void {
  // An embedded page has no list to delete it from.
  if (uiStore.getState().display.frame === "embed") return;
  const data = { ...own, engine: ENGINE_VERSION };
  const key = prefixOf(kind, subject) + hashOfJson(data);
  const files = Object.values(parameters).filter(isReference);
  remember(kind, key);
  saveItem({ key, kind, title, detail, files, data }, { isImmutable: true });
}

/** Newest first. */
export function findMeasurements(kind: MeasurementKind, subject: unknown): Promise<readonly Item[]> {
  return findItemsUnder(prefixOf(kind, subject));
}

/** The data of an item that is about to be shown. Its files become available, so that its runs can be opened. */
export function openMeasurement<Data>({ kind, key, files, data }: Item): Data {
  remember(kind, key);
  for (const file of files) void loadSavedFile(file);
  if ((data as { readonly engine: string }).engine !== ENGINE_VERSION)
    addNotice(uiStore, "info", OTHER_ENGINE);
  return data as Data;
}

/** Hands each chosen item of these kinds to `show` once, beginning with one that is waiting. Returns how to stop. */
export function followChosen(kinds: readonly MeasurementKind[], show: (item: Item) => void): () => void {
  const take = (): void => {
    const { item } = chosenMeasurement.getState();
    if (item === null || !kinds.some((kind) => kind === item.kind)) return;
    chosenMeasurement.setState({ item: null });
    show(item);
  };
  take();
  return chosenMeasurement.subscribe(take);
}
