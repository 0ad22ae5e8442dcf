/** The process of a remote call ends with the call's result as its exit reason, which is no crash. */

import { Ref, type Term } from "../kernel/index.ts";

const CLASSES: readonly Term[] = ["return", "throw", "exit", "error"];

/** True for `{ref, :return, value}` and the other reasons of OTP's `erpc`. */
export function isRpcResult(reason: Term): boolean {
  return Array.isArray(reason) && reason[0] instanceof Ref && CLASSES.includes(reason[1]);
}
