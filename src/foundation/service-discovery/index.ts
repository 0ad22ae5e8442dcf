/** Service discovery: look a service up, or wait until it is available. */

export { awaitService, lookupService, SERVICE_NAMES } from "./discovery.ts";
export { readyServicesAreAlive, serviceRegistryModule } from "./registry-server.ts";
