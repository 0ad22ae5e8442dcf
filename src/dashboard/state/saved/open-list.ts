/** Opens the list of saved work. */
import { uiStore } from "../hooks.ts";

export function openSavedWork(): void {
  uiStore.setState({ savedWorkOpen: true });
}
