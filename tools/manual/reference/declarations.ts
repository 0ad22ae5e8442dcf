// Reads declarations and their doc comments from the syntax trees of src/. The type checker is not needed for that, and
// would take a minute.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "@typescript/typescript6";
import { projectPath, resolveImport, root } from "../../project.mjs";
import { code, oneLine } from "./markdown.ts";

const parsed = new Map<string, ts.SourceFile>();

export function sourceFile(path: string): ts.SourceFile {
  const file =
    parsed.get(path) ?? ts.createSourceFile(path, readFileSync(path, "utf8"), ts.ScriptTarget.Latest, true);
  parsed.set(path, file);
  return file;
}

/** The text of a doc comment without its markers. */
export function commentText(comment: string): string {
  return comment
    .slice(3, -2)
    .replace(/^[ \t]*\* ?/gm, "")
    .trim();
}

/** The doc comment right above a declaration, without a tag that puts it on another page. */
export function commentOf(node: ts.Node): string {
  const owner = ts.isVariableDeclaration(node) ? node.parent.parent : node;
  const before = owner.getSourceFile().text.slice(owner.getFullStart(), owner.getStart());
  const [, comment] = /(\/\*\*(?:(?!\*\/).)*\*\/)\n?[ \t]*$/s.exec(before) ?? [];
  return comment === undefined
    ? ""
    : commentText(comment).replace(/\s*@(limit|format|difference|reference) .*$/, "");
}

function fileOf(statement: ts.ImportDeclaration | ts.ExportDeclaration): ts.SourceFile | undefined {
  const from = statement.moduleSpecifier;
  if (from === undefined) return statement.getSourceFile();
  if (!ts.isStringLiteral(from) || !/\.tsx?$/.test(from.text)) return undefined;
  const path = resolveImport(projectPath(statement.getSourceFile().fileName), from.text);
  return path === undefined ? undefined : sourceFile(join(root, path));
}

function ownDeclarations(statement: ts.Statement): readonly ts.NamedDeclaration[] {
  if (ts.isVariableStatement(statement)) return statement.declarationList.declarations;
  const isNamed =
    ts.isFunctionDeclaration(statement) ||
    ts.isInterfaceDeclaration(statement) ||
    ts.isTypeAliasDeclaration(statement);
  return isNamed ? [statement] : [];
}

