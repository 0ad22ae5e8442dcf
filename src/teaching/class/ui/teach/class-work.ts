/**
 * A student's answers by sheet, stored in this browser so that closing the tab loses nothing.
 *
 * Invariant: invalid or missing storage gives an empty state; nothing here throws.
 */
import { createStore, type StoreApi } from "zustand/vanilla";
import { readKept, writeKept } from "../../../../web/state/kept-text.ts";

export interface Work {
  readonly name: string;
  /** What the fields hold, by figure. */
  readonly guesses: Readonly<Record<string, string>>;
  /** Questions that are answered or passed over. */
  readonly done: number;
  /** Indices of the questions whose explanation has been read. */
  readonly explained?: readonly number[];
}

type Works = Readonly<Record<string, Work>>;

export const NO_WORK: Work = { name: "", guesses: {}, done: 0, explained: [] };

const STORAGE_KEY = "mabeam.class";
/** The number of sheets stored; the oldest are dropped first. */
const KEPT = 20;

export const workStore: StoreApi<Works> = createStore<Works>(() => parseWorks(readKept(STORAGE_KEY)));

export function changeWork(sheet: string, change: Partial<Work>): void {
  const { [sheet]: work = NO_WORK, ...others } = workStore.getState();
  const kept = [...Object.entries(others), [sheet, { ...work, ...change }] as const].slice(-KEPT);
  workStore.setState(Object.fromEntries(kept), true);
  writeKept(STORAGE_KEY, JSON.stringify(workStore.getState()));
}

function parseWorks(text: string | null): Works {
  try {
    const works = Object.entries(JSON.parse(text ?? "{}") as Record<string, Partial<Work> | null>);
    const isWork = ([, work]: (typeof works)[number]): boolean =>
      typeof work?.name === "string" &&
      typeof work.guesses === "object" &&
      Number.isInteger(work.done) &&
      Array.isArray(work.explained ?? []);
    return Object.fromEntries(works.filter(isWork)) as Works;
  } catch {
    return {};
  }
}
