/** Shows a notice when an input was skipped or refused. There is one at a time, and it goes when the run moves to before it. */
import { useEffect } from "react";
import { runStore, uiStore, useRun } from "../../state/hooks.ts";
import { addNotice, dismissNotice } from "../../state/ui-store.ts";
import { formatTime } from "../widgets/format.ts";

let staged: { readonly run: number; readonly timesUs: readonly number[] } | undefined;

/** The app has put inputs at these times into the open run, to show a fault. Their refusal is not the user's mistake. */
export function expectRefusals(timesUs: readonly number[]): void {
  staged = { run: runStore.getState().openRequests, timesUs };
}

export function useOutcomeNotice(): void {
  const text = useRun(({ skipped, refused, skippedCount = 0, refusedCount = 0, outcome }) => {
    const [lastSkipped, lastRefused] = [skipped?.at(-1), refused?.at(-1)];
    const isRefusal = (lastRefused?.index ?? -1) > (lastSkipped?.index ?? -1);
    const last = isRefusal ? lastRefused : lastSkipped;
    // The headline tells how the newest input that was not skipped ended.
    if (last === undefined || (isRefusal && outcome?.atUs === last.atUs && outcome.isRefusal)) return null;
    if (staged?.run === runStore.getState().openRequests && staged.timesUs.includes(last.atUs)) return null;
    const count = skippedCount + refusedCount;
    const others =
      count > 1 ? ` ${count} inputs were skipped or refused in all; see Inject fault → Plan.` : "";
    return `${isRefusal ? "Refused" : "Skipped"} “${last.text}” at ${formatTime(last.atUs)}: ${last.reason}.${others}`;
  });
  useEffect(() => {
    if (text === null) return;
    addNotice(uiStore, "problem", text);
    const dismiss = (): void => {
      const notice = uiStore.getState().notices.find((one) => one.text === text);
      if (notice !== undefined) dismissNotice(uiStore, notice.id);
    };
    // The notice would cover the tabs of the fault panel, which lists these inputs itself.
    const unsubscribe = uiStore.subscribe(({ breakOpen }, before) => {
      if (breakOpen && !before.breakOpen) dismiss();
    });
    return () => {
      unsubscribe();
      dismiss();
    };
  }, [text]);
}
