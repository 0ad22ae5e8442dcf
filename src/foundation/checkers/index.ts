/** Invariant checkers for the foundation's services. */

export type { ServicesReading } from "./read-services.ts";
export { readServices } from "./read-services.ts";
export { REGISTRY_CHECKERS, registryChanges, SHARED_NAME_CHECKERS } from "./registry/index.ts";
export {
  FENCED_PLACEMENT_CHECKERS,
  LOCK_CHECKERS,
  PLACEMENT_CHECKERS,
  SERVICE_CHECKERS,
  SHARED_DATA_CHECKERS,
} from "./services/index.ts";
export { serverRule, serviceChanges, serviceChecker } from "./services/service-checker.ts";
