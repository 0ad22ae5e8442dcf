import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve, sep } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { belowRoot, projectPath } from "./project.mjs";

const TOP = resolve("/src/features/x/node_modules/a+b (1) [é]/src") + sep;

it.each([
  ["src/engine/a.ts?raw", "src/engine/a.ts?raw"],
  ["index.html", "index.html"],
  ["node_modules/a/src/b.js", "node_modules/a/src/b.js"],
  ["node_modules/a/node_modules/b/c.js", "node_modules/b/c.js"],
  ["../../linked/src/node_modules/a/b.js", "node_modules/a/b.js"],
])("the folders above the project are no part of the path of %s", (file, path) => {
  expect(projectPath(resolve(TOP, file), TOP)).toBe(path);
});

it("a virtual module keeps its id", () => {
  expect(projectPath("\0virtual:api-types", TOP)).toBe("\0virtual:api-types");
});

it("a pattern below the top folder matches nothing in that folder's own path", () => {
  const pattern = belowRoot(/src\/|lib\//, TOP);
  const matches = (file: string) => pattern.test(join(TOP, file).replaceAll("\\", "/"));
  expect(["src/a.ts", "lib/a.ts", "tools/a.ts", "tools/lib/a.ts"].filter(matches)).toEqual([
    "src/a.ts",
    "lib/a.ts",
  ]);
});

it("a script that is started through a symbolic link knows that it is the main module", () => {
  const folder = mkdtempSync(join(tmpdir(), "mabeam é "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const project = new URL("./project.mjs", import.meta.url).href;
  writeFileSync(
    join(folder, "main.mjs"),
    `import { isMain } from "${project}"; console.log(JSON.stringify([import.meta.url, "${project}"].map(isMain)));`,
  );
  symlinkSync(folder, join(folder, "link"), "junction");
  const printed = execFileSync(process.execPath, [join(folder, "link/main.mjs")], { encoding: "utf8" });
  expect(JSON.parse(printed)).toEqual([true, false]);
});
