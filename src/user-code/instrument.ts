/**
 * Turns a user's TypeScript into JavaScript for `load.ts`: imports become `require`, every loop counts its iterations,
 * `**` calls our own `pow`, and the results of calls and of `new` pass the guard, which notes their
 * lines and checks for a missing `yield*`.
 *
 * Invariant: every statement stays on its line, so the line in a stack trace is the user's.
 */

import type { SyntaxNode, Tree } from "@lezer/common";
import { parser } from "@lezer/javascript";
import { transform } from "sucrase";
import { CallSites } from "./call-sites.ts";
import { CodeError } from "./code-error.ts";

/** The functions that instrumented code expects in its scope. */
export const TICK = "__mabeamTick";
export const POW = "__mabeamPow";
export const WATCH = "__mabeamWatch";
export const RELEASE = "__mabeamRelease";

export interface Instrumented {
  readonly script: string;
  /** The variables declared at the top level. */
  readonly variables: readonly string[];
}

interface Edit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

const CALLEE_LENGTH_MAX = 100;
const NO_ASYNC =
  "simulated code cannot use async, await or import(). To wait, write a generator and use yield*";

export function instrument(fileName: string, source: string): Instrumented {
  const script = stripTypes(fileName, source);
  const textOf = (node: SyntaxNode | null | undefined): string =>
    script.slice(node?.from ?? 0, node?.to ?? 0);
  const isPower = (node: SyntaxNode | null): boolean =>
    node?.name === "BinaryExpression" && textOf(node.getChild("ArithOp")) === "**";
  const refuse = (node: SyntaxNode, message: string): never => {
    throw new CodeError(fileName, script.slice(0, node.from).split("\n").length, message);
  };
  const edits: Edit[] = [];
  const insert = (at: number, text: string): void => void edits.push({ from: at, to: at, text });
  // `a ** b ** c` becomes one call, whichever way the parser groups it.
  const startsPower = (node: SyntaxNode): boolean => isPower(node) && !isPower(node.parent);
  const tree = parser.parse(script);
  const callEdits = editsOfCalls(script, tree);
  tree.iterate({
    enter({ node }) {
      if (["async", "await", "DynamicImport"].includes(node.name)) refuse(node, NO_ASYNC);
      if (node.name === "UpdateOp" && textOf(node) === "**=")
        refuse(node, "write x = x ** y instead of x **= y");
      if (isLoopBody(node)) insert(node.from, `{${TICK}();`);
      if (startsPower(node)) insert(node.from, ` ${POW}(`);
      if (isCall(node)) insert(node.from, callEdits.before(node));
      if (node.name === "ArithOp" && isPower(node.parent))
        edits.push({ from: node.from, to: node.to, text: "," });
    },
    leave({ node }) {
      if (isCall(node)) insert(node.to, callEdits.after());
      if (startsPower(node)) insert(node.to, ")");
      if (isLoopBody(node)) insert(node.to, "}");
    },
  });
  const variables = tree.topNode.getChildren("VariableDeclaration").flatMap(definitionsIn).map(textOf);
  return { script: applyEdits(script, edits), variables };
}

/** A call around the operand of another `new` would be taken for the constructor. */
function isCall({ name, parent }: SyntaxNode): boolean {
  return name === "CallExpression" || (name === "NewExpression" && parent?.name !== "NewExpression");
}

/** The text to put around each call. `before` and `after` are asked in the order of the script. */
function editsOfCalls(script: string, tree: Tree): { before(call: SyntaxNode): string; after(): string } {
  const sites = new CallSites(script, tree);
  const endings: string[] = [];
  let line = 1;
  let counted = 0;
  return {
    before(call) {
      for (; counted < call.from; counted++) if (script[counted] === "\n") line++;
      // Where the parser has lost its way, the call's end is not known.
      const isWhole = call.lastChild?.lastChild?.name === ")" && call.lastChild.getChild("⚠") === null;
      const kind = !isWhole ? "unchecked" : call.name === "NewExpression" ? "immediate" : sites.kindOf(call);
      const callee = script.slice(call.from, call.firstChild?.to).slice(-CALLEE_LENGTH_MAX);
      // Sucrase calls an import `f` as `_module.f.call(void 0, …)`.
      const isImport = script.startsWith("(void 0", call.firstChild?.to);
      const name = (isImport ? /([\w$]+)\.call$/ : /([\w$]+)$/).exec(callee)?.[1] ?? "this call";
      endings.push({ immediate: `,${line},"${name}")`, stored: ")", unchecked: "" }[kind]);
      return { immediate: ` ${WATCH}(`, stored: ` ${RELEASE}(`, unchecked: "" }[kind];
    },
    after: () => endings.pop() ?? "",
  };
}

function stripTypes(fileName: string, source: string): string {
  try {
    return transform(source.replace(/^\uFEFF?(#!.*)?/, ""), {
      transforms: ["typescript", "imports"],
      disableESTransforms: true,
      preserveDynamicImport: true,
    }).code;
  } catch (error) {
    const { message, loc } = error as Error & { readonly loc?: { readonly line: number } };
    throw new CodeError(fileName, loc?.line, `syntax error: ${message.replace(/ \(\d+:\d+\)$/, "")}`);
  }
}

function isLoopBody(node: SyntaxNode): boolean {
  const loop = node.parent?.name;
  if (loop !== "ForStatement" && loop !== "WhileStatement" && loop !== "DoStatement") return false;
  if (node.name.endsWith("Comment")) return false;
  let before = node.prevSibling;
  while (before?.name.endsWith("Comment")) before = before.prevSibling;
  const head = before?.name ?? "";
  return loop === "DoStatement" ? head === "do" : head === "ParenthesizedExpression" || head.endsWith("Spec");
}

function definitionsIn(node: SyntaxNode): SyntaxNode[] {
  const found: SyntaxNode[] = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling) {
    if (child.name === "VariableDefinition") found.push(child);
    else if (child.name.includes("Pattern")) found.push(...definitionsIn(child));
  }
  return found;
}

/** The edits come in the order of the text. */
function applyEdits(script: string, edits: readonly Edit[]): string {
  let result = "";
  let at = 0;
  for (const { from, to, text } of edits) {
    result += script.slice(at, from) + text;
    at = to;
  }
  return result + script.slice(at);
}
