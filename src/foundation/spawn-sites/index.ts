/** Helper processes and servers whose supervision follows a feature flag, and isolated work with a time limit. */

export type { FlaggedServer } from "./flagged-servers.ts";
export { FLAGGED_SERVER_MODULES, flaggedServersChild, withFlags } from "./flagged-servers.ts";
export { defineCoordinator, runIsolated } from "./isolated-work.ts";
export {
  defineHelper,
  HELPER_MODULES,
  HELPER_SUPERVISOR,
  helperSupervisorChild,
  isUnsupervised,
  RUN,
  spawnBare,
  startHelper,
} from "./short-lived.ts";
