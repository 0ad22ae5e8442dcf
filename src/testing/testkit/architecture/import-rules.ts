/**
 * Who may import what: layers, module entry points, packages and the test kit.
 *
 * Invariant: whatever the table does not allow is refused.
 */
import { resolveImport } from "../../../../tools/project.mjs";
import {
  type Architecture,
  isTest,
  isTestkit,
  layerOf,
  moduleOf,
  rulesOf,
  topFolderOf,
  type Violation,
} from "./layers.ts";
import type { ImportEdge, SourceFile } from "./syntax.ts";

type Finding = readonly [rule: string, message: string] | undefined;

export function checkImports(architecture: Architecture, file: SourceFile): Violation[] {
  return file.imports.flatMap((edge) => {
    const check = edge.target === undefined ? checkPackage : checkPath;
    return [
      check(architecture, file.path, edge) ?? checkName(file.path, edge),
      checkExportAll(file.path, edge),
    ].flatMap((found) =>
      found === undefined ? [] : [{ rule: found[0], path: file.path, line: edge.line, message: found[1] }],
    );
  });
}

function checkPackage(architecture: Architecture, path: string, { specifier }: ImportEdge): Finding {
  const layer = rulesOf(architecture, path);
  if (layer === undefined) return undefined;
  const allowed = [...layer.npm, ...(architecture.packages[moduleOf(architecture, path) ?? ""] ?? [])];
  const isAllowed = allowed.some((name) =>
    name.endsWith("*")
      ? specifier.startsWith(name.slice(0, -1))
      : specifier === name || specifier.startsWith(`${name}/`),
  );
  if (isAllowed) return undefined;
  const list = allowed.length === 0 ? "no package" : `only ${allowed.join(", ")}`;
  return ["npm", `${layerOf(architecture, path)} may import ${list}, not "${specifier}"`];
}

function checkPath(
  architecture: Architecture,
  path: string,
  { target = "", specifier, isLazy }: ImportEdge,
): Finding {
  const [from = "", to] = [layerOf(architecture, path), layerOf(architecture, target)];
  if (isTest(path)) {
    const needsScreen = architecture.layers[to ?? ""]?.npm.includes("react") === true;
    const isPure = architecture.layers[from]?.isPure === true;
    return isPure && needsScreen ? ["layers", `a test of ${from} may not import ${to}`] : undefined;
  }
  const layer = rulesOf(architecture, path);
  if (layer === undefined) return undefined;
  if (isTestkit(target)) return ["testkit", `"${specifier}": only tests may use the test kit`];
  if (to === undefined) return ["layers", `"${specifier}" is in no layer`];
  if (pointsUpwards(architecture, path, target))
    return ["folders", `"${specifier}" points upwards; move the shared part down, or go through the catalog`];
  if (to !== from && !layer.imports.includes(to) && !(isLazy && layer.lazyImports?.includes(to)))
    return ["layers", `${from} may not import ${to}; it may import ${layer.imports.join(", ") || "nothing"}`];
  const module = moduleOf(architecture, target);
  const isOutside = module !== undefined && module !== moduleOf(architecture, path);
  if (isOutside && module.startsWith("src/dashboard/pages/") && !architecture.catalog.test(path))
    return ["pages", `a page may not import another; move what both need from ${target} to pages/shared/`];
  if (!isOutside || target === `${module}index.ts` || architecture.catalog.test(path)) return undefined;
  return ["entry-points", `import from ${module}index.ts instead of ${target}`];
}

function pointsUpwards(
  { folders, dashboardFolders, catalog }: Architecture,
  path: string,
  target: string,
): boolean {
  if (catalog.test(path) || catalog.test(target)) return false;
  if (topFolderOf(path) === "dashboard" && topFolderOf(target) === "dashboard")
    return (
      dashboardFolders.indexOf(dashboardFolderOf(path)) < dashboardFolders.indexOf(dashboardFolderOf(target))
    );
  // The public API's entry point is the one source file outside a folder.
  const rankOf = (file: string): number => folders.indexOf(topFolderOf(file) ?? "api");
  return rankOf(path) < rankOf(target);
}

/** The contract of a page lies outside the subfolders, and counts as a part. */
function dashboardFolderOf(path: string): string {
  return /^src\/dashboard\/([^/]+)\//.exec(path)?.[1] ?? "parts";
}

/** An import names the top-level folder that it enters, and is relative within its own. */
function checkName(path: string, { specifier, target = "", isAddress }: ImportEdge): Finding {
  const [from, to] = [topFolderOf(path), topFolderOf(target)];
  if (from === undefined || to === undefined || isAddress) return undefined;
  if (from === to)
    return specifier.startsWith("#")
      ? ["names", `"${specifier}" is in this folder; use a relative path`]
      : undefined;
  return specifier.startsWith("#") ? undefined : ["names", `write "#${target.slice("src/".length)}"`];
}

function checkExportAll(path: string, { isExportAll, specifier }: ImportEdge): Finding {
  if (!isExportAll || isTest(path)) return undefined;
  return ["export-all", `export * from "${specifier}" hides what is exported; list the names`];
}

/** A module's `index.ts` exports only what the module itself defines. */
export function checkReexports(architecture: Architecture, file: SourceFile): Violation[] {
  const module = moduleOf(architecture, file.path);
  if (module === undefined || file.path !== `${module}index.ts`) return [];
  const body = file.program["body"] as readonly {
    type: string;
    start: number;
    source?: { value: string } | null;
  }[];
  const isForeign = (specifier: string): boolean => {
    const target = resolveImport(file.path, specifier);
    return target !== undefined && moduleOf(architecture, target) !== module;
  };
  return body
    .filter(({ type, source }) => type.startsWith("Export") && source && isForeign(source.value))
    .map(({ start }) => ({
      rule: "re-export",
      path: file.path,
      line: file.lineAt(start),
      message: "this name belongs to another module; import it from there",
    }));
}
