/** What only edition 2 needs for live variables. */

export { EDITION_2_RULES } from "./rules.ts";
