/** The figures of the Overview's comparison with two baselines, from which the demo draws its conclusion. */

import { createStore } from "zustand/vanilla";
import type { RunCost } from "../view/baselines.ts";

export type BaselineCosts = Readonly<Record<"untuned" | "agents" | "fixed", RunCost>>;

/** Null until all runs have been measured. */
export const baselineCostsStore = createStore<BaselineCosts | null>(() => null);