/** What `name` means at the top of a file, through imports and re-exports. A namespace is its file. */
export function declarationIn(file: ts.SourceFile, name: string): ts.Node | undefined {
  const own = file.statements.flatMap(ownDeclarations).find((one) => one.name?.getText() === name);
  if (own !== undefined) return own;
  for (const statement of file.statements) {
    if (!ts.isImportDeclaration(statement) && !ts.isExportDeclaration(statement)) continue;
    const isImport = ts.isImportDeclaration(statement);
    if (statement.moduleSpecifier === undefined) continue;
    const names = isImport ? statement.importClause?.namedBindings : statement.exportClause;
    if (names !== undefined && "name" in names) {
      if (names.name.text === name) return fileOf(statement);
      continue;
    }
    const elements: readonly ts.ImportOrExportSpecifier[] = names?.elements ?? [];
    const element = elements.find((one) => one.name.text === name);
    const from = element !== undefined || (names === undefined && !isImport) ? fileOf(statement) : undefined;
    const found = from && declarationIn(from, element?.propertyName?.text ?? name);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The declaration that a name such as `Pid` or `kernel.receive` refers to. */
export function declarationOf(name: ts.Node): ts.Node | undefined {
  const [first = "", second] = name.getText().split(".");
  const found = declarationIn(name.getSourceFile(), first);
  if (found === undefined || second === undefined) return found;
  return ts.isSourceFile(found) ? declarationIn(found, second) : undefined;
}

/** The names that a file exports, in its order. */
export function exportedNames(file: ts.SourceFile): string[] {
  return file.statements.flatMap((statement) => {
    if (ts.isExportDeclaration(statement)) {
      const names = statement.exportClause;
      return names !== undefined && ts.isNamedExports(names)
        ? names.elements.map(({ name }) => name.text)
        : [];
    }
    if (!statement.getText().startsWith("export ")) return [];
    return ownDeclarations(statement).flatMap(({ name }) => name?.getText() ?? []);
  });
}

/** The outermost object types and object literals at or below `node`. */
function objectsIn(node: ts.Node): (ts.TypeLiteralNode | ts.ObjectLiteralExpression)[] {
  if (ts.isTypeLiteralNode(node) || ts.isObjectLiteralExpression(node)) return [node];
  if (ts.isFunctionLike(node)) return [];
  return node.getChildren().flatMap(objectsIn);
}

/** The members of an interface, an object type or an object literal, with inherited ones and through aliases. */
export function membersOf(node: ts.Node | undefined): readonly ts.NamedDeclaration[] {
  if (node === undefined) return [];
  if (ts.isInterfaceDeclaration(node)) {
    const own = node.members.map(({ name }) => name?.getText());
    const inherited = (node.heritageClauses ?? []).flatMap(({ types }) => types.flatMap(membersOf));
    return [...inherited.filter(({ name }) => !own.includes(name?.getText())), ...node.members];
  }
  if (ts.isTypeAliasDeclaration(node) || ts.isParenthesizedTypeNode(node)) return membersOf(node.type);
  if (ts.isIntersectionTypeNode(node)) return node.types.flatMap(membersOf);
  if (ts.isTypeLiteralNode(node)) return node.members;
  if (ts.isObjectLiteralExpression(node)) return node.properties.filter(({ name }) => name !== undefined);
  if (ts.isVariableDeclaration(node)) return membersOf(node.initializer && objectsIn(node.initializer)[0]);
  if (!ts.isTypeReferenceNode(node) && !ts.isExpressionWithTypeArguments(node)) return [];
  const name = ts.isTypeReferenceNode(node) ? node.typeName : node.expression;
  if (name.getText() === "Partial") return membersOf(node.typeArguments?.[0]);
  if (name.getText() !== "Omit" && name.getText() !== "Pick") return membersOf(declarationOf(name));
  const [whole, keys] = node.typeArguments ?? [];
  const isNamed = (member: ts.NamedDeclaration): boolean =>
    keys?.getText().includes(`"${member.name?.getText()}"`) === true;
  return membersOf(whole).filter((member) => isNamed(member) === (name.getText() === "Pick"));
}

/** Source text on one line, without comments, modifiers and the names of namespaces. */
export function compact(source: string): string {
  return oneLine(source.replace(/\/\*.*?\*\/|(?<=\s)\/\/[^\n]*/gs, ""))
    .replace(/\b(export|readonly) /g, "")
    .replace(/([(<[]) (\| )?|,? ([)\]])|, (>)/g, "$1$3$4")
    .replace(/([:=]) \| /g, "$1 ")
    .replace(/; \}/g, " }")
    .replace(/;$/, "");
}

/** The function that a member of an object literal holds, if it is one. */
export function functionOf(member: ts.NamedDeclaration): ts.Node | undefined {
  const value = ts.isPropertyAssignment(member)
    ? member.initializer
    : ts.isShorthandPropertyAssignment(member) && member.name;
  const found = value && ts.isIdentifier(value) ? declarationOf(value) : value;
  if (ts.isMethodDeclaration(member)) return member;
  return found && ts.isFunctionLike(found) ? found : undefined;
}

/** A type alias or the head of a function, on one line. */
export function signatureOf(name: string, node: ts.Node | undefined): string | undefined {
  if (node !== undefined && ts.isTypeAliasDeclaration(node)) return typeText(node);
  if (node === undefined || !ts.isFunctionLike(node)) return undefined;
  const list = (nodes: readonly ts.Node[]): string => nodes.map((one) => one.getText()).join(", ");
  const generics = node.typeParameters === undefined ? "" : `<${list(node.typeParameters)}>`;
  return typeText(
    node,
    `${name}${generics}(${list(node.parameters)})${node.type ? `: ${node.type.getText()}` : ""}`,
  );
}

/** `typeof A`, `keyof typeof A` or `(typeof A)[number]`. */
const TYPE_QUERY = /\(typeof (\w+)\)\[number\]|(?:keyof )?typeof (\w+)(?![\w.])/g;

/** Source text in which types that come from a constant are written out, since a reader cannot look it up. */
function typeText(node: ts.Node, source: string = node.getText()): string {
  return compact(source).replace(TYPE_QUERY, (query, list?: string, other?: string) => {
    const constant = declarationIn(node.getSourceFile(), list ?? other ?? "");
    const given = constant && ts.isVariableDeclaration(constant) ? constant.initializer : undefined;
    const value = given && ts.isAsExpression(given) ? given.expression : given;
    if (value === undefined) return query;
    if (query.startsWith("keyof"))
      return (
        membersOf(constant)
          .map(({ name }) => `"${name?.getText()}"`)
          .join(" | ") || query
      );
    if (ts.isArrayLiteralExpression(value)) return value.elements.map((one) => one.getText()).join(" | ");
    return ts.isLiteralExpression(value) ? value.getText() : query;
  });
}

/** A nested list of members. Those of an inner object are listed if any of them has a comment. */
export function memberList(members: readonly ts.NamedDeclaration[], indent = ""): string {
  const itemOf = (member: ts.NamedDeclaration): string => {
    const inner = objectsIn(member).filter((object) =>
      membersOf(object).some((one) => commentOf(one) !== ""),
    );
    const source = inner.reduce((text, object) => text.replace(object.getText(), "{…}"), member.getText());
    const [name, held] = [member.name?.getText() ?? "", functionOf(member)];
    const head = ts.isTypeElement(member) ? typeText(member, source) : (signatureOf(name, held) ?? name);
    const comment = oneLine((commentOf(member) || commentOf(held ?? member)).replace(/@example.*/s, ""));
    const line = `${indent}- ${code(head)}${comment === "" ? "" : `. ${comment}`}`;
    return [line, ...inner.map((object) => memberList(membersOf(object), `${indent}  `))].join("\n");
  };
  return members.map(itemOf).join("\n");
}

const OPERATIONS: Readonly<Record<string, (a: number, b: number) => number>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / b,
  "**": (a, b) => a ** b,
  "<<": (a, b) => a << b,
};

