/** Shows a notice when an input had no effect. There is one at a time, and it goes when the run moves to before it. */
import { useEffect } from "react";
import { uiStore, useRun } from "../state/hooks.ts";
import { addNotice, dismissNotice } from "../state/ui-store.ts";
import { formatTime } from "../widgets/format.ts";

export function useSkippedNotice(): void {
  const text = useRun(({ skipped, skippedCount = 0 }) => {
    const last = skipped?.at(-1);
    if (last === undefined) return null;
    const others =
      skippedCount > 1 ? ` ${skippedCount} inputs were skipped in all; see Inject fault → Plan.` : "";
    return `Skipped “${last.text}” at ${formatTime(last.atUs)}: ${last.reason}.${others}`;
  });
  useEffect(() => {
    if (text === null) return;
    addNotice(uiStore, "problem", text);
    const dismiss = (): void => {
      const notice = uiStore.getState().notices.find((one) => one.text === text);
      if (notice !== undefined) dismissNotice(uiStore, notice.id);
    };
    // The notice would cover the tabs of the fault panel, which lists skipped inputs itself.
    const unsubscribe = uiStore.subscribe(({ breakOpen }, before) => {
      if (breakOpen && !before.breakOpen) dismiss();
    });
    return () => {
      unsubscribe();
      dismiss();
    };
  }, [text]);
}
