/** Feature flags that can be switched while a cluster runs. */

export { deployFlags, flagServerChild, flagServerModule, installFlags, takesFlags } from "./flag-server.ts";
export type { FlagValues } from "./flag-table.ts";
export {
  changedFlags,
  flagValue,
  isFlagOff,
  isFlagOn,
  readFlag,
  readWasOff,
  subscribeToFlags,
} from "./flag-table.ts";
