// The public API, from the doc comments of the package's entry points.
import { dirname, join, resolve } from "node:path";
import ts from "@typescript/typescript6";
import { entryPoints } from "../../declarations.mjs";
import { root } from "../../project.mjs";
import {
  commentOf,
  commentText,
  compact,
  declarationIn,
  declarationOf,
  exportedNames,
  memberList,
  membersOf,
  sourceFile,
} from "./declarations.ts";
import { blocks, fenced } from "./markdown.ts";

export function apiPage(): string {
  const documented = new Map<string, ts.Node>();
  const sections = Object.entries(entryPoints).map(([entry, path]) => {
    const file = sourceFile(join(root, `src/${path}.ts`));
    const entries = exportedNames(file)
      .sort((a, b) => a.localeCompare(b, "en"))
      .flatMap((name) => {
        const node = declarationIn(file, name);
        if (node === undefined) throw new Error(`src/${path}.ts: the declaration of ${name} was not found`);
        if (documented.has(name)) return [];
        documented.set(name, node);
        return entryOf(name, node);
      });
    const head = commentText(file.text.slice(0, file.text.indexOf("*/") + 2));
    return blocks(entry === "index" ? "## mabeam-live" : `## mabeam-live/${entry}`, head, entries);
  });
  return blocks("# API", sections, "## Types of arguments and results", furtherTypes(documented));
}

/** Follows a declaration that only attaches public documentation to another one. */
function definitionOf(node: ts.Node): ts.Node {
  const type = ts.isVariableDeclaration(node) || ts.isTypeAliasDeclaration(node) ? node.type : undefined;
  const name =
    type && (ts.isTypeQueryNode(type) ? type.exprName : ts.isTypeReferenceNode(type) && type.typeName);
  const isAlias = ts.isTypeAliasDeclaration(node) || (type !== undefined && ts.isTypeQueryNode(type));
  const next = isAlias && name ? declarationOf(name) : undefined;
  return next === undefined ? node : definitionOf(next);
}

/** A type whose comment calls its members internal is shown without them. */
function isOpaque(node: ts.Node): boolean {
  return /members\b[^.]* are internal/.test(commentOf(node));
}

function entryOf(name: string, node: ts.Node): string {
  const [text = "", example] = commentOf(node).split(/^@example\n/m);
  const definition = definitionOf(node);
  const members = isOpaque(node) || ts.isVariableDeclaration(definition) ? [] : membersOf(definition);
  const signature = isOpaque(node) || members.length > 0 ? undefined : signatureOf(name, definition);
  return blocks(
    `### ${name}`,
    signature === undefined ? "" : fenced("ts", signature),
    text,
    memberList(members),
    example === undefined ? "" : fenced("ts", example),
  );
}

function signatureOf(name: string, node: ts.Node): string | undefined {
  if (ts.isTypeAliasDeclaration(node)) return compact(node.getText());
  if (!ts.isFunctionDeclaration(node) || node.name === undefined) return undefined;
  return compact(name + node.getSourceFile().text.slice(node.name.end, node.body?.pos ?? node.end));
}

/** The names of the types that a declaration mentions, outside function bodies and initial values. */
function typesIn(node: ts.Node): ts.Node[] {
  if (ts.isBlock(node) || ts.isVariableDeclaration(node)) return [];
  const own = ts.isTypeReferenceNode(node) ? [node.typeName] : [];
  return [...own, ...node.getChildren().flatMap((child) => (ts.isJSDoc(child) ? [] : typesIn(child)))];
}

/** How many mentions away from src/api/ a type may be. Those further away are the simulator's own. */
const DISTANCE_MAX = 2;

/** Types that cannot be imported, but that public names take or give. */
function furtherTypes(publicNames: ReadonlyMap<string, ts.Node>): string[] {
  const found = new Map([...publicNames].map(([name, node]) => [name, { node, distance: 0 }]));
  // The map grows while it is iterated.
  for (const { node, distance } of found.values()) {
    if (isOpaque(node)) continue;
    const definition = definitionOf(node);
    const members = ts.isVariableDeclaration(definition) ? [] : membersOf(definition);
    for (const mention of (members.length > 0 ? members : [definition]).flatMap(typesIn)) {
      const [name, type] = [mention.getText().replace(/.*\./, ""), declarationOf(mention)];
      if (type === undefined || found.has(name)) continue;
      const [here, there] = [mention, type].map((one) => dirname(resolve(one.getSourceFile().fileName)));
      const next =
        there === join(root, "src/api") ? 0 : distance + (here === there || distance === 0 ? 1 : 2);
      if (next <= DISTANCE_MAX) found.set(name, { node: type, distance: next });
    }
  }
  return [...found].flatMap(([name, { node }]) => (publicNames.has(name) ? [] : entryOf(name, node))).sort();
}