/** The value of a constant that is made of numbers, arithmetic and other such constants; otherwise NaN. */
export function numberOf(node: ts.Node | undefined): number {
  if (node === undefined) return Number.NaN;
  if (ts.isNumericLiteral(node)) return Number(node.text);
  if (ts.isVariableDeclaration(node) || ts.isPropertyAssignment(node)) return numberOf(node.initializer);
  if (ts.isParenthesizedExpression(node) || ts.isAsExpression(node)) return numberOf(node.expression);
  if (ts.isIdentifier(node)) return numberOf(declarationOf(node));
  if (ts.isPropertyAccessExpression(node)) {
    const members = membersOf(declarationOf(node.expression));
    return numberOf(declarationOf(node) ?? members.find(({ name }) => name?.getText() === node.name.text));
  }
  if (!ts.isBinaryExpression(node)) return Number.NaN;
  return OPERATIONS[node.operatorToken.getText()]?.(numberOf(node.left), numberOf(node.right)) ?? Number.NaN;
}

/** The declaration or property that begins on the line after `offset`, if any. */
export function declarationAfter(file: ts.SourceFile, offset: number): ts.NamedDeclaration | undefined {
  const start = offset + (/^\n?[ \t]*/.exec(file.text.slice(offset))?.[0].length ?? 0);
  const visit = (node: ts.Node): ts.NamedDeclaration | undefined => {
    if (start < node.pos || start >= node.end) return undefined;
    if (node.getStart() !== start) return ts.forEachChild(node, visit);
    if (ts.isPropertyAssignment(node)) return node;
    return ts.isStatement(node) ? ownDeclarations(node)[0] : undefined;
  };
  return ts.forEachChild(file, visit);
}
