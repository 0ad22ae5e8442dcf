/**
 * Rules over the whole graph of imports: no cycles, between files or between modules, and no file that nobody uses.
 */
import { type Architecture, isTest, isTestkit, moduleOf, type Violation } from "./layers.ts";
import type { SourceFile } from "./syntax.ts";

type Graph = ReadonlyMap<string, readonly string[]>;

/**
 * One violation for each cycle of files that import each other. Tests are never part of one, and imports of types alone
 * do not count: they are gone before the code runs, and two files may well describe each other.
 */
export function checkCycles(files: readonly SourceFile[]): Violation[] {
  const present = new Set(files.map((file) => file.path));
  const graph: Graph = new Map(
    files
      .filter((file) => !isTest(file.path))
      .map((file) => [file.path, valueTargetsOf(file).filter((target) => present.has(target))]),
  );
  return cyclesOf(graph).map((cycle) => ({
    rule: "cycles",
    path: cycle[0] ?? "",
    line: 1,
    message: `${[...cycle, cycle[0]].join(" → ")}; move what both need to a third file`,
  }));
}

/**
 * One violation for each cycle of modules, types included.
 */
export function checkModuleCycles(architecture: Architecture, files: readonly SourceFile[]): Violation[] {
  const graph = new Map<string, string[]>();
  for (const file of files) {
    const from = moduleOf(architecture, file.path);
    if (from === undefined || isTest(file.path) || isTestkit(file.path)) continue;
    const others = targetsOf(file).map((target) => moduleOf(architecture, target));
    const to = others.filter((module) => module !== undefined && module !== from) as string[];
    graph.set(from, [...(graph.get(from) ?? []), ...to]);
  }
  return cyclesOf(graph).map((cycle) => ({
    rule: "module-cycles",
    path: cycle[0] ?? "",
    line: 1,
    message: `${[...cycle, cycle[0]].join(" → ")}; let one of these modules know the other, not both`,
  }));
}

/**
 * Files that no other file imports. A test does not count as a user, except of the testkit. Checked only when
 * every entry point is present, so that the small trees of the checker's own tests pass.
 */
export function checkUnused(architecture: Architecture, files: readonly SourceFile[]): Violation[] {
  const present = new Set(files.map((file) => file.path));
  if (!architecture.entryPoints.every((path) => present.has(path))) return [];
  const used = new Set([...architecture.entryPoints, architecture.scenarioContract]);
  for (const file of files) {
    for (const target of targetsOf(file)) if (!isTest(file.path) || isTestkit(target)) used.add(target);
  }
  return files
    .filter(({ path }) => !used.has(path) && !isTest(path) && !isStartedByName(path))
    .map(({ path }) => ({
      rule: "unused",
      path,
      line: 1,
      message: "nobody imports this file; use it or remove it",
    }));
}

/** Files used without an import: type declarations, worker entry points (found by suffix) and labs (read as text). */
function isStartedByName(path: string): boolean {
  return (
    path.endsWith(".d.ts") || path.endsWith(".node-worker.ts") || /^src\/scenarios\/[^/]+\/labs\//.test(path)
  );
}

function targetsOf(file: SourceFile): string[] {
  return file.imports.flatMap((edge) => edge.target ?? []).filter((target) => target !== file.path);
}

function valueTargetsOf(file: SourceFile): string[] {
  return targetsOf({ ...file, imports: file.imports.filter((edge) => !edge.isTypeOnly) });
}

/** A cycle for each edge that leads back to a node on the path that reached it; each node is expanded once. */
function cyclesOf(graph: Graph): string[][] {
  const cycles: string[][] = [];
  const done = new Set<string>();
  const path: string[] = [];
  const visit = (node: string) => {
    const at = path.indexOf(node);
    if (at >= 0) cycles.push(path.slice(at));
    if (at >= 0 || done.has(node)) return;
    path.push(node);
    for (const next of new Set(graph.get(node) ?? [])) visit(next);
    path.pop();
    done.add(node);
  };
  for (const node of [...graph.keys()].sort()) visit(node);
  return cycles;
}
