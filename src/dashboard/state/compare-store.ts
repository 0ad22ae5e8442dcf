/**
 * The state of a comparison between the open run (A) and a variant (B): B's definition, the progress, the first
 * divergence, and B's series for chart overlays.
 *
 * Invariants
 * - `facts` belong to `a` and `b`: when either changes, the facts are cleared until new ones arrive.
 * - The store is plain data. Worker requests are in comparison.ts, which loads on first use.
 */

import { useStore } from "zustand";
import { createStore, type StoreApi } from "zustand/vanilla";
import type { Variation } from "#analysis/variants/variation.ts";
import type { AssignsByView } from "#worker/assigns/views.ts";
import type { CompareFacts, RunSpec, Variations } from "#worker/compare-protocol.ts";
import type { PageId } from "./navigation/index.ts";
import { askBeforeLeaving } from "./saved/tab.ts";

export type CompareStage =
  | { readonly kind: "idle" }
  /** `percent` is the progress towards the time that A has reached. */
  | { readonly kind: "running"; readonly percent: number }
  | { readonly kind: "ready" }
  | { readonly kind: "problem"; readonly text: string };

export interface CompareState {
  readonly isOpen: boolean;
  readonly areGhostsOn: boolean;
  /** Whether the open page is shown twice, for A and B at the same time. */
  readonly isSideBySide: boolean;
  /** B's data for the open page; null until it arrives. */
  readonly sight: Viewport | null;
  /** The one thing that is different in B. */
  readonly variation: Variation | null;
  readonly a: RunSpec | null;
  readonly b: RunSpec | null;
  readonly stage: CompareStage;
  readonly facts: CompareFacts | null;
  /** What can be varied in the open scenario; null until loaded. */
  readonly choices: Variations | null;
}

/** Run B at one moment. The assigns are those of the page's view. */
export interface Viewport {
  readonly page: PageId;
  readonly atUs: number;
  readonly assigns: AssignsByView[PageId];
  readonly run?: AssignsByView["run"] | undefined;
}

export type CompareStore = StoreApi<CompareState>;

export const NO_COMPARISON: CompareState = {
  isOpen: false,
  areGhostsOn: true,
  isSideBySide: false,
  sight: null,
  variation: null,
  a: null,
  b: null,
  stage: { kind: "idle" },
  facts: null,
  choices: null,
};

export function createCompareStore(initial: Partial<CompareState> = {}): CompareStore {
  return createStore<CompareState>(() => ({ ...NO_COMPARISON, ...initial }));
}

/** The comparison of this page. */
export const compareStore = createCompareStore();
askBeforeLeaving(compareStore, ({ stage }) => stage.kind === "running");

/** Subscribes to the comparison. `select` must return a primitive or an existing part of the state. */
export function useCompare<T>(select: (state: CompareState) => T): T {
  return useStore(compareStore, select);
}

export function toggleCompare(store: CompareStore): void {
  store.setState({ isOpen: !store.getState().isOpen });
}

export function toggleGhosts(store: CompareStore): void {
  store.setState({ areGhostsOn: !store.getState().areGhostsOn });
}

export function toggleSideBySide(store: CompareStore): void {
  store.setState({ isSideBySide: !store.getState().isSideBySide, sight: null });
}
