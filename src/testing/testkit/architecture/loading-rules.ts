/** The rule that the page and its workers fetch code through the loader, which retries and reports a failure. */
import { isTest, isTestkit, type Violation } from "./layers.ts";
import { isNode, nameOf, type SourceFile, type SyntaxNode, walk } from "./syntax.ts";

const IN_BROWSER = /^src\/(dashboard|worker|course\/[^/]+\/(host|results)|.+\/(ui|view))\//;

/** Tables of loaders, whose readers go through the loader. */
const TABLE = /\/(ui|views?)\/index\.ts$|\/extra-scripts\.ts$/;

const LOADERS = ["loadCode", "tryLoadCode", "prefetchCode", "withCode", "lazyComponent", "useCode"];

export function isLoaderCall(node: SyntaxNode): boolean {
  return node.type === "CallExpression" && LOADERS.includes(nameOf(node["callee"]) ?? "");
}

export function checkLoading(file: SourceFile, text: string): Violation[] {
  const { path } = file;
  if (isTest(path) || isTestkit(path) || !IN_BROWSER.test(path) || !/\blazy\b|import\(/.test(text)) return [];
  const found: Violation[] = [];
  const report = (node: SyntaxNode, message: string): void =>
    void found.push({ rule: "loader", path, line: file.lineAt(node.start), message });
  let allowedUntil = TABLE.test(path) ? text.length : 0;
  walk(file.program, (node) => {
    if (isLoaderCall(node) || declaresLoader(node)) allowedUntil = Math.max(allowedUntil, node.end);
    if (isReactLazy(node)) report(node, "use lazyComponent, which retries and fails inside its own panel");
    if (node.type === "ImportExpression" && node.start >= allowedUntil)
      report(node, "wrap it in loadCode, or in withCode for an event handler");
  });
  return found;
}

/** `const load: Loader<…> = …`, as `useCode` takes it. */
function declaresLoader({ type, id }: SyntaxNode): boolean {
  if (type !== "VariableDeclarator" || !isNode(id)) return false;
  let isLoader = false;
  walk(id, (node) => {
    isLoader ||= nameOf(node["typeName"]) === "Loader";
  });
  return isLoader;
}

function isReactLazy({ type, imported, object, property }: SyntaxNode): boolean {
  if (type === "ImportSpecifier") return nameOf(imported) === "lazy";
  return type === "MemberExpression" && nameOf(object) === "React" && nameOf(property) === "lazy";
}
