/** The rules for live variables from edition 3 on, which join measuring, judging, searching and remembering to the log. */

export { LIVE_RULES } from "./rules.ts";
