/** Circuit breakers, with a cached fallback. */

export type { BreakerConfig } from "./breaker.ts";
export { CIRCUIT_EVENTS } from "./events.ts";
export type { Answer } from "./guard.ts";
export {
  admitCall,
  breakerOn,
  circuitChild,
  circuitModule,
  installCircuitWatch,
  openCircuits,
  orLastAnswer,
  settleCall,
  throughBreaker,
} from "./guard.ts";
