/**
 * The page's answer to a failed download or a refused link: if the host has another version, the page reloads into that one.
 * This is part of the first load, because a host drops the old files at a deploy, and nothing more can be fetched by then.
 *
 * Invariants
 * - Unless the user asks for it, a tab reloads at most once from each version.
 * - The reload keeps the open panels, and a link that was still being opened.
 */
import { LoadError, type LoadProblem, setLoadRecovery } from "#worker/load-code.ts";
import { publishedVersion } from "#worker/published.ts";
import { uiStore } from "../../state/hooks.ts";
import { isTryingAgain, retryWaiting } from "../../state/retry.ts";
import { addNotice, withNotice } from "../../state/ui-store.ts";
import { activateNewest, offerUpdate } from "./offline.ts";

const LEFT_KEY = "mabeam.left-versions";
const PANELS_KEY = "mabeam.reopen-panels";
/** It stands among the panels after a reload that only tries a download again. */
const SAME_VERSION = "same";
const PANELS = [
  "editorOpen",
  "consoleOpen",
  "breakOpen",
  "teachOpen",
  "helpOpen",
  "paletteOpen",
  "savedWorkOpen",
] as const;
const PROBE_DEADLINE_MS = 15_000;
/** If the page is still there by then, the user has chosen to stay. */
const RELOAD_DEADLINE_MS = 10_000;

/** The hash in this script's name covers all code that it can load, so the name identifies the version. */
const script = import.meta.url;
const version = script.slice(script.lastIndexOf("/"));

let diagnosis: Promise<LoadProblem> | undefined;
let heldLink: { readonly hash: string } | undefined;
let isRefusedLinkKept = (): boolean => false;

/** Returns whether this page is the result of an update. */
export function recoverFromLoadFailures(): boolean {
  setLoadRecovery({ diagnose });
  addEventListener("online", retryWaiting);
  addEventListener("online", () => isRefusedLinkKept() && updateForLink(isRefusedLinkKept));
  addEventListener("unhandledrejection", (event) => {
    if (!(event.reason instanceof LoadError)) return;
    event.preventDefault();
    addNotice(uiStore, "problem", event.reason.message);
  });
  const panels = stored(() => sessionStorage.getItem(PANELS_KEY));
  stored(() => sessionStorage.removeItem(PANELS_KEY));
  for (const panel of PANELS) if (panels?.includes(panel)) uiStore.setState({ [panel]: true });
  return panels?.includes(SAME_VERSION) === false;
}

/** The address may show a stand-in run while a link opens. */
export async function holdLink(open: () => Promise<void>): Promise<void> {
  const link = { hash: location.hash };
  heldLink = link;
  try {
    await open();
  } finally {
    if (heldLink === link) heldLink = undefined;
  }
}

/** A link that this version refuses may be a newer one's. If the page may not reload by itself, it offers the update. */
export function updateForLink(isKept: () => boolean): void {
  isRefusedLinkKept = isKept;
  const check = async (): Promise<void> => {
    if ((await diagnose()) === "new-version") offerUpdate(uiStore, update);
  };
  void (isKept() ? holdLink(check) : check());
}

export function isHoldingLink(): boolean {
  return heldLink !== undefined;
}

function diagnose(): Promise<LoadProblem> {
  diagnosis ??= findProblem().finally(() => {
    diagnosis = undefined;
  });
  return diagnosis;
}

async function findProblem(): Promise<LoadProblem> {
  // sw.js lists the files of the host's version, and no service worker answers for it.
  const response = await probe("./sw.js", "GET");
  const files = await response?.text().catch(() => undefined);
  if (files === undefined || Number(response?.status) >= 500) return "offline";
  if (files.includes("mabeam-live") && files.includes('"assets/') && !files.includes(version)) {
    await (isTryingAgain() ? update() : updateOnce(version));
    return "new-version";
  }
  // Many browsers remember a failed import() until the page is reloaded.
  if (isTryingAgain() && (await probe(script, "HEAD"))?.ok) await reload(SAME_VERSION);
  return publishedVersion() === undefined ? "failed" : "left-out";
}

function probe(address: string, method: string): Promise<Response | undefined> {
  const signal = AbortSignal.timeout(PROBE_DEADLINE_MS);
  return fetch(address, { method, cache: "no-store", signal }).catch(() => undefined);
}

/** Updates unless this tab has already left the version `from`, or could not remember that. */
export async function updateOnce(from: string): Promise<void> {
  const isFirst = stored(() => {
    const left = sessionStorage.getItem(LEFT_KEY) ?? "";
    if (left.includes(from)) return false;
    sessionStorage.setItem(LEFT_KEY, left + from);
    return true;
  });
  if (isFirst) await update();
}

/** It ends only if the page has not been replaced. */
export function update(): Promise<void> {
  return withNotice(uiStore, "Updating to the new version…", async () => {
    if (await activateNewest()) await reload();
  });
}

async function reload(mark = ""): Promise<void> {
  const open = PANELS.filter((panel) => uiStore.getState()[panel]);
  stored(() => sessionStorage.setItem(PANELS_KEY, [...open, mark].join()));
  if (heldLink?.hash && heldLink.hash !== location.hash) history.replaceState(null, "", heldLink.hash);
  location.reload();
  await new Promise((resolve) => setTimeout(resolve, RELOAD_DEADLINE_MS));
  stored(() => sessionStorage.removeItem(PANELS_KEY));
}

function stored<T>(access: () => T): T | undefined {
  try {
    return access();
  } catch {
    return undefined;
  }
}
