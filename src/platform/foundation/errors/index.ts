/** Typed errors and their retry strategies. */

export type { ErrorType, PlatformError } from "./platform-error.ts";
export { platformError, retryDelayUs } from "./platform-error.ts";
