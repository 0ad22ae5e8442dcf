/** Names of the data service and its conditions. Every plan parser loads this file. */

/** Name of the guard, of its breaker and of its rate limit. */
export const DATA_SERVICE = "data_service";
/** Name of the pool's module and process. */
export const DATA_POOL = "data_pool";

/** The service's conditions travel with the flags, so that a node that was down learns of them too. */
export const DATA_LATENCY_MS = "data_service.latency_ms";
export const DATA_ERROR_PERCENT = "data_service.error_percent";
export const USUAL_LATENCY_MS = 20;
