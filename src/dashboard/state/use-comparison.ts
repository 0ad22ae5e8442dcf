/** The session's comparison. It is created when Compare is first opened, and keeps running after the panel closes. */

import type { Variation } from "#analysis/variants/variation.ts";
import { isReference } from "#beam/world/attachments.ts";
import type { RunSpec } from "#worker/compare-protocol.ts";
import { loadCompare } from "#worker/load-compare.ts";
import { type CompareState, compareStore } from "./compare-store.ts";
import { type Comparison, createComparison } from "./comparison.ts";
import { runStore, uiStore } from "./hooks.ts";
import { migrateVariation } from "./migrations/saved-work.ts";
import { hashOfSpec, specOfHash } from "./run-spec.ts";
import type { Item } from "./saved/items.ts";
import { followChosen, identifyRun, type RunIdentity } from "./saved/measurements.ts";
import { deleteWork, findItemsUnder, listWork, loadSavedFile, saveItem } from "./saved/saved-work.ts";
import { recall, remember, tabId } from "./saved/tab.ts";
import type { Session } from "./session.ts";
import { useSession } from "./session-context.tsx";

export interface ComparisonActions extends Comparison {
  /** The specification that determines the open run. */
  readRun(): RunSpec | null;
  /** B takes the place of the run on the screen; with `isSwap` that run becomes B. */
  openB(isSwap: boolean): void;
}

const made = new WeakMap<Session, ComparisonActions>();

export function useComparison(): ComparisonActions {
  const session = useSession();
  const known = made.get(session);
  if (known !== undefined) return known;
  const readRun = () => specOfHash(session.linkHash(), runStore);
  const comparison = createComparison({ store: compareStore, runStore, readRun, loadClient: loadCompare });
  const verbs: ComparisonActions = {
    ...comparison,
    readRun,
    openB: (isSwap) => openB(session, comparison, isSwap),
  };
  made.set(session, verbs);
  keepComparison(session, comparison);
  return verbs;
}

/** Opened by its address, as a link would. */
function openB(session: Session, comparison: Comparison, isSwap: boolean): void {
  const { b } = compareStore.getState();
  const hash = b === null ? null : hashOfSpec(b, session.linkHash(), runStore);
  if (hash === null) return;
  if (isSwap) comparison.expectSwap();
  else comparison.stop();
  location.hash = hash;
}

// Saves this tab's comparison, and starts a saved one again. A comparison follows the open run, so only its variation is kept.
//
// Invariant: a tab has at most one saved comparison, which goes when the comparison is stopped.

interface SavedComparison {
  readonly link: string;
  readonly baseKey: string;
  readonly variation: Variation;
}

const KEY = "comparison";

function keepComparison(session: Session, comparison: Comparison): void {
  // An embedded page has no list to delete it from.
  if (uiStore.getState().display.frame === "embed") return;
  const resume = async ({ files, data }: Item): Promise<void> => {
    await Promise.all(files.map(loadSavedFile));
    const variation = migrateVariation((data as SavedComparison).variation, session.client.inputs());
    if (variation !== undefined) await comparison.start(variation);
  };
  let hasStopped = false;
  const isWanted = (): boolean => {
    const { isOpen, variation } = compareStore.getState();
    return isOpen && variation === null && !hasStopped;
  };
  const restore = async (): Promise<void> => {
    const items = isWanted() ? await findItemsUnder(KEY) : [];
    if (!isWanted()) return;
    const ofRun = items.filter(({ data }) =>
      identifyOpenRun(session)?.matches((data as SavedComparison).baseKey),
    );
    const item = ofRun.find(({ tab }) => tab === tabId()) ?? ofRun[0];
    if (item !== undefined) await resume(item);
    // A reload has opened the panel again, but on another run.
    else if (recall(KEY) !== undefined) compareStore.setState({ isOpen: false });
  };
  compareStore.subscribe((now, before) => {
    const hasEnded = now.b === null && before.b !== null;
    hasStopped ||= hasEnded;
    if (hasEnded) void forget();
    else if (now.b !== before.b) save(session, now);
    if (now.isOpen && !before.isOpen && now.b === null) void restore();
    else if (now.isOpen !== before.isOpen || now.b !== before.b)
      remember(KEY, now.isOpen && now.b !== null ? "open" : undefined);
  });
  void restore();
  // The first call comes while a component renders, which must not change a store.
  queueMicrotask(() => followChosen([KEY], (item) => whenRunIsOpen(session, item, () => void resume(item))));
}

/** Until the first frame of the item's run arrives, the assigns are those of the run before. Gives up if the user opens another. */
function whenRunIsOpen(session: Session, { data }: Item, start: () => void): void {
  const { openRequests } = runStore.getState();
  const check = (): void => {
    const isOpen = identifyOpenRun(session)?.matches((data as SavedComparison).baseKey);
    if (isOpen || runStore.getState().openRequests !== openRequests) unsubscribe();
    if (isOpen) start();
  };
  const unsubscribe = runStore.subscribe(check);
  check();
}

function identifyOpenRun({ client }: Session): RunIdentity | undefined {
  const { run, timeline } = runStore.getState().assigns;
  if (run === undefined) return undefined;
  const { scenario, seed, parameters } = run;
  const { defects = [] } = client.settings();
  return identifyRun(
    { scenario, seed, parameters, defects, inputs: timeline?.inputs ?? client.inputs() },
    run.parameterSpecs,
  );
}

function save(session: Session, { a, b, variation }: CompareState): void {
  const link = session.linkHash();
  const baseKey = identifyOpenRun(session)?.key;
  // In front of a chapter or a lab, the address is not that of the run.
  if (a === null || b === null || variation === null || baseKey === undefined || !link.startsWith("#/run/"))
    return;
  const data: SavedComparison = { link, baseKey, variation };
  const files = [
    ...new Set([a, b].flatMap(({ parameters = {} }) => Object.values(parameters).filter(isReference))),
  ];
  saveItem({ key: KEY, kind: KEY, title: a.scenario, detail: `Seed ${a.seed}`, files, data });
}

async function forget(): Promise<void> {
  const own = { key: KEY, tab: tabId() };
  const { entries } = await listWork();
  const entry = entries.find(({ ids }) => ids.some(({ key, tab }) => key === KEY && tab === own.tab));
  // The user may have started another comparison meanwhile.
  if (entry !== undefined && compareStore.getState().b === null) await deleteWork([{ ...entry, ids: [own] }]);
}
