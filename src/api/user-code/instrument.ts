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
import type { Guard } from "./guard.ts";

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

/** Why a node of the syntax tree is refused, if it is. */
export type SyntaxRule = (node: string) => string | undefined;

export function instrument(text: string, guard: Guard, whyRefused?: SyntaxRule): Instrumented {
  const script = stripTypes(text, guard);
  const textOf = (node: SyntaxNode | null | undefined): string =>
    script.slice(node?.from ?? 0, node?.to ?? 0);
  const isPower = (node: SyntaxNode | null): boolean =>
    node?.name === "BinaryExpression" && textOf(node.getChild("ArithOp")) === "**";
  const refuse = (node: SyntaxNode, message: string): never => {
    throw guard.errorAt(script.slice(0, node.from).split("\n").length, message);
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
      const refusal = whyRefused?.(node.name);
      if (refusal !== undefined) refuse(node, refusal);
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

function stripTypes(text: string, guard: Guard): string {
  try {
    return transform(text.replace(/^\uFEFF?(\n*)(#!.*)?/, "$1"), {
      transforms: ["typescript", "imports"],
      disableESTransforms: true,
      preserveDynamicImport: true,
    }).code;
  } catch (error) {
    const { message, loc } = error as Error & { readonly loc?: { readonly line: number } };
    throw guard.errorAt(loc?.line, `syntax error: ${message.replace(/ \(\d+:\d+\)$/, "")}`);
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

// Decides, for each call in a user's file, what must become of its result if that turns out to be blocking code.
//
// A blocking call does nothing until `yield*` runs it. Normally that must happen before the callback next waits or returns,
// and `blocking-calls.ts` checks it at run time. Code that stores such a result for later may also leave it unused on some
// path, so those calls are recognised here and left alone.

/** `unchecked` needs no instrumentation: `yield*` takes the result at once, or it cannot be blocking code. */
type CallKind = "immediate" | "stored" | "unchecked";

const FUNCTIONS = [
  "FunctionDeclaration",
  "FunctionExpression",
  "ArrowFunction",
  "MethodDeclaration",
  "Property",
];
/** Expressions whose value is that of an operand. */
const TRANSPARENT = ["ParenthesizedExpression", "ConditionalExpression"];
const CONTAINERS = ["ArrayExpression", "Property", "AssignmentExpression"];
const ADDS_TO_CONTAINER = /\.(push|unshift|set|add|concat)$/;
const TAKES_FROM_CONTAINER = /\.(pop|shift|at|get|find)$/;

class CallSites {
  readonly #script: string;
  /** Whether any `yield*` takes something other than a fresh call. */
  #delegatesToStored = false;
  /** The generators with a plain `yield`: they produce data, and need not be used up. */
  readonly #iterators = new Set<string>();
  readonly #usesByName = new Map<string, SyntaxNode[]>();

  constructor(script: string, tree: Tree) {
    this.#script = script;
    tree.iterate({
      enter: ({ node }) => {
        if (node.name === "YieldExpression") this.#noteYield(node);
        if (node.name !== "VariableName") return;
        const uses = this.#usesByName.get(this.#textOf(node)) ?? [];
        uses.push(node);
        this.#usesByName.set(this.#textOf(node), uses);
      },
    });
  }

  kindOf(call: SyntaxNode): CallKind {
    const callee = call.firstChild ?? call;
    const name = this.#textOf(callee.name === "MemberExpression" ? (callee.lastChild ?? callee) : callee);
    if (isDelegation(call.parent) || this.#iterators.has(name) || this.#isInOptionalChain(call))
      return "unchecked";
    const value = outermost(call);
    const variable = value.prevSibling?.prevSibling;
    if (value.parent?.name !== "VariableDeclaration" || variable?.name !== "VariableDefinition")
      return this.#delegatesToStored && this.#isStored(value) ? "stored" : "immediate";
    const end = value.parent.parent?.to ?? 0;
    const uses = (this.#usesByName.get(this.#textOf(variable)) ?? []).filter(
      ({ from }) => from >= value.to && from < end,
    );
    const isKept = (use: SyntaxNode): boolean =>
      isDelegation(use.parent) || this.#isReturned(use) || (this.#delegatesToStored && this.#isStored(use));
    return uses.map(outermost).some(isKept) ? "stored" : "immediate";
  }

  #noteYield(node: SyntaxNode): void {
    const operand = node.lastChild;
    if (isDelegation(node)) {
      const isFresh =
        operand?.name === "CallExpression" && !TAKES_FROM_CONTAINER.test(this.#calleeOf(operand));
      this.#delegatesToStored ||= !isFresh;
      return;
    }
    const generator = functionAround(node);
    const definition = ["VariableDefinition", "PropertyDefinition"].map(
      (kind) => generator?.getChild(kind) ?? generator?.parent?.getChild(kind),
    );
    for (const name of definition) if (name != null) this.#iterators.add(this.#textOf(name));
  }

  #isStored(value: SyntaxNode): boolean {
    const { parent } = value;
    if (parent === null) return false;
    if (parent.name !== "ArgList") return CONTAINERS.includes(parent.name) || this.#isReturned(value);
    // Imported functions are members by now, so a plain name is a function of the user's.
    const call = parent.parent as SyntaxNode;
    return call.firstChild?.name === "VariableName" || ADDS_TO_CONTAINER.test(this.#calleeOf(call));
  }

  /** A generator's result is a value, not code that its caller runs; and `forEach` drops what it is given. */
  #isReturned(value: SyntaxNode): boolean {
    if (value.parent?.name !== "ReturnStatement" && value.parent?.name !== "ArrowFunction") return false;
    const owner = functionAround(value);
    const taker = owner?.parent?.name === "ArgList" ? this.#calleeOf(owner.parent.parent as SyntaxNode) : "";
    return owner?.getChild("Star") == null && !taker.endsWith(".forEach");
  }

  /** A call around part of `a?.b().c` would end its short circuit. */
  #isInOptionalChain(call: SyntaxNode): boolean {
    const isContinued = call.parent?.from === call.from && /^(Member|Call)Expression$/.test(call.parent.name);
    return isContinued && this.#script.slice(call.from, call.lastChild?.from).includes("?.");
  }

  #calleeOf(call: SyntaxNode): string {
    return this.#textOf(call.firstChild ?? call);
  }

  #textOf({ from, to }: SyntaxNode): string {
    return this.#script.slice(from, to);
  }
}

function isDelegation(node: SyntaxNode | null): boolean {
  return node?.name === "YieldExpression" && node.getChild("Star") !== null;
}

/** The largest expression whose value may be that of `node`. */
function outermost(node: SyntaxNode): SyntaxNode {
  const { parent } = node;
  if (parent === null) return node;
  const isLogical = parent.name === "BinaryExpression" && parent.getChild("LogicOp") !== null;
  return isLogical || TRANSPARENT.includes(parent.name) ? outermost(parent) : node;
}

function functionAround({ parent }: SyntaxNode): SyntaxNode | null {
  if (parent === null) return null;
  return FUNCTIONS.includes(parent.name) && parent.getChild("ParamList") !== null
    ? parent
    : functionAround(parent);
}
