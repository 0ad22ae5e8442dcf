/** The entry point of edition 3's rules for live variables, for hosts that load them on demand. */

export { LIVE_RULES } from "../../tuning/live/index.ts";
