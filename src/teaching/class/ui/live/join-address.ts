/** Chooses the address that the QR code gives to phones. */

import { isLoopback } from "../../../../web/state/loopback.ts";

/** The likeliest first; none if only this machine can reach the page. The presenter's own address is known to work. */
export function joinAddresses(pageUrl: string, offered: readonly string[]): readonly string[] {
  return [...new Set([new URL("join/", pageUrl).href, ...offered])].filter((url) => !isLoopback(url));
}
