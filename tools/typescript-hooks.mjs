// Node loader hooks for TypeScript. Types are replaced by spaces, so that lines and columns in errors match the source.
// They are synchronous, so that both of Node's hook APIs can use them (see tools/typescript.mjs).
import { readFileSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import { transformSync } from "@swc/wasm-typescript";

/**
 * Vitest imports a file by its absolute path. Node reads that as a URL, where `%` in a folder's name starts an escape.
 * `require` takes no URL, so its paths stay as they are.
 *
 * @type {import("node:module").ResolveHook}
 */
export function resolve(specifier, context, nextResolve) {
  const isPath = specifier.startsWith("/") && !specifier.includes("?");
  const isImport = [...context.conditions].includes("import");
  return nextResolve(isPath && isImport ? pathToFileURL(specifier).href : specifier, context);
}

/** @type {import("node:module").LoadHook} */
export function load(url, context, nextLoad) {
  if (!url.startsWith("file:") || !url.endsWith(".ts")) return nextLoad(url, context);
  const filename = fileURLToPath(url);
  const { code } = transformSync(readFileSync(filename, "utf8"), { filename, mode: "strip-only" });
  return { format: "module", source: code, shortCircuit: true };
}
