/** Per-file rules: its name, its length, function lengths, its header comment and leftover notes. */
import { isTest, isTestkit, type Violation } from "./layers.ts";
import { isNode, nameOf, type SourceFile, walk } from "./syntax.ts";

/** Longest function that can be seen at one look. Tests and their fixtures may be longer. */
const FUNCTION_LINES_MAX = 70;

/** Vague words that are banned in file names, because such files collect unrelated code. */
const EMPTY_WORDS = new Set("util utils common helper helpers misc manager managers stuff".split(" "));

/** Markers of unfinished work. */
const LEFTOVER = /\b(TODO|FIXME|XXX|HACK)\b/;

/** The test runner's functions for declaring tests. */
const TEST_WORDS = new Set(["it", "test", "describe", "bench"]);

/** Checks one file against all of these rules. */
export function checkShape(file: SourceFile): Violation[] {
  const violation = (rule: string, line: number, message: string): Violation => ({
    rule,
    path: file.path,
    line,
    message,
  });
  return [
    ...file.syntaxErrors.map((error) => violation("syntax", 1, error)),
    ...nameMessages(file.path).map((message) => violation("file-name", 1, message)),
    ...leftovers(file).map(([line, message]) => violation("leftover", line, message)),
    ...(mayBeLong(file.path)
      ? []
      : longParts(file).map(([line, message]) => violation("length", line, message))),
    ...(hasHeader(file)
      ? []
      : [violation("header", 1, "start the file with a comment: what it is and why it exists")]),
  ];
}

function nameMessages(path: string): string[] {
  const parts = path.split("/").flatMap((part) => part.split("."));
  const crooked = parts.filter((part) => !/^[a-z0-9]+(-[a-z0-9]+)*$/.test(part));
  const empty = parts.flatMap((part) => part.split("-")).filter((word) => EMPTY_WORDS.has(word));
  return [
    ...crooked.map((part) => `"${part}": file names are kebab-case`),
    ...empty.map((word) => `"${word}" names nothing; say what is in it`),
  ];
}

function leftovers(file: SourceFile): [line: number, message: string][] {
  const found = file.comments.flatMap(({ text, line }): [number, string][] => {
    const word = LEFTOVER.exec(text)?.[0];
    return word === undefined ? [] : [[line, `${word}: do it, or file it as an issue`]];
  });
  walk(file.program, (node) => {
    if (node.type !== "MemberExpression" || nameOf(node["property"]) !== "only") return;
    let object: unknown = node["object"];
    while (isNode(object) && object.type === "MemberExpression") object = object["object"];
    if (TEST_WORDS.has(nameOf(object) ?? ""))
      found.push([file.lineAt(node.start), ".only leaves all other tests out"]);
  });
  return found;
}

function mayBeLong(path: string): boolean {
  return isTest(path) || isTestkit(path);
}

function longParts(file: SourceFile): [line: number, message: string][] {
  const found: [number, string][] = [];
  walk(file.program, (node) => {
    if (!/Function(Declaration|Expression)$/.test(node.type)) return;
    const first = file.lineAt(node.start);
    const lines = file.lineAt(node.end) - first + 1;
    if (lines > FUNCTION_LINES_MAX)
      found.push([first, `function of ${lines} lines; at most ${FUNCTION_LINES_MAX}`]);
  });
  return found;
}

/** Test files need no header, because their titles describe them. */
function hasHeader(file: SourceFile): boolean {
  if (isTest(file.path)) return true;
  const body = file.program["body"] as readonly { start: number }[];
  const header = file.comments[0];
  return header !== undefined && header.start <= (body[0]?.start ?? Number.POSITIVE_INFINITY);
}
