/** Keeps a student's secret and outbox in this browser until the class ends. Without storage they last until a reload. */

import type { SavedPhone } from "../model/phone.ts";
import { parseFields } from "../model/protocol.ts";

const keyOf = (code: string): string => `mabeam.student.${code}`;

export function readSaved(code: string): SavedPhone | undefined {
  try {
    const saved = parseFields(localStorage.getItem(keyOf(code)));
    const isWhole = typeof saved["secret"] === "string" && Array.isArray(saved["outbox"]);
    return isWhole ? (saved as unknown as SavedPhone) : undefined;
  } catch {
    return undefined;
  }
}

export function writeSaved(code: string, saved: SavedPhone | undefined): void {
  try {
    if (saved === undefined) localStorage.removeItem(keyOf(code));
    else localStorage.setItem(keyOf(code), JSON.stringify(saved));
  } catch {
    // The browser refuses storage.
  }
}
