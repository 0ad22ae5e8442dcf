/** The registered names of the exchange's processes, separate from their code. */

/** Name of the module, of the registered process and of its record on disk. */
export const MATCHING_ENGINE = "matching_engine";
/** Name of the module; each trader is registered under its own name. */
export const TRADER = "trader";

export const STRATEGIES = ["zero_intelligence", "zip"] as const;
