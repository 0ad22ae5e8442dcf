/** Reads `relay.json`, the file in which a site's owner names its relay. No link can name one. */

import { fieldsOf } from "./protocol.ts";

export interface SiteRelay {
  /** A `ws:` or `wss:` address. */
  readonly url: string;
  /** The join page on each network of the machine that serves it, the likeliest first. */
  readonly joinUrls: readonly string[];
}

/** Null if the site has no relay. Rejects if the file cannot be read. */
export async function fetchRelay(siteFolder: URL): Promise<SiteRelay | null> {
  const response = await fetch(new URL("relay.json", siteFolder), { cache: "no-store" });
  const { relay, join } = fieldsOf(await response.json());
  if (typeof relay !== "string") return null;
  const url = new URL(relay, siteFolder).href.replace(/^http/, "ws");
  return { url, joinUrls: Array.isArray(join) ? join.map(String) : [] };
}
