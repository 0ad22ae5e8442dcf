/** The result of a linearizability check, and its wording. */

import { pluralize, SECOND_US } from "#beam/base/index.ts";
import { formatSeconds } from "../figures/numbers.ts";
import { type Completed, type Operation, operationText } from "./operation.ts";

/**
 * Why a history is not linearizable. The operations that returned before `operation` are linearizable, but not together
 * with it. The operations called up to its return are enough to show the violation.
 */
export interface Evidence {
  /** The key with the violation; undefined for a model that spans all keys. */
  readonly key: string | undefined;
  readonly operation: Completed;
  /** The longest prefix that was linearized, in that order. */
  readonly prefix: readonly Operation[];
  /** States in which the operation could not have this answer, in words. */
  readonly states: readonly string[];
  /** The evidence as prose. */
  readonly text: string;
}

export type Verdict =
  | {
      readonly kind: "linearizable";
      readonly operations: number;
      /** Number of keys checked separately; undefined for a model that spans all keys. */
      readonly keys: number | undefined;
      readonly steps: number;
    }
  | { readonly kind: "violation"; readonly evidence: Evidence; readonly steps: number }
  | {
      readonly kind: "undecided";
      readonly key: string | undefined;
      /** How many operations of this partition were linearized, out of how many. */
      readonly ordered: number;
      readonly of: number;
      readonly steps: number;
    };

/** Number of prefix operations quoted in the text. */
const TOLD = 5;

/** The sentences of a piece of evidence. */
export function evidenceText(evidence: Omit<Evidence, "text">): string {
  const { key, operation, prefix, states } = evidence;
  const when = `called at ${formatSeconds(operation.call / SECOND_US, 6)}, returned at ${formatSeconds(operation.return / SECOND_US, 6)}`;
  const told = prefix.slice(-TOLD).map(operationText).join("; ");
  const before =
    prefix.length === 0
      ? "no earlier operation can explain the result"
      : `${pluralize(prefix.length, "operation")} before it can be linearized, ending with: ${told}`;
  const found = `no reachable state gives this result: ${states.join(" | ")}`;
  const where = key === undefined ? "" : ` on ${key}`;
  return `${operationText(operation)} (${when}) cannot be linearized${where}: ${before}; ${found}`;
}

/** A verdict as one line. */
export function verdictLine(verdict: Verdict): string {
  switch (verdict.kind) {
    case "linearizable": {
      const { operations, keys } = verdict;
      const where = keys === undefined ? "" : ` on ${pluralize(keys, "key")}`;
      return `linearizable: ${pluralize(operations, "operation")}${where}`;
    }
    case "violation":
      return `violation: ${verdict.evidence.text}`;
    case "undecided": {
      const where = verdict.key === undefined ? "" : ` on ${verdict.key}`;
      return `undecided: ${verdict.ordered} of ${pluralize(verdict.of, "operation")}${where} linearized after ${pluralize(verdict.steps, "step")}`;
    }
  }
}
