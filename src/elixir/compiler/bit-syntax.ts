/** Compiles `<<…>>`, as an expression and as a pattern. */

import { error } from "#beam/kernel/index.ts";
import { badSegment, checkedBits, segmentSize } from "../runtime/support.ts";
import { ANY, type Ast, argument, type Call, call, isCall, literal } from "../syntax/ast.ts";
import { binary, textOf } from "../terms/binaries.ts";
import {
  bitSize,
  characterBits,
  floatBits,
  integerBits,
  joinBits,
  type NumberFormat,
  readCharacter,
  readFloat,
  readInteger,
  sliceBits,
} from "../terms/bits.ts";
import {
  type Bitstring,
  isBinary,
  isBitstring,
  isFloat,
  isInteger,
  isNumber,
  isSmall,
} from "../terms/kinds.ts";
import { float, toNumber } from "../terms/numbers.ts";
import type { Operand } from "./builder.ts";
import { expand } from "./expand.ts";
import type { Scope } from "./scope.ts";

interface Segment {
  value: Ast;
  type: string;
  size?: Ast;
  unit?: number;
  isSigned: boolean;
  isLittle: boolean;
}

const TYPES: Readonly<Record<string, string>> = {
  ...{
    integer: "integer",
    float: "float",
    binary: "binary",
    bytes: "binary",
    bitstring: "bits",
    bits: "bits",
  },
  ...{ utf8: "utf8", utf16: "utf16", utf32: "utf32" },
};

function applySpecifier(segment: Segment, source: Ast, scope: Scope): void {
  const name = source.kind === "variable" ? source.name : isCall(source, "-") ? "" : (source as Call).target;
  const specifier = typeof name === "string" && Object.hasOwn(TYPES, name) ? source : expand(source, scope);
  const unitIn = (ast: Ast): number => {
    const unit = expand(ast, scope);
    return unit.kind === "literal" && isSmall(unit.value)
      ? unit.value
      : scope.fail("unit in bitstring expects an integer");
  };
  if (isCall(specifier, "-", 2)) for (const part of specifier.args) applySpecifier(segment, part, scope);
  else if (isCall(specifier, "*", 2))
    Object.assign(segment, { size: specifier.args[0], unit: unitIn(argument(specifier, 1)) });
  else if (isCall(specifier, "size", 1)) segment.size = argument(specifier, 0);
  else if (isCall(specifier, "unit", 1)) segment.unit = unitIn(argument(specifier, 0));
  else if (name === "signed" || name === "unsigned") segment.isSigned = name === "signed";
  else if (name === "little" || name === "big" || name === "native") segment.isLittle = name !== "big";
  else if (typeof name === "string" && Object.hasOwn(TYPES, name)) segment.type = TYPES[name] as string;
  else if (specifier.kind === "call" && !isCall(specifier, "^", 1))
    scope.fail("unknown bitstring specifier", specifier.line);
  else segment.size = specifier;
}

function segmentsOf(node: Call, scope: Scope): Segment[] {
  return node.args.flatMap((source): Segment[] => {
    const isTyped = isCall(source, "::", 2);
    const value = expand(isTyped ? argument(source, 0) : source, scope);
    const constant = value.kind === "literal" ? value.value : undefined;
    const segment: Segment = { value, type: "", isSigned: false, isLittle: false };
    if (isTyped) applySpecifier(segment, argument(source, 1), scope);
    if (
      isCall(value, "<<>>") &&
      segment.size === undefined &&
      (segment.type === "" || scope.context === "match")
    )
      return segmentsOf(value, scope);
    if (isBinary(constant) && segment.type.startsWith("utf"))
      return [...textOf(constant)].map((character) => ({
        ...segment,
        value: literal(character.codePointAt(0)),
      }));
    if (segment.type === "") segment.type = isFloat(constant) ? "float" : "integer";
    if (segment.type === "integer" && (isBitstring(constant) || isCall(value, "<<>>")))
      segment.type = isBinary(constant) ? "binary" : "bits";
    return [segment];
  });
}

function formatOf({ isSigned, isLittle }: Segment, scope: Scope): string {
  return scope.builder.use({ isSigned, isLittle } satisfies NumberFormat);
}

const unitOf = ({ type, unit }: Segment): number => unit ?? (type === "binary" ? 8 : 1);
const isNumeric = ({ type }: Segment): boolean => type === "integer" || type === "float";
const checkedSize = (size: number): number => (size < 0 ? error("badarg") : size);
const prefixOf = (bits: Bitstring, size: number): Bitstring =>
  size <= bitSize(bits) ? sliceBits(bits, 0, size) : error("badarg");

