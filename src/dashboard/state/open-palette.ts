/** Opens the palette with a search that was begun elsewhere, and closes it. */

import { createStore, type StoreApi } from "zustand/vanilla";
import { uiStore } from "./hooks.ts";

/** The palette takes the text when it opens, and empties this. */
export const firstText: StoreApi<string> = createStore(() => "");

/** This search lists the sections of the course that show the open scenario. */
export const ABOUT_THIS_RUN = "About this run";

export function openPalette(text: string): void {
  firstText.setState(text, true);
  uiStore.setState({ paletteOpen: true });
}

export function closePalette(): void {
  firstText.setState("", true);
  uiStore.setState({ paletteOpen: false });
}
