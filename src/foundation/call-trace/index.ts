/** Times an operation from its request until its result is there, across processes and nodes. */

export { readCallTrace, type TracedCall, traceBegin, traceCall, traceEnd } from "./call-trace.ts";
