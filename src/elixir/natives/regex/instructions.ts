/** Compiles the tree of a pattern to instructions for `matcher.ts`. */

import { encodeUtf8 } from "../../terms/binaries.ts";
import { CharacterSet, escapeSource, type Folding } from "./character-sets.ts";
import { type Anchor, type Flags, InvalidPattern, Parser, type Repeat, type Tree } from "./parser.ts";

type Operation =
  /** These bytes. */
  | "text"
  /** From `min` to `max` characters of a set. */
  | "run"
  /** Goes on, or else at `target`. */
  | "split"
  | "jump"
  | "open"
  | "close"
  /** A repeated group is `reset`, `loop`, `enter`, its body, and a jump to `loop`. It ends at the `target` of that. */
  | "reset"
  | "loop"
  | "enter"
  /** Each is followed by its body and `accept`, and goes on at `target`. */
  | "atomic"
  | "ahead"
  | "behind"
  | "anchor"
  | "reference"
  | "keep"
  | "accept";

/** All have every field, so that the matcher sees one shape. */
export class Instruction {
  operation: Operation = "accept";
  text = "";
  set: CharacterSet | undefined = undefined;
  min = 0;
  max = 0;
  isLazy = false;
  isNegated = false;
  target = 0;
  /** The first register of a group (start, end, pending start) or of a loop (count, start of the iteration). */
  register = 0;
  anchor: Anchor = "A";
  folding: Folding = "none";
}

export const GROUP_REGISTERS = 3;
const LOOKBEHIND_MAX = 255;

export interface Pattern {
  readonly instructions: readonly Instruction[];
  readonly registers: number;
  /** By number, with the whole match as group 0. */
  readonly names: readonly (string | undefined)[];
  readonly isUnicode: boolean;
  readonly word: CharacterSet;
  /** The instruction that every match begins with, apart from those that open groups. */
  readonly first: Instruction;
  readonly hasReferences: boolean;
  /** The bytes of a character that every match contains, or none. */
  readonly required: string;
}

/** The least and the most characters that it matches. */
function lengthsOf(tree: Tree): readonly [number, number] {
  switch (tree.kind) {
    case "set":
      return [1, 1];
    case "sequence":
      return tree.items.map(lengthsOf).reduce((a, b) => [a[0] + b[0], a[1] + b[1]], [0, 0]);
    case "choice":
      return tree.items.map(lengthsOf).reduce((a, b) => [Math.min(a[0], b[0]), Math.max(a[1], b[1])]);
    case "capture":
    case "atomic":
      return lengthsOf(tree.body);
    case "repeat": {
      const [min, max] = lengthsOf(tree.body);
      return [min * tree.min, max && tree.max && max * tree.max];
    }
    case "reference":
      return [0, LOOKBEHIND_MAX];
    default:
      return [0, 0];
  }
}

/** The last character that every match contains. */
function requiredIn(tree: Tree): number | undefined {
  if (tree.kind === "set") return tree.code;
  if (tree.kind === "sequence") return tree.items.map(requiredIn).findLast((code) => code !== undefined);
  const isEntered =
    tree.kind === "capture" || tree.kind === "atomic" || (tree.kind === "repeat" && tree.min > 0);
  return isEntered ? requiredIn(tree.body) : undefined;
}

function bytesOf(code: number | undefined, isUnicode: boolean): string {
  const character = code === undefined ? "" : String.fromCodePoint(code);
  return isUnicode ? encodeUtf8(character) : character;
}

class Compiler {
  readonly instructions: Instruction[] = [];
  registers: number;
  private readonly names: Pattern["names"];
  private readonly isUnicode: boolean;

  constructor(names: Pattern["names"], isUnicode: boolean) {
    this.names = names;
    this.isUnicode = isUnicode;
    this.registers = GROUP_REGISTERS * names.length;
  }

