/**
 * What a browser tab knows about itself across reloads: its id, and which saved items it has open. It is part of the
 * first load; the rest of this folder is fetched later.
 */

import type { StoreApi } from "zustand/vanilla";

const TAB_KEY = "mabeam.tab";
const PREFIX = "mabeam.open.";

/** Stands in for session storage where that is refused. */
const remembered = new Map<string, string | undefined>();
const atRisk = new Set<unknown>();
let id: string | undefined;

export function randomId(): string {
  return Array.from(crypto.getRandomValues(new Uint32Array(3)), (part) => part.toString(36)).join("");
}

/** A page in a frame of its own site, such as a chapter's figure, shares the session storage of the page around it. */
export const isInnerPage = (): boolean => Boolean(globalThis.frameElement);

/**
 * The first call must come at the start of the page. Duplicating a tab copies its session storage, so the id is stored
 * only between two loads, and a duplicate gets one of its own.
 */
export function tabId(): string {
  if (isInnerPage()) id ??= randomId();
  if (id !== undefined) return id;
  id = read(TAB_KEY) ?? randomId();
  write(TAB_KEY, undefined);
  addEventListener("pagehide", () => write(TAB_KEY, id));
  addEventListener("pageshow", () => write(TAB_KEY, undefined));
  return id;
}

export function remember(name: string, value: string | undefined): void {
  remembered.set(name, value);
  write(PREFIX + name, value);
}

export function recall(name: string): string | undefined {
  return remembered.has(name) ? remembered.get(name) : read(PREFIX + name);
}

/** Lets most runs open without a look into the database. */
export function isRunSaved(runId: string): boolean {
  return recall(`run.${runId}`) !== undefined;
}

export function markRunSaved(runId: string): void {
  remember(`run.${runId}`, "saved");
}

/** While any work is at risk, the browser asks before it closes or reloads the tab. */
export function setAtRisk(work: unknown, isAtRisk: boolean): void {
  if (isAtRisk) atRisk.add(work);
  else atRisk.delete(work);
  // The listener is there only when needed, because it keeps a page out of Firefox's back/forward cache.
  if (atRisk.size > 0) addEventListener("beforeunload", askToStay);
  else removeEventListener("beforeunload", askToStay);
}

/** Keeps a store's work at risk while it is running. */
export function askBeforeLeaving<State>(store: StoreApi<State>, isRunning: (state: State) => boolean): void {
  store.subscribe((now, before) => {
    if (isRunning(now) !== isRunning(before)) setAtRisk(store, isRunning(now));
  });
}

function askToStay(event: Event): void {
  event.preventDefault();
}

function read(key: string): string | undefined {
  try {
    return sessionStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

function write(key: string, value: string | undefined): void {
  try {
    if (value === undefined) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, value);
  } catch {
    // A reload then starts like a new tab, and the work is still listed under Saved work.
  }
}
