/** The menus and dialogs that the browser's Back closes, each as the function that closes it. The innermost is last. */
import { createStore } from "zustand/vanilla";

export const openOverlays = createStore<readonly (() => void)[]>(() => []);
