/**
 * The browser's address bar, which both the app and the user write.
 *
 * Invariant: an address that the user entered is never overwritten before the app has seen it. This is a race, because the
 * browser reports the change a moment later and the app's own writes are delayed.
 */

import { withPlainSeparators } from "../state/url-state.ts";

/** Entries that the page itself made carry this state; an address that a person typed or pasted has none. */
const OWN_ENTRY = "mabeam";

export interface AddressBar {
  readonly read: () => string;
  readonly write: (hash: string, isNavigation: boolean) => void;
  /** `isOwn`: the browser has gone back or forward to an entry that the page made. */
  readonly onChange: (listener: (isOwn: boolean) => void) => void;
}

export function createAddressBar(
  host: Pick<Window, "location" | "history" | "addEventListener">,
): AddressBar {
  const { location, history } = host;
  let known = location.hash;
  host.addEventListener("hashchange", () => {
    known = location.hash;
  });
  return {
    read: () => withPlainSeparators(location.hash),
    write(hash, isNavigation) {
      if (location.hash !== known) return;
      if (isNavigation) history.pushState(OWN_ENTRY, "", hash);
      else history.replaceState(OWN_ENTRY, "", hash);
      known = location.hash;
    },
    onChange: (listener) => host.addEventListener("hashchange", () => listener(history.state === OWN_ENTRY)),
  };
}
