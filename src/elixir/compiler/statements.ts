/**
 * The compiler's output: structured JavaScript statements. From them it prints a function, and for each call that can be
 * suspended, the rest of that function.
 *
 * Variables are `$0`, `$1` … in the order in which they were made, and all are declared at the top.
 */

import type { Term } from "#beam/kernel/index.ts";

export interface CallStatement {
  readonly kind: "call";
  readonly target: string;
  readonly code: string;
  readonly site: string;
  /** How many variables there were before it. */
  readonly variables: number;
  /** In the user's code, the stack trace entry of the call's place. */
  readonly caller: Term;
}

export type Statement =
  | CallStatement
  /** `exit` returns or throws. */
  | { readonly kind: "code" | "exit"; readonly code: string }
  | { readonly kind: "break"; readonly label: string; readonly unless?: string }
  | { readonly kind: "block"; readonly label: string; readonly body: readonly Statement[] }
  | { readonly kind: "if"; readonly test: string; readonly body: readonly Statement[] }
  /** `handler` sees what was thrown as `e`, and execution goes on after it. */
  | { readonly kind: "try"; readonly body: readonly Statement[]; readonly handler: string }
  /** A tail call of the function itself. */
  | { readonly kind: "repeat"; readonly args: readonly string[] };

/** A set of variables, as bits. */
type Live = bigint;

export interface SiteInfo {
  readonly call: CallStatement;
  readonly saved: readonly string[];
  readonly catches: boolean;
}

/** Strings are skipped, because an atom such as `:"$1"` looks like a variable. */
function usesOf(code: string): Live {
  let live = 0n;
  for (const [, index] of code.matchAll(/"(?:[^"\\]|\\.)*"|\$(\d+)/g))
    if (index !== undefined) live |= 1n << BigInt(index);
  return live;
}

function namesOf(live: Live): string[] {
  const bits = live.toString(2);
  return Array.from(bits.matchAll(/1/g), ({ index }) => `$${bits.length - 1 - index}`).reverse();
}

/** Finds, for each call, the variables that are needed after it. */
export function findSites(body: readonly Statement[]): Map<CallStatement, SiteInfo> {
  const sites = new Map<CallStatement, SiteInfo>();
  const afterLabel = new Map<string, Live>();
  const visit = (statements: readonly Statement[], after: Live, onRaise: Live | undefined): Live =>
    statements.reduceRight((live, statement) => {
      switch (statement.kind) {
        case "code":
          return live | usesOf(statement.code);
        case "exit":
          return usesOf(statement.code);
        case "repeat":
          return usesOf(statement.args.join());
        case "break": {
          const there = afterLabel.get(statement.label) ?? 0n;
          return statement.unless === undefined ? there : there | live | usesOf(statement.unless);
        }
        case "block":
          afterLabel.set(statement.label, live);
          return visit(statement.body, live, onRaise);
        case "if":
          return live | usesOf(statement.test) | visit(statement.body, live, onRaise);
        case "try":
          return live | visit(statement.body, live, live | (onRaise ?? 0n));
        default: {
          const needed = (live | (onRaise ?? 0n)) & ~usesOf(statement.target);
          const saved = namesOf(BigInt.asUintN(statement.variables, needed));
          sites.set(statement, { call: statement, saved, catches: onRaise !== undefined });
          return needed | usesOf(statement.code);
        }
      }
    }, after);
  visit(body, 0n, undefined);
  return sites;
}

export function variableNames(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `$${index}`);
}

export interface Printing {
  readonly call: (statement: CallStatement) => string;
  readonly repeat: (args: readonly string[]) => string;
}

export function print(statements: readonly Statement[], printing: Printing): string {
  return statements.map((statement) => printOne(statement, printing)).join("\n");
}

function printOne(statement: Statement, printing: Printing): string {
  switch (statement.kind) {
    case "code":
    case "exit":
      return `${statement.code};`;
    case "call":
      return printing.call(statement);
    case "repeat":
      return printing.repeat(statement.args);
    case "break":
      return `${statement.unless === undefined ? "" : `if(!(${statement.unless}))`}break ${statement.label};`;
    case "block":
      return `${statement.label}:{\n${print(statement.body, printing)}}`;
    case "if":
      return `if(${statement.test}){\n${print(statement.body, printing)}}`;
    case "try":
      return `try{\n${print(statement.body, printing)}}catch(e){${statement.handler}}`;
  }
}

/** The statements that run after `call`, with `first` in its place; undefined when it is not among them. */
export function after(
  statements: readonly Statement[],
  call: CallStatement,
  first: Statement,
): Statement[] | undefined {
  for (const [index, statement] of statements.entries()) {
    if (statement === call) return [first, ...statements.slice(index + 1)];
    const body = "body" in statement ? after(statement.body, call, first) : undefined;
    if (body === undefined) continue;
    const entered = statement.kind === "if" ? body : [{ ...statement, body } as Statement];
    return [...entered, ...statements.slice(index + 1)];
  }
  return undefined;
}
