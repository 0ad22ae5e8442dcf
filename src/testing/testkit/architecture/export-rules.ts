/** The rule against unused exports: names that nobody imports, and declarations that only tests use. */
import { resolveImport } from "../../../../tools/project.mjs";
import { type Architecture, isTest, isTestkit, type Violation } from "./layers.ts";
import { isLoaderCall } from "./loading-rules.ts";
import { isNode, nameOf, type SourceFile, type SyntaxNode, walk } from "./syntax.ts";

/** `path#name`. */
type ExportId = string;

interface Export {
  readonly file: SourceFile;
  readonly name: string;
  readonly statement: SyntaxNode;
  /** What it passes on, if it is a re-export. */
  readonly source?: ExportId;
}

/** `outside` are files beyond the checked tree that import from it: build tools and browser tests. */
export function checkExports(
  architecture: Architecture,
  files: readonly SourceFile[],
  outside: readonly SourceFile[],
): Violation[] {
  const byPath = new Map(files.map((file) => [file.path, exportsOf(file)]));
  const exports = new Map([...byPath.values()].flat().map((one) => [`${one.file.path}#${one.name}`, one]));
  const reach = (roots: readonly ExportId[]): ReadonlySet<ExportId> => {
    const reached = new Set(roots);
    for (const id of reached) reached.add(exports.get(id)?.source ?? id);
    return reached;
  };
  const importedBy = (isWanted: (path: string) => boolean): ExportId[] =>
    [...files, ...outside].filter(({ path }) => isWanted(path)).flatMap((file) => importsOf(file, byPath));
  const isForTests = (path: string): boolean => isTest(path) || isTestkit(path) || path.startsWith("e2e/");
  const wanted = [...exports].filter(([, one]) => isWantedAnyway(architecture, one)).map(([id]) => id);
  const byProduct = reach([...importedBy((path) => !isForTests(path)), ...wanted]);
  const byTests = reach(importedBy(isForTests));
  return [...exports].flatMap(([id, one]) => {
    const message = byProduct.has(id) ? undefined : complaintAbout(one, byTests.has(id));
    if (message === undefined) return [];
    return {
      rule: "unused-export",
      path: one.file.path,
      line: one.file.lineAt(one.statement.start),
      message,
    };
  });
}

function isWantedAnyway(architecture: Architecture, { file, name, source }: Export): boolean {
  const { entryPoints, discoveredExports, keptExports } = architecture;
  if (source === undefined && discoveredExports.test(name)) return true;
  const isKept = ([folder, names]: [string, readonly string[]]): boolean =>
    file.path.startsWith(folder) && names.includes(name);
  return entryPoints.includes(file.path) || Object.entries(keptExports).some(isKept);
}

/** A type that its own file names may be exported, so that callers can name what a function takes and returns. */
function complaintAbout(one: Export, isTested: boolean): string | undefined {
  const { declaration } = one.statement;
  if (!isTested) {
    const isType = isNode(declaration) && /^TS(Interface|TypeAlias)/.test(declaration.type);
    return isType && isUsedLocally(one)
      ? undefined
      : `nobody imports ${one.name}; remove it, or its "export"`;
  }
  if (!isNode(declaration) || isTestkit(one.file.path) || isUsedLocally(one)) return undefined;
  return `only tests use ${one.name}; remove it, or move it to the tests`;
}

/** Whether another statement of its file refers to it. Recursion is no use, nor is a property of the same name. */
function isUsedLocally({ file, name, statement }: Export): boolean {
  let isUsed = false;
  for (const other of statementsOf(file).filter((node) => node !== statement))
    walk(other, (node, parent) => {
      if (node["name"] !== name || !node.type.endsWith("Identifier")) return;
      const isProperty = parent?.["property"] === node || (parent?.["key"] === node && !parent["shorthand"]);
      isUsed ||= !isProperty || parent["computed"] === true;
    });
  return isUsed;
}

function exportsOf(file: SourceFile): Export[] {
  return statementsOf(file).flatMap((statement): Export[] => {
    if (statement.type !== "ExportNamedDeclaration" || isTest(file.path)) return [];
    const { declaration, specifiers } = statement;
    if (isNode(declaration)) {
      const declared = (declaration["declarations"] ?? [declaration]) as SyntaxNode[];
      return declared.flatMap(({ id }) => nameOf(id) ?? []).map((name) => ({ file, name, statement }));
    }
    const from = targetOf(file.path, statement);
    return (specifiers as SyntaxNode[]).map(({ exported, local }) => ({
      file,
      name: String(nameOf(exported)),
      statement,
      ...(from !== undefined && { source: `${from}#${nameOf(local)}` }),
    }));
  });
}

/**
 * Of a module that is imported as a whole, every name that the importing file mentions counts as used. Of one that a
 * loader hands on, as in `() => import("./page.tsx")`, or whose type is imported as a whole, every name does.
 */
function importsOf(file: SourceFile, exports: ReadonlyMap<string, readonly Export[]>): ExportId[] {
  const statements = statementsOf(file).filter(({ source }) => isNode(source));
  const named: ExportId[] = [];
  const whole = new Set<string>();
  const allOf = (from: string): ExportId[] => (exports.get(from) ?? []).map(({ name }) => `${from}#${name}`);
  for (const statement of statements.filter(({ type }) => type === "ImportDeclaration")) {
    const from = targetOf(file.path, statement);
    if (from === undefined) continue;
    for (const { imported } of statement["specifiers"] as SyntaxNode[])
      if (imported !== undefined) named.push(`${from}#${nameOf(imported)}`);
      else if (statement["importKind"] === "type") named.push(...allOf(from));
      else whole.add(from);
  }
  // Most files have named imports only, and walking every tree would take seconds.
  if (whole.size === 0 && file.imports.length === statements.length) return named;
  const mentioned = new Set<string | undefined>();
  const loadedHere = new Set<unknown>();
  walk(file.program, (node, parent) => {
    mentioned.add(nameOf(node));
    if (parent !== undefined && isLoaderCall(parent)) loadedHere.add(node);
    const from = statements.includes(node) ? undefined : targetOf(file.path, node);
    if (from === undefined) return;
    if (parent?.type !== "ArrowFunctionExpression" || loadedHere.has(parent)) whole.add(from);
    else named.push(...allOf(from));
  });
  const used = [...whole]
    .flatMap((from) => exports.get(from) ?? [])
    .filter(({ name }) => mentioned.has(name));
  return [...named, ...used.map(({ file: { path }, name }) => `${path}#${name}`)];
}

function statementsOf({ program }: SourceFile): readonly SyntaxNode[] {
  return program["body"] as SyntaxNode[];
}

function targetOf(path: string, { source }: SyntaxNode): string | undefined {
  const specifier = isNode(source) ? source["value"] : undefined;
  return typeof specifier === "string" ? resolveImport(path, specifier) : undefined;
}
