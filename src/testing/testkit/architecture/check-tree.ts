/** The architecture checker: a pure function from the table of layers and the sources to the violations. */
import { checkExports } from "./export-rules.ts";
import { checkCycles, checkModuleCycles, checkUnused } from "./graph-rules.ts";
import { checkImports, checkReexports } from "./import-rules.ts";
import { type Architecture, isTest, layerOf, type Sources, type Violation } from "./layers.ts";
import { checkLoading } from "./loading-rules.ts";
import { checkPurity } from "./purity-rules.ts";
import { checkRepeats } from "./repeat-rules.ts";
import { checkShape } from "./shape-rules.ts";
import { readSource, type SourceFile } from "./syntax.ts";
import { checkScenarioContract, checkTyping } from "./typing-rules.ts";

/** All violations, ordered by path and line. With `outside`, the files elsewhere that import from the tree, also unused exports. */
export function checkTree(architecture: Architecture, sources: Sources, outside?: Sources): Violation[] {
  const read = (texts: Sources): SourceFile[] => [...texts].map(([path, text]) => readSource(path, text));
  const files = read(sources);
  const violations = [
    ...files.flatMap((file) => [
      ...checkLayer(architecture, file.path),
      ...checkImports(architecture, file),
      ...checkReexports(architecture, file),
      ...checkPurity(architecture, file),
      ...checkScenarioContract(architecture, file),
      ...checkShape(file),
      ...checkLoading(file, sources.get(file.path) ?? ""),
      ...checkRepeats(file, sources.get(file.path) ?? ""),
      ...checkTyping(file, sources.get(file.path) ?? ""),
    ]),
    ...checkCycles(files),
    ...checkModuleCycles(architecture, files),
    ...checkUnused(architecture, files),
    ...(outside === undefined ? [] : checkExports(architecture, files, read(outside))),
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
