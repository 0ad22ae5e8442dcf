/** Typed errors with their retry strategies, and the reports that observers read. */

export { ERROR_CODES, type ErrorName } from "./error-codes.ts";
export type { ErrorType, PlatformError } from "./platform-error.ts";
export { platformError, reportFailure, retryDelayUs } from "./platform-error.ts";
export { ERRORS_KEPT, type ErrorReading, readErrors, reportError } from "./report.ts";
