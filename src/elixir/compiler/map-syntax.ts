/** Compiles maps and structs: construction, update and `map.key`. */

import { error, type Term } from "#beam/kernel/index.ts";
import { inspected } from "../runtime/execution.ts";
import { mayBeUnavailable, requireModule, type StructDefinition } from "../runtime/modules.ts";
import { fieldOrCall, updateMap } from "../runtime/support.ts";
import { type Ast, argument, atomIn, type Call, call, isCall, literal, tuple } from "../syntax/ast.ts";
import { isRecord, moduleText } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { type Entry, entriesOf } from "../terms/map-entries.ts";
import { isRecordKey, mapGet, mapOf, RECORD_KEYS_MAX, structName } from "../terms/maps.ts";
import type { Operand } from "./builder.ts";
import { expand } from "./expand.ts";
import type { Scope } from "./scope.ts";

type Pair = readonly [key: Operand, value: Operand];

function compilePairs(pairs: readonly Ast[], scope: Scope): Pair[] {
  return scope.sideBySide(pairs, (pair) => {
    if (!isCall(pair, "{}", 2)) scope.fail("expected key-value pairs in a map");
    return scope.values(pair.args) as unknown as Pair;
  });
}

function fitsRecord(pairs: readonly Pair[], scope: Scope): boolean {
  const keys = scope.builder.valuesOf(pairs.map(([key]) => key));
  return pairs.length <= RECORD_KEYS_MAX && keys?.every(isRecordKey) === true;
}

const asFields = (pairs: readonly Pair[]): string => pairs.map((pair) => pair.join(":")).join(",");
const asEntries = (pairs: readonly Pair[]): string =>
  `[${pairs.map((pair) => `[${pair.join(",")}]`).join(",")}]`;

function update(base: Operand, node: Call, scope: Scope): Operand {
  const { builder } = scope;
  const changes = argument(node, 1);
  const pairs = compilePairs(changes.kind === "list" ? changes.items : [changes], scope).map(
    ([key, value]): Pair => [key, builder.named(value)],
  );
  const general = builder.apply(updateMap, base, asEntries(pairs));
  scope.locate(node.line);
  if (!fitsRecord(pairs, scope)) return builder.assign(general);
  const hasKeys = pairs.map(([key]) => `&&${base}[${key}]!==undefined`).join("");
  return builder.assign(
    `${builder.apply(isRecord, base)}${hasKeys}?{...${base},${asFields(pairs)}}:${general}`,
  );
}

export function buildMap({ args }: Call, scope: Scope): Operand {
  const { builder } = scope;
  const [first] = args;
  if (isCall(first, "|", 2)) return update(builder.named(scope.value(argument(first, 0))), first, scope);
  const pairs = compilePairs(args, scope);
  if (builder.valuesOf(pairs.flat()) !== undefined)
    return builder.constant(mapOf(pairs.map((pair) => builder.valuesOf(pair) as Entry)));
  return builder.assign(
    fitsRecord(pairs, scope) ? `{${asFields(pairs)}}` : builder.apply(mapOf, asEntries(pairs)),
  );
}

/** Checks that the module defines a struct with these keys. */
export function structFor(
  module: string,
  pairs: readonly Ast[],
  scope: Scope,
  line: number,
): StructDefinition | undefined {
  const name = moduleText(module);
  const found = requireModule(module);
  if (found === undefined ? mayBeUnavailable(module) : found.unsupported !== undefined) {
    // A pattern needs only the name.
    if (scope.context === "match") scope.warnUnsupported(`the struct ${name}`, line);
    else scope.unsupported(`the struct ${name}`, line);
    return undefined;
  }
  const struct =
    found?.struct ?? scope.fail(`${name}.__struct__/1 is undefined, cannot expand struct ${name}`, line);
  for (const key of keysOf(pairs))
    if (mapGet(struct.defaults, key) === undefined)
      scope.fail(`unknown key ${inspected(key)} for struct ${name}`, line);
  return struct;
}

function keysOf(pairs: readonly Ast[]): Term[] {
  return pairs.map((pair) =>
    isCall(pair, "{}", 2) && pair.args[0]?.kind === "literal" ? pair.args[0].value : null,
  );
}

const checkedStruct = (term: Term, module: string): Term =>
  structName(term) === module ? term : error(["badstruct", module, term]);

export function buildStruct(node: Call, scope: Scope): Operand {
  const { builder } = scope;
  const fields = argument(node, 1);
  const module = atomIn(expand(argument(node, 0), scope));
  if (module === undefined || !isCall(fields, "%{}"))
    scope.fail("expected struct name to be a compile time atom or alias", node.line);
  const [first] = fields.args;
  if (isCall(first, "|", 2)) {
    structFor(module, first.args[1]?.kind === "list" ? first.args[1].items : [], scope, node.line);
    const base = scope.value(argument(first, 0));
    scope.locate(node.line);
    return update(builder.assign(builder.apply(checkedStruct, base, builder.constant(module))), first, scope);
  }
  const struct = structFor(module, fields.args, scope, node.line);
  if (struct === undefined) return "null";
  const given = keysOf(fields.args);
  const missing = struct.required.filter((key) => !given.includes(key));
  if (missing.length > 0) {
    const message = `the following keys must also be given when building struct ${moduleText(module)}: ${inspected(listOf(missing))}`;
    scope.fail(message, node.line, "ArgumentError");
  }
  const defaults = entriesOf(struct.defaults).filter(([key]) => !given.includes(key));
  return buildMap(
    call("%{}", [...defaults.map((entry) => tuple(...entry.map(literal))), ...fields.args]),
    scope,
  );
}

/** `left.key` without parentheses. */
export function readField(left: Ast, key: Term, scope: Scope, line: number): Operand {
  const { builder } = scope;
  const [map, name] = [builder.named(scope.value(left)), builder.constant(key)];
  const value = builder.assign(
    isRecordKey(key) ? `${builder.apply(isRecord, map)}?${map}[${name}]:undefined` : "undefined",
  );
  builder.when(`${value}===undefined`, () => {
    scope.locate(line);
    if (scope.context !== "guard") builder.call(builder.apply(fieldOrCall, map, name), { target: value });
    else builder.assign(builder.apply(fieldOrCall, `typeof ${map}==="string"?0:${map}`, name), value);
  });
  return value;
}
