/** The modules that generate load. The action needs them without loading the model. */

export const SOURCE = "load_source";
export const CROWD = "price_crowd";

export const RATE_MAX = 2_000;
