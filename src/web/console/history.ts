/** The entries that the user has run, oldest first. They are kept in local storage, which all tabs share. */
import { readKept, writeKept } from "../state/kept-text.ts";

const KEY = "mabeam.console.history";
const ENTRIES_MAX = 200;
/** Local storage is small, and the editor's drafts need it too. */
const CHARACTERS_MAX = 200_000;

/** Stands in where the browser refuses storage. */
let inMemory: readonly string[] = [];

export function readHistory(): readonly string[] {
  try {
    const kept: unknown = JSON.parse(readKept(KEY) ?? "null");
    return Array.isArray(kept) ? kept.filter((entry) => typeof entry === "string") : inMemory;
  } catch {
    return inMemory;
  }
}

export function addToHistory(text: string): void {
  const entries = [...readHistory().filter((entry) => entry !== text), text].slice(-ENTRIES_MAX);
  while (entries.length > 1 && entries.join("").length > CHARACTERS_MAX) entries.shift();
  inMemory = entries;
  writeKept(KEY, JSON.stringify(entries));
}
