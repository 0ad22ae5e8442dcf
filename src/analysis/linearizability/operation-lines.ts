/**
 * Histories as text: one JSON object a line, `{client, op, key, value, result, call, return}`. A public format that
 * outside linearizability checkers read; `return` is left out where the outcome is unknown.
 */

import type { Operation } from "./operation.ts";

/** The operation as one line, without the line's end. */
export function writeOperation(operation: Operation): string {
  const { client, op, key, value, result, call } = operation;
  const line = { client, op, key, value, result, call };
  return JSON.stringify(operation.return === undefined ? line : { ...line, return: operation.return });
}

/** All of them, each line ended. */
export function writeHistory(history: readonly Operation[]): string {
  return history.map((operation) => `${writeOperation(operation)}\n`).join("");
}
