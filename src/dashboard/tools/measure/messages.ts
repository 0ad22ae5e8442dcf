/** Formats inputs, and handles the side effects of opening a run. */
import { pluralize } from "#beam/base/index.ts";
import { experimentStore } from "../../state/experiment-store.ts";

export function writeInputs(count: number): string {
  if (count === 0) return "no inputs";
  return pluralize(count, "input");
}

/** On a phone the panel covers the page, so it closes to show the opened run. */
export function closeOnPhone(): void {
  if (matchMedia("(max-width: 640px)").matches) experimentStore.getState().verbs?.closePanel();
}
