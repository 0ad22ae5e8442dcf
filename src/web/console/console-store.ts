/** What the console keeps while it is closed. */
import { createStore } from "zustand/vanilla";

interface ConsoleState {
  /** Empty until the user chooses one. */
  readonly node: string;
  readonly draft: string;
}

export const consoleStore = createStore<ConsoleState>(() => ({ node: "", draft: "" }));
