/** Sharing an incident: a link that opens the same incident for everyone, and copying text to the clipboard. */

import { uiStore } from "#dashboard/state/hooks.ts";
import { incidentHash } from "#dashboard/state/incident-place.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { WORDS } from "./messages.ts";

export function linkTo(seed: number): string {
  return new URL(incidentHash(seed), location.href).href;
}

export async function copyText(text: string): Promise<void> {
  const { copied, notCopied } = WORDS;
  try {
    await navigator.clipboard.writeText(text);
    addNotice(uiStore, "info", copied);
  } catch {
    addNotice(uiStore, "problem", notCopied + text);
  }
}
