/** The registered names of a study's processes, separate from their code. */

/** Name of the module, and of the registered process. */
export const STUDY = "study";
/** Name of the module; each agent is registered under its own name. */
export const TUNER = "tuner";
/** Name of the module, and of the registered process that puts the result to the vote. */
export const STUDY_OWNER = "study_owner";
