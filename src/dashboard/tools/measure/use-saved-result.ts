/** Brings a saved result back to the Sweep page or to Find good values. */

import { useEffect, useRef, useState } from "react";
import type { Item, MeasurementKind } from "../../state/saved/items.ts";
import { findMeasurements, followChosen } from "../../state/saved/measurements.ts";

interface SavedResult {
  /** Whether the page has no result, and nothing is running that would be replaced. */
  readonly isWanted: () => boolean;
  /** Chooses among the items of its kind, which come newest first. */
  readonly pick: (items: readonly Item[]) => Item | undefined;
  readonly show: (item: Item) => void;
}

/** Looks again whenever `subject` changes. Returns whether the saved results have been looked through for it. */
export function useSavedResult(kind: MeasurementKind, subject: string, handlers: SavedResult): boolean {
  const latest = useRef(handlers);
  useEffect(() => {
    latest.current = handlers;
  });
  const [searched, setSearched] = useState<string>();
  useEffect(() => followChosen([kind], (item) => latest.current.show(item)), [kind]);
  useEffect(() => {
    let isCurrent = true;
    const look = async (): Promise<void> => {
      const items = latest.current.isWanted() ? await findMeasurements(kind) : [];
      if (!isCurrent) return;
      const item = latest.current.isWanted() ? latest.current.pick(items) : undefined;
      if (item !== undefined) latest.current.show(item);
      setSearched(subject);
    };
    void look();
    // Another tab may have finished one meanwhile.
    addEventListener("focus", look);
    return () => {
      isCurrent = false;
      removeEventListener("focus", look);
    };
  }, [kind, subject]);
  return searched === subject;
}
