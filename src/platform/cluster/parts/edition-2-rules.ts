/** The entry point of edition 2's rules for live variables, for hosts that load them on demand. */

export { EDITION_2_RULES } from "../../tuning/edition-2/index.ts";
