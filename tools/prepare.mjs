// npm's `prepare` script: builds what the package ships, the page in dist/ and the code with its declarations in lib/.
//
// `prepare` is the only script that npm runs for a git dependency. It also runs after `npm ci` and `npm install` in a
// checkout, where nothing must be built. Output goes to standard error, because `npm pack` prints its result on the other.
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { ensureBuilt } from "./build.mjs";
import { ensureInstalled } from "./install.mjs";
import { bundleForNode } from "./node-bundle.mjs";
import { installed, root, run } from "./project.mjs";

/** The entry points of `exports` in package.json, as paths below src/ without the extension. */
const entryPoints = { index: "index", otp: "api/otp", platform: "api/platform" };
const lib = join(root, "lib");

if (isPackaging()) {
  await ensureInstalled({ output: "stderr" });
  await ensureBuilt();
  const entries = Object.entries(entryPoints).map(([name, path]) => [name, join(root, "src", `${path}.ts`)]);
  await bundleForNode(lib, { entries: Object.fromEntries(entries), sourcemap: false });
  await writeDeclarations();
}

/** Whether npm is packing this folder, or installing it into another project. */
function isPackaging() {
  const { npm_command: command = "", npm_config_local_prefix: project = root } = process.env;
  return ["pack", "publish"].includes(command) || realpathSync(project) !== realpathSync(root);
}

/** The compiler declares every file that the code imports. Only those that the public types refer to are kept. */
async function writeDeclarations() {
  const all = mkdtempSync(join(tmpdir(), "mabeam-types-"));
  try {
    const tsc = installed("tsc", ["-p", "tools/tsconfig.package.json", "--outDir", all]);
    if ((await run(tsc, { output: "stderr" })) !== 0) throw new Error("The declarations could not be built.");
    const needed = new Set(Object.values(entryPoints).map((path) => join(`${path}.d.ts`)));
    for (const file of needed) {
      cpSync(join(all, file), join(lib, "types", file));
      for (const [, path] of readFileSync(join(all, file), "utf8").matchAll(
        /(?:from |import[ (])"(\.[^"]*)\.[jt]s"/g,
      ))
        needed.add(join(dirname(file), `${path}.d.ts`));
    }
  } finally {
    rmSync(all, { recursive: true, force: true });
  }
}
