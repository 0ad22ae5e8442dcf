/** The rules about types: events and parameters are used so that a rename does not compile, and one file extends `Scenario`. */
import { resolveImport } from "../../../../tools/project.mjs";
import { type Architecture, isTest, isTestkit, type Violation } from "./layers.ts";
import { isNode, nameOf, type SourceFile, type SyntaxNode, walk } from "./syntax.ts";

/** Labs are users' code, and have only the public API. */
const LAB = /^src\/scenarios\/[^/]+\/labs\//;

/** Spares most files a walk of their tree. */
const SUSPECT = /\.emit\(|parameters(\?\.)?\[|data as /;

export function checkTyping(file: SourceFile, text: string): Violation[] {
  const { path } = file;
  if (isTest(path) || isTestkit(path) || LAB.test(path) || !SUSPECT.test(text)) return [];
  const readsDeclaredEvents = /DomainEvent\b|\bdomain\./.test(text) && !/\bAnyEvent\b/.test(text);
  const found: Violation[] = [];
  walk(file.program, (node) => {
    const message = complaintAbout(node, readsDeclaredEvents);
    if (message !== undefined) found.push({ rule: "untyped", path, line: file.lineAt(node.start), message });
  });
  return found;
}

/** The contract of a scenario can be read in two files only while no third one adds to it. */
export function checkScenarioContract({ scenarioContract }: Architecture, file: SourceFile): Violation[] {
  const { path, program } = file;
  if (path === scenarioContract) return [];
  const extendsScenario = ({ type, id }: SyntaxNode): boolean =>
    type === "TSModuleDeclaration" &&
    isNode(id) &&
    resolveImport(path, String(id["value"])) === "src/beam/world/scenario.ts";
  return (program["body"] as readonly SyntaxNode[]).filter(extendsScenario).map(({ start }) => ({
    rule: "contract",
    path,
    line: file.lineAt(start),
    message: `declare these members in ${scenarioContract}`,
  }));
}

function complaintAbout(node: SyntaxNode, readsDeclaredEvents: boolean): string | undefined {
  const { type, callee, object, property, expression } = node;
  if (
    type === "CallExpression" &&
    pathOf(callee).endsWith(".emit") &&
    isText((node["arguments"] as unknown[])[0])
  )
    return "declare the event in a catalogue, and use emit(ctx, …) or record(ctx, …)";
  if (type === "MemberExpression" && /\bparameters$/.test(pathOf(object)) && isText(property))
    return "give the parameters the type ParametersOf their list, and read the name with a dot";
  if (type === "TSAsExpression" && readsDeclaredEvents && /^(event\.)?data$/.test(pathOf(expression)))
    return "compare the event's name, which narrows its data, instead of casting";
  return undefined;
}

/** `a.b.c` for a chain of names. Any other part is empty. */
function pathOf(node: unknown): string {
  if (!isNode(node) || node.type !== "MemberExpression") return nameOf(node) ?? "";
  return `${pathOf(node["object"])}.${pathOf(node["property"])}`;
}

function isText(node: unknown): boolean {
  if (!isNode(node)) return false;
  return node.type === "ConditionalExpression"
    ? isText(node["consequent"])
    : typeof node["value"] === "string";
}
