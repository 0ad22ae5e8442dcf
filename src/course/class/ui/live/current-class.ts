/** The live class that this tab presents, for the parts of the page outside its panel. */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { LiveClass } from "./live-class.ts";

interface CurrentClass {
  readonly live?: LiveClass;
  /** Brings an activity into view in the panel. */
  readonly show?: (activity: string) => void;
}

export const currentClass: StoreApi<CurrentClass> = createStore<CurrentClass>(() => ({}));
