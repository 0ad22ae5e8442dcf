/** The architecture checker: a pure function from the table of layers and the sources to the violations. */
import { checkCycles, checkModuleCycles, checkUnused } from "./graph-rules.ts";
import { checkImports, checkReexports } from "./import-rules.ts";
import { type Architecture, isTest, layerOf, type Sources, type Violation } from "./layers.ts";
import { checkPurity } from "./purity-rules.ts";
import { checkShape } from "./shape-rules.ts";
import { readSource } from "./syntax.ts";

/** All violations, ordered by path and line. */
export function checkTree(architecture: Architecture, sources: Sources): Violation[] {
  const files = [...sources].map(([path, text]) => readSource(path, text));
  const violations = [
    ...files.flatMap((file) => [
      ...checkLayer(architecture, file.path),
      ...checkImports(architecture, file),
      ...checkReexports(architecture, file),
      ...checkPurity(architecture, file),
      ...checkShape(file),
    ]),
    ...checkCycles(files),
    ...checkModuleCycles(architecture, files),
    ...checkUnused(architecture, files),
  ];
  return violations.sort((a, b) => (a.path < b.path ? -1 : a.path > b.path ? 1 : a.line - b.line));
}

/** One line that an editor can jump to. */
export function renderViolation({ path, line, rule, message }: Violation): string {
  return `${path}:${line} [${rule}] ${message}`;
}

function checkLayer(architecture: Architecture, path: string): Violation[] {
  if (isTest(path) || path.endsWith(".d.ts") || layerOf(architecture, path) !== undefined) return [];
  return [{ rule: "layers", path, line: 1, message: "this file is in no layer; move it into one" }];
}
