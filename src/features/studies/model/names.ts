/** What the processes of a study are called, apart from the code behind them. */

/** Name of the module, and of the registered process. */
export const STUDY = "study";
/** Name of the module; each agent is registered under its own name. */
export const TUNER = "tuner";
/** Name of the module, and of the registered process that puts the result to the vote. */
export const STUDY_OWNER = "study_owner";