function buildSegment(segment: Segment, scope: Scope, line: number, position: number): string {
  const { builder } = scope;
  const { type } = segment;
  const value = scope.value(segment.value);
  const count = segment.size && scope.value(segment.size);
  const size = count && builder.apply(checkedSize, builder.apply(segmentSize, count, unitOf(segment)));
  if (isBinary(builder.valuesOf([value])?.[0]) && size === undefined && type === "binary") return value;
  scope.locate(line);
  if (type.startsWith("utf"))
    return builder.assign(builder.apply(characterBits, value, type.slice(3), formatOf(segment, scope)));
  if (isNumeric(segment)) {
    const [build, usual] = type === "float" ? [floatBits, 64] : [integerBits, 8];
    const refuse = builder.apply(badSegment, value, JSON.stringify(type), position);
    builder.add({
      kind: "code",
      code: `${builder.apply(type === "float" ? isNumber : isInteger, value)}||${refuse}`,
    });
    return builder.assign(builder.apply(build, value, size ?? usual, formatOf(segment, scope)));
  }
  const bits = builder.apply(checkedBits, value, size === undefined ? unitOf(segment) : 1, position);
  return builder.assign(size === undefined ? bits : builder.apply(prefixOf, bits, size));
}

export function buildBits(node: Call, scope: Scope): Operand {
  const { builder } = scope;
  const parts = scope.sideBySide(segmentsOf(node, scope), (segment, index) =>
    buildSegment(segment, scope, node.line, index + 1),
  );
  const constants = builder.valuesOf(parts) as readonly Bitstring[] | undefined;
  if (constants !== undefined) return builder.constant(constants.reduce(joinBits, binary("")));
  return parts.reduce((joined, part) => builder.assign(builder.apply(joinBits, joined, part)));
}

interface BitsMatcher {
  readonly scope: Scope;
  require(test: string): void;
  match(pattern: Ast, operand: Operand): void;
  size(ast: Ast): Operand;
}

const characterSize = (point: number, unit: number): number =>
  bitSize(characterBits(point, unit, { isSigned: false, isLittle: false }));

export function matchBits(node: Call, operand: Operand, matcher: BitsMatcher): void {
  const { scope } = matcher;
  const { builder } = scope;
  matcher.require(builder.apply(isBitstring, operand));
  const total = builder.assign(builder.apply(bitSize, operand));
  const segments = segmentsOf(node, scope);
  let offset = builder.constant(0);
  for (const segment of segments) {
    const { type, value } = segment;
    let size: Operand;
    let read: string;
    if (type.startsWith("utf")) {
      read = builder.assign(
        builder.apply(readCharacter, operand, offset, type.slice(3), formatOf(segment, scope)),
      );
      matcher.require(`${read}!==undefined`);
      size = builder.apply(characterSize, read, type.slice(3));
    } else {
      size = builder.assign(
        sizeToMatch(segment, segment === segments.at(-1) ? `${total}-${offset}` : undefined, matcher),
      );
      matcher.require(
        `${size}>=0&&${size}%${isNumeric(segment) ? 1 : unitOf(segment)}===0&&${offset}+${size}<=${total}`,
      );
      const reader = type === "float" ? readFloat : readInteger;
      read = isNumeric(segment)
        ? builder.apply(reader, operand, offset, size, formatOf(segment, scope))
        : builder.apply(sliceBits, operand, offset, size);
      if (type === "float") matcher.require(`${read}!==undefined`);
    }
    const isFloatLiteral = type === "float" && value.kind === "literal" && isNumber(value.value);
    matcher.match(isFloatLiteral ? literal(float(toNumber(value.value))) : value, read);
    offset = builder.assign(`${offset}+${size}`);
  }
  matcher.require(`${offset}===${total}`);
}

function sizeToMatch(segment: Segment, remaining: string | undefined, matcher: BitsMatcher): string {
  const { scope } = matcher;
  const { value, size, type } = segment;
  if (size !== undefined) return scope.builder.apply(segmentSize, matcher.size(size), unitOf(segment));
  if (isNumeric(segment)) return type === "float" ? "64" : "8";
  if (value.kind === "literal" && isBitstring(value.value)) return String(bitSize(value.value));
  if (isCall(value, "^", 1) && remaining === undefined)
    return matcher.size(call("bit_size", [value.args[0] ?? ANY]));
  return (
    remaining ?? scope.fail("a binary field without size is only allowed at the end of a binary pattern")
  );
}
