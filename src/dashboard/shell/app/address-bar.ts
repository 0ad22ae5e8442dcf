/**
 * The browser's address bar, which both the app and the user write.
 *
 * Invariant: an address that the user entered is never overwritten before the app has seen it. This is a race, because the
 * browser reports the change a moment later and the app's own writes are delayed.
 */

import { openOverlays } from "../../state/open-overlays.ts";
import { withPlainSeparators } from "../../state/url-state.ts";

/**
 * Entries that the page itself made carry this state, followed by a colon and the id of their run; an address that a person
 * typed or pasted has none.
 */
const OWN_ENTRY = "mabeam";

export function entryState(runId: string | undefined): string {
  return runId === undefined ? OWN_ENTRY : `${OWN_ENTRY}:${runId}`;
}

export interface AddressBar {
  readonly read: () => string;
  readonly readRunId: () => string | undefined;
  readonly write: (hash: string, isNavigation: boolean, runId?: string) => void;
  /** `isOwn`: the browser has gone back or forward to an entry that the page made. */
  readonly onChange: (listener: (isOwn: boolean) => void) => void;
}

export function createAddressBar(host: HistoryHost): AddressBar {
  const { location } = host;
  let known = location.hash;
  const noteAddress = (): void => {
    known = location.hash;
  };
  host.addEventListener("hashchange", noteAddress);
  const entries = createOverlayHistory(host, noteAddress);
  const entry = (): readonly string[] => String(entries.read().state).split(":");
  return {
    read: () => withPlainSeparators(entries.read().hash),
    readRunId: () => entry()[1],
    write(hash, isNavigation, runId) {
      if (location.hash === known) entries.write({ state: entryState(runId), hash }, isNavigation);
    },
    onChange: (listener) =>
      host.addEventListener("hashchange", (event) => {
        if (!entries.isEcho(event)) listener(entry()[0] === OWN_ENTRY);
      }),
  };
}

export type HistoryHost = Pick<Window, "location" | "history" | "addEventListener">;

interface Entry {
  readonly state: unknown;
  readonly hash: string;
}

interface OverlayHistory {
  /** The newest entry, also while a navigation waits for the overlay's entry to be left. */
  readonly read: () => Entry;
  readonly write: (entry: Entry, isNavigation: boolean) => void;
  /** Whether this `hashchange` comes only from leaving the overlay's entry. */
  readonly isEcho: (event: HashChangeEvent) => boolean;
}

/** A link in an overlay is followed just after it closes, and going back would cancel that. */
const LEAVE_DELAY_MS = 100;

/**
 * Gives an open menu or dialog an entry in the browser's history, so that Back closes it and does not leave the page.
 *
 * Invariant: that entry is always the newest. It is taken back before a navigation and when the last overlay has closed,
 * and the entry below it then gets the address that was written meanwhile. Only a link that is followed leaves it behind.
 */
function createOverlayHistory(host: HistoryHost, onWritten: () => void): OverlayHistory {
  const { location, history } = host;
  /** Defined while the overlay's entry is the current one. `next` is a navigation that waits until it has been left. */
  let open: { readonly hashBelow: string; current: Entry; next?: Entry; isLeaving?: true } | undefined;
  let echoedUrl: string | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const put = ({ state, hash }: Entry, isNew: boolean): void => {
    history[isNew ? "pushState" : "replaceState"](state, "", hash || location.href);
    onWritten();
  };
  const enter = (): void => {
    if (open !== undefined || openOverlays.getState().length === 0) return;
    open = { hashBelow: location.hash, current: { state: history.state, hash: location.hash } };
    put(open.current, true);
  };
  const leave = (): void => {
    if (open === undefined || open.isLeaving) return;
    open.isLeaving = true;
    history.back();
  };
  openOverlays.subscribe(() => {
    enter();
    clearTimeout(timer);
    if (openOverlays.getState().length === 0) timer = setTimeout(leave, LEAVE_DELAY_MS);
  });
  host.addEventListener("popstate", () => {
    const left = open;
    open = undefined;
    if (left?.hashBelow !== location.hash) return;
    if (left.current.hash !== location.hash) echoedUrl = location.href;
    put(left.current, false);
    if (left.next !== undefined) put(left.next, true);
    if (left.isLeaving) enter();
    else openOverlays.getState().at(-1)?.();
  });
  return {
    read: () => open?.next ?? { state: history.state, hash: location.hash },
    write(entry, isNavigation) {
      if (open !== undefined && (isNavigation || open.next !== undefined)) {
        open.next = entry;
        return leave();
      }
      if (open !== undefined) open.current = entry;
      put(entry, isNavigation);
    },
    isEcho({ newURL }) {
      const isEcho = echoedUrl !== undefined && newURL === echoedUrl;
      echoedUrl = undefined;
      return isEcho;
    },
  };
}
