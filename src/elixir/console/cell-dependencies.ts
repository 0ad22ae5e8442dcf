/** Finds which variables, modules and aliases a notebook's cell takes from earlier cells, and which it defines for later ones. */

import type { CellDependencies } from "#beam/world/console.ts";
import type { Scope } from "../compiler/scope.ts";
import { isDefinition, statementsOf } from "../compiler/top-level.ts";
import { digestOf } from "../runtime/code-changes.ts";
import { findModule } from "../runtime/modules.ts";
import { type Ast, atomIn, isCall, mapChildren, type Variable } from "../syntax/ast.ts";
import type { Directives } from "./entries.ts";

/**
 * Whether a console entry is a cell whose dependencies are tracked, by its heading (dashboard/tools/notebook/cell-entries.ts). Cells of 0.5.0
 * are not.
 */
export const isDependentCell = (text: string): boolean => /^# Cell \d+ \(/.test(text);

/** What is known of a cell once its code is compiled. */
export interface CellNames {
  /** The variables that it binds, and those of earlier cells that it reads or binds again. */
  readonly bound: readonly string[];
  readonly used: readonly string[];
  /** The last segments of the module names in its text. */
  readonly modules: readonly string[];
  /** Whether it may need an alias, import or require of an earlier cell. */
  readonly usesDirectives: boolean;
  /** Digests of its definitions and its directives, without comments and line numbers. */
  readonly definitions: string;
  readonly directives: string;
}

const DIRECTIVES = "aliases and imports";

/** The last segment of a module's name. Modules are matched by it, because an alias changes only the beginning of a name. */
const lastSegment = (name: string): string => name.slice(name.lastIndexOf(".") + 1);

const versionOf = (statements: readonly Ast[]): string =>
  digestOf([
    JSON.stringify(statements, (key, value) =>
      key === "line" || key === "meta" ? undefined : typeof value === "bigint" ? String(value) : value,
    ),
  ]);

const isDirective = (ast: Ast): boolean =>
  ["alias", "import", "require", "use"].some((name) => isCall(ast, name));

interface CompiledCell {
  /** The scope after the cell's code. */
  readonly scope: Scope;
  /** The variables that it starts with, and those among them that its code has read. */
  readonly given: readonly Variable[];
  readonly read: ReadonlySet<Variable>;
  readonly before: Directives;
  /** The aliases, imports and requires of a new console. */
  readonly initial: Directives;
}

export function namesOfCell(ast: Ast, { scope, given, read, before, initial }: CompiledCell): CellNames {
  const [segments, modules, calls] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const visit = (node: Ast): Ast => {
    if (isCall(node, "__aliases__")) {
      segments.add(atomIn(node.args[0]) ?? "");
      modules.add(atomIn(node.args.at(-1)) ?? "");
    } else if (node.kind === "call" && typeof node.target === "string") calls.add(node.target);
    return mapChildren(node, visit);
  };
  visit(ast);
  const isCalled = (module: string): boolean =>
    [...(findModule(module)?.functions.values() ?? [])].some(({ name }) => calls.has(name));
  const bound = scope.visible().flatMap(({ variable }) => (given.includes(variable) ? [] : variable.name));
  return {
    bound,
    used: given.flatMap((one) => (read.has(one) || bound.includes(one.name) ? one.name : [])),
    modules: [...modules],
    usesDirectives:
      [...before.aliases.keys()].some((name) => segments.has(lastSegment(name))) ||
      before.requires.some((name) => !initial.requires.includes(name) && modules.has(lastSegment(name))) ||
      before.imports.some((one) => !initial.imports.includes(one) && isCalled(one.module)),
    definitions: versionOf(statementsOf(ast).filter(isDefinition)),
    directives: versionOf(statementsOf(ast).filter(isDirective)),
  };
}

/**
 * What the cell uses, and what it defines with a version of each. As in Livebook, a variable gets a new version at each evaluation,
 * and a module only when its code changes.
 */
export function dependenciesOf(
  cell: CellNames,
  { modules, isRedirected }: { readonly modules: readonly string[]; readonly isRedirected: boolean },
  evaluation: string,
): CellDependencies {
  return {
    uses: [...cell.used, ...cell.modules, ...(cell.usesDirectives || isRedirected ? [DIRECTIVES] : [])],
    defines: [
      ...cell.bound.map((name) => [name, evaluation] as const),
      ...modules.map((name) => [lastSegment(name), cell.definitions] as const),
      ...(isRedirected ? [[DIRECTIVES, cell.directives] as const] : []),
    ],
  };
}
