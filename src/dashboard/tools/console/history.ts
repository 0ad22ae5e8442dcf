/** The entries that the user has run, oldest first. They are kept in local storage, which all tabs share. */
import { isText, storedRecord, validItems } from "../../state/storage/stored-record.ts";

const record = storedRecord("mabeam.console.history", (json) => validItems<string>(json, isText));
const ENTRIES_MAX = 200;
/** Local storage is small, and the editor's drafts need it too. */
const CHARACTERS_MAX = 200_000;

export function readHistory(): readonly string[] {
  return record.read() ?? [];
}

export function addToHistory(text: string): void {
  const entries = [...readHistory().filter((entry) => entry !== text), text].slice(-ENTRIES_MAX);
  while (entries.length > 1 && entries.join("").length > CHARACTERS_MAX) entries.shift();
  record.write(entries);
}
