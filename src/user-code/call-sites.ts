/**
 * Decides, for each call in a user's file, what must become of its result if that turns out to be blocking code.
 *
 * A blocking call does nothing until `yield*` runs it. Normally that must happen before the callback next waits or returns,
 * and `blocking-calls.ts` checks it at run time. Code that stores such a result for later may also leave it unused on some
 * path, so those calls are recognised here and left alone.
 */

import type { SyntaxNode, Tree } from "@lezer/common";

/** `unchecked` needs no instrumentation: `yield*` takes the result at once, or it cannot be blocking code. */
export type CallKind = "immediate" | "stored" | "unchecked";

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

export class CallSites {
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
