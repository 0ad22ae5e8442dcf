/** Fetches the sandbox's second script, which has the Elixir compiler and its library. */

import { keepParts } from "../keep-offline.ts";
import type { Reply } from "../protocol.ts";

export async function loadElixirScript(): Promise<Reply<string>> {
  try {
    const { script } = await import("virtual:sandbox-elixir");
    keepParts("sandbox_elixir");
    return { ok: true, value: script };
  } catch {
    return { ok: false, error: "Elixir needs the network on first use. Reload when you are online." };
  }
}
