/**
 * Services report their errors to observers. A report is neither traced nor hashed, so it changes no run, and it outlives
 * the crash that it may be about. Each type is kept apart, so that a flood of one does not push out the others.
 */

import type { Context, Node, Term } from "#beam/kernel/index.ts";
import { classOf, ERROR_CODES, type ErrorClass, type ErrorName } from "./error-codes.ts";

/** What the failed operation was working on. `correlation` is the correlation id of its events, where it has one. */
export type ErrorContext = { readonly [name: string]: Term };

/** Of each type on each node. */
export const ERRORS_KEPT = 10;

type Report = {
  readonly message: string;
  readonly context: ErrorContext;
  /** The pid of the process that reported it. */
  readonly process: string;
};

function logName(type: ErrorName): string {
  return `errors/${type}`;
}

export function reportError(ctx: Context, type: ErrorName, message: string, context: ErrorContext): void {
  const report: Report = { message, context, process: ctx.self.toString() };
  ctx.observe({ name: logName(type), keysKept: ERRORS_KEPT }, "now", report);
}

export interface ErrorReading extends ErrorClass, Report {
  readonly id: string;
  readonly atUs: number;
  readonly node: string;
}

/** Newest first. */
export function readErrors(nodes: readonly Node[]): readonly ErrorReading[] {
  const all = (Object.keys(ERROR_CODES) as ErrorName[]).flatMap((type) => {
    const kind = classOf(type);
    return nodes.flatMap(({ name: node, observations }) =>
      [...(observations.read()[logName(type)] ?? [])].flatMap(([atUs, reports]) =>
        reports.map((report, at) => {
          return {
            id: `error.${kind.code}.${node}.${atUs}.${at}`,
            atUs,
            node,
            ...kind,
            ...(report as Report),
          };
        }),
      ),
    );
  });
  return all.sort((a, b) => b.atUs - a.atUs);
}
