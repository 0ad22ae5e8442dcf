// The type declarations of the public API, for the package and for the editor's type service.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { installed, run } from "../project.mjs";

/** The entry points of `exports` in package.json, as paths below src/ without the extension. */
export const entryPoints = { index: "index", otp: "api/otp", platform: "api/platform" };

const EVENT_TYPES = "beam/kernel/events.d.ts";
/** Built-in code may name only declared events. Users have events of their own. */
const ANY_EVENT = "export interface DeclaredEvents { readonly [name: string]: Term }\n";

/**
 * Names such as `#beam` lead into src/, which neither the package nor the editor has.
 *
 * @param {string} file below src/
 * @param {string} text
 * @returns {string}
 */
function withRelativeImports(file, text) {
  return text.replace(/(?<=(?:from |import[ (]|module )")#([^"]+)/g, (_name, path) => {
    const relative = posix.relative(posix.dirname(file), path);
    return relative.startsWith(".") ? relative : `./${relative}`;
  });
}

/**
 * The compiler declares every file that the code imports. Only those that the public types refer to are kept.
 *
 * @returns {Promise<Map<string, string>>} texts by their paths below src/
 */
export async function apiDeclarations() {
  const all = mkdtempSync(join(tmpdir(), "mabeam-types-"));
  try {
    const tsc = installed("tsc", ["-p", "tools/build/tsconfig.package.json", "--outDir", all]);
    if ((await run(tsc, { output: "stderr" })) !== 0) throw new Error("The declarations could not be built.");
    const needed = new Set(Object.values(entryPoints).map((path) => `${path}.d.ts`));
    const texts = new Map();
    for (const file of needed) {
      const text = withRelativeImports(file, readFileSync(join(all, file), "utf8"));
      texts.set(file, text);
      for (const [, path] of text.matchAll(/(?:from |import[ (])"(\.[^"]*)\.[jt]s"/g))
        needed.add(posix.join(posix.dirname(file), `${path}.d.ts`));
    }
    texts.set(EVENT_TYPES, texts.get(EVENT_TYPES) + ANY_EVENT);
    return texts;
  } finally {
    rmSync(all, { recursive: true, force: true });
  }
}
