/** What the console keeps while it is closed. The unfinished entry also outlasts a reload of its tab. */
import { createStore } from "zustand/vanilla";

interface ConsoleState {
  /** Empty until the user chooses one. */
  readonly node: string;
  readonly draft: string;
}

const DRAFT_KEY = "mabeam.console.draft";

function readDraft(): string {
  try {
    return sessionStorage.getItem(DRAFT_KEY) ?? "";
  } catch {
    return "";
  }
}

export const consoleStore = createStore<ConsoleState>(() => ({ node: "", draft: readDraft() }));

consoleStore.subscribe(({ draft }) => {
  try {
    sessionStorage.setItem(DRAFT_KEY, draft);
  } catch {
    // Without storage, a reload empties the prompt.
  }
});
