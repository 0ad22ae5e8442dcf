/**
 * Saves and finds the results of Measure: sweeps, searches for good values, multi-seed runs and seed searches.
 *
 * Invariant: an item never changes, and its key ends in the hash of its data. So all tabs share it, and none replaces another's.
 */

import * as v from "valibot";
import { createStore, type StoreApi } from "zustand/vanilla";
import { isReference } from "#beam/world/attachments.ts";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import { migrateParameters } from "#beam/world/migration.ts";
import { overridesIn } from "#beam/world/parameter-defaults.ts";
import type { ParameterSpec, Parameters } from "#beam/world/scenario.ts";
import type { RunSpec } from "#worker/compare-protocol.ts";
import { uiStore } from "../hooks.ts";
import { addNotice } from "../ui-store.ts";
import { hashOfJson, type Item, type MeasurementKind } from "./items.ts";
import { findItemsUnder, loadSavedFile, saveItem } from "./saved-work.ts";
import { remember } from "./tab.ts";

export interface Measurement {
  readonly kind: MeasurementKind;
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

const PARAMETER = v.tuple([v.string(), v.union([v.string(), v.number(), v.boolean()])]);
const RUN_KEY = v.pipe(v.string(), v.parseJson(), v.looseTuple([v.string(), v.number(), v.array(PARAMETER)]));

export interface RunIdentity {
  /** It survives reopening the run from its link, which may reorder fields and drop default values. */
  readonly key: string;
  /** Whether a stored key is that of this run. */
  readonly matches: (storedKey: string) => boolean;
}

/** A key names only the parameters that differ from their defaults, so a parameter that is added later does not change it. */
export function identifyRun(
  { scenario, seed, parameters = {}, defects = [], inputs }: RunSpec,
  specs: readonly ParameterSpec[],
): RunIdentity {
  const sorted = (fields: object): unknown => Object.entries(fields).sort();
  // A user's code is the default of its own parameter, but tells runs apart.
  const implied = specs.filter(({ initial }) => !isReference(initial));
  const listChanged = (given: Parameters): unknown =>
    sorted(overridesIn(implied, migrateParameters(specs, given)));
  const actions = inputs.map(({ atUs, action }) => [atUs, sorted(action)]);
  const key = JSON.stringify([scenario, seed, listChanged(parameters), defects, actions]);
  const matches = (storedKey: string): boolean => {
    const { success, output: fields } = v.safeParse(RUN_KEY, storedKey);
    // Up to 0.8.0, a key named every parameter.
    return success && JSON.stringify(fields.with(2, listChanged(Object.fromEntries(fields[2])))) === key;
  };
  return { key, matches };
}

export function saveMeasurement({ kind, title, detail, parameters, data: own }: Measurement): void {
  // An embedded page has no list to delete it from.
  if (uiStore.getState().display.frame === "embed") return;
  const data = { ...own, engine: ENGINE_VERSION };
  const key = `${kind}.${hashOfJson(data)}`;
  const files = Object.values(parameters).filter(isReference);
  remember(kind, key);
  saveItem({ key, kind, title, detail, files, data }, { isImmutable: true });
}

/** Newest first. */
export function findMeasurements(kind: MeasurementKind): Promise<readonly Item[]> {
  return findItemsUnder(`${kind}.`);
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
