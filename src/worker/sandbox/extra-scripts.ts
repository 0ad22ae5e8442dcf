/** Fetches the scripts that a sandbox asks for on first use: Elixir, and the evaluator of Prometheus rules. */

import { keepParts } from "../keep-offline.ts";
import { tryLoadCode } from "../load-code.ts";
import type { Reply } from "../protocol.ts";
import type { ExtraScript } from "./protocol.ts";

const SCRIPTS = {
  elixir: { title: "Elixir", load: () => import("virtual:sandbox-elixir") },
  alerts: { title: "The Alerts page", load: () => import("virtual:sandbox-alerts") },
};

export async function loadExtraScript(name: ExtraScript): Promise<Reply<string>> {
  const { title, load } = SCRIPTS[name];
  const loaded = await tryLoadCode(load);
  if (!loaded.ok) return { ok: false, error: `${title} needs the network on first use. ${loaded.error}` };
  // The Alerts page's script is cached with the sandbox.
  if (name === "elixir") keepParts("sandbox_elixir");
  return { ok: true, value: loaded.value.script };
}