  add(operation: Operation, fields: Partial<Instruction> = {}): Instruction {
    const instruction = Object.assign(new Instruction(), fields, { operation });
    this.instructions.push(instruction);
    return instruction;
  }

  compile(tree: Tree): void {
    if (tree.kind === "set") this.sequence([tree]);
    else if (tree.kind === "sequence") this.sequence(tree.items);
    else if (tree.kind === "choice") this.choice(tree.items);
    else if (tree.kind === "repeat") this.repeat(tree);
    else if (tree.kind === "anchor") this.add("anchor", { anchor: tree.anchor });
    else if (tree.kind === "keep") this.add("keep");
    else if (tree.kind === "atomic") this.enclose(this.add("atomic"), tree.body);
    else if (tree.kind === "capture") {
      this.add("open", { register: GROUP_REGISTERS * tree.number });
      this.compile(tree.body);
      this.add("close", { register: GROUP_REGISTERS * tree.number });
    } else if (tree.kind === "reference") {
      const number = typeof tree.group === "string" ? this.names.indexOf(tree.group) : tree.group;
      if (number < 1 || number >= this.names.length)
        throw new InvalidPattern("reference to non-existent subpattern", tree.at);
      this.add("reference", { register: GROUP_REGISTERS * number, folding: tree.folding });
    } else if ("isNegated" in tree) {
      const [min, max] = tree.kind === "behind" ? lengthsOf(tree.body) : [0, 0];
      if (max === Number.POSITIVE_INFINITY)
        throw new InvalidPattern("length of lookbehind assertion is not limited", 0);
      this.enclose(this.add(tree.kind, { isNegated: tree.isNegated, min, max }), tree.body);
    }
  }

  private enclose(head: Instruction, body: Tree): void {
    this.compile(body);
    this.add("accept");
    head.target = this.instructions.length;
  }

  private sequence(items: readonly Tree[]): void {
    let literal: Instruction | undefined;
    for (const item of items) {
      if (item.kind === "set" && item.code !== undefined) {
        literal ??= this.add("text");
        literal.text += bytesOf(item.code, this.isUnicode);
        continue;
      }
      literal = undefined;
      if (item.kind === "set") this.add("run", { set: item.set, min: 1, max: 1 });
      else this.compile(item);
    }
  }

  private choice(items: readonly Tree[]): void {
    const jumps = items.slice(0, -1).map((item) => {
      const split = this.add("split");
      this.compile(item);
      const jump = this.add("jump");
      split.target = this.instructions.length;
      return jump;
    });
    this.compile(items.at(-1) as Tree);
    for (const jump of jumps) jump.target = this.instructions.length;
  }

  private repeat({ body, min, max, isLazy }: Repeat): void {
    if (body.kind === "set") {
      this.add("run", { set: body.set, min, max, isLazy });
      return;
    }
    const register = this.registers;
    this.registers += 2;
    this.add("reset", { register });
    const target = this.instructions.length;
    const loop = this.add("loop", { register, min, max, isLazy });
    this.add("enter", { register, min, max });
    this.compile(body);
    this.add("jump", { target });
    loop.target = this.instructions.length;
  }
}

/** Throws an `InvalidPattern` or an `UnsupportedPattern`. */
export function compilePattern(text: string, flags: Flags): Pattern {
  const parser = new Parser(text, flags);
  const tree = parser.parse();
  const isUnicode = flags.has("unicode");
  const compiler = new Compiler(parser.names, isUnicode);
  compiler.compile(tree);
  compiler.add("accept");
  const { instructions, registers } = compiler;
  return {
    instructions,
    registers,
    names: parser.names,
    isUnicode,
    word: new CharacterSet(escapeSource("w", flags.has("ucp")) as string),
    first: instructions.find(({ operation }) => operation !== "open") as Instruction,
    hasReferences: instructions.some(({ operation }) => operation === "reference"),
    required: bytesOf(requiredIn(tree), isUnicode),
  };
}
