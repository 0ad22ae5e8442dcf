/** Lets the keyboard choose among the dots of a plot: left and right move from run to run, Home and End to the ends, and Enter opens one. */

import { type HTMLAttributes, useState } from "react";
import { isCursorKey, moveIndex } from "../../parts/charts/cursor.ts";

/** `props` belong on the element that holds the dots. */
export function useRunPicker<Run extends { readonly caption: string }>(
  label: string,
  runs: readonly Run[],
  onOpen: (run: Run) => void,
): { readonly selected: number | null; readonly props: HTMLAttributes<HTMLElement> } {
  const [selected, setSelected] = useState<number | null>(null);
  const run = runs[selected ?? -1];
  return {
    selected,
    props: {
      role: "slider",
      tabIndex: 0,
      "aria-label": `${label}. Enter opens one.`,
      "aria-valuemin": 0,
      "aria-valuemax": runs.length,
      "aria-valuenow": (selected ?? -1) + 1,
      "aria-valuetext": run?.caption ?? "no run is chosen",
      onKeyDown(event) {
        if (event.key === "Enter" && run !== undefined) onOpen(run);
        else if (isCursorKey(event.key) && !event.altKey)
          setSelected(moveIndex(selected, event.key, runs.length));
        else return;
        event.preventDefault();
      },
      onFocus: ({ currentTarget }) => currentTarget.matches(":focus-visible") && setSelected(0),
      onBlur: () => setSelected(null),
    },
  };
}
