/** What the processes of an exchange are called, apart from the code behind them. */

/** Name of the module, of the registered process and of its record on disk. */
export const MATCHING_ENGINE = "matching_engine";
/** Name of the module; each trader is registered under its own name. */
export const TRADER = "trader";

export const STRATEGIES = ["zero_intelligence", "zip"] as const;
