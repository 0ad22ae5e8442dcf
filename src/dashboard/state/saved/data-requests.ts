/** The saved items that the data dialog is to open: those that this tab had before a reload, or one chosen from the list. */

import { useEffect } from "react";
import { createStore } from "zustand/vanilla";
import type { ItemKind, MeasurementKind } from "./items.ts";
import { recall } from "./tab.ts";

/** The key of an item for each kind, and the dialog's tab. */
export type DataRequest = {
  readonly [Slot in Exclude<ItemKind, "run" | MeasurementKind> | "dataTab"]?: string | undefined;
};

const SLOTS = ["table", "model", "modelFile", "rows", "dataTab"] as const;

const requests = createStore<{ readonly request: DataRequest }>(() => ({
  request: Object.fromEntries(SLOTS.map((slot) => [slot, recall(slot)])),
}));

/** It adds to what is still waiting, since the dialog may not have been shown since the reload. */
export function requestData(request: DataRequest): void {
  const replaced = request.model === undefined ? {} : { modelFile: undefined };
  requests.setState((before) => ({ request: { ...before.request, ...replaced, ...request } }));
}

/** Hands the request for these slots to `open` once, as soon as the component is mounted. Both must be constants. */
export function useDataRequest(
  slots: readonly (keyof DataRequest)[],
  open: (request: DataRequest) => unknown,
): void {
  useEffect(() => {
    const take = (): void => {
      const { request } = requests.getState();
      if (slots.every((slot) => request[slot] === undefined)) return;
      requests.setState({
        request: { ...request, ...Object.fromEntries(slots.map((slot) => [slot, undefined])) },
      });
      open(request);
    };
    take();
    return requests.subscribe(take);
  }, [slots, open]);
}
