/**
 * The browser's address bar, which the page and a person both write.
 *
 * Invariant: what a person has put there is not written over before the page has heard of it. The browser tells of it only a
 * moment later, and the page writes with a delay of its own.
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
