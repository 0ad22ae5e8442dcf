/** Apart from the server's state, because observers in the first load need only the name. */

/** Name of the module, and the name the server is registered under on its node. */
export const VARIABLES = "variables";
