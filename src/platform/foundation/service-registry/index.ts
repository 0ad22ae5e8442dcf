/** Service discovery: look a service up, or wait until it is available. */

export { awaitService, lookupService, SERVICE_NAMES } from "./discovery.ts";
export { KEEPS_DEAD_SERVICE, readyServicesAreAlive, serviceRegistryModule } from "./registry-server.ts";
