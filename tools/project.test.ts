import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve, sep } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { belowRoot, projectPath } from "./project.mjs";

const TOP = resolve("/src/scenarios/x/node_modules/a+b (1) [é]/src") + sep;

function temporaryFolder(name: string): string {
  const folder = mkdtempSync(join(tmpdir(), `mabeam ${name} `));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

it.each([
  ["src/beam/a.ts?raw", "src/beam/a.ts?raw"],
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
  const folder = temporaryFolder("é");
  const project = new URL("./project.mjs", import.meta.url).href;
  writeFileSync(
    join(folder, "main.mjs"),
    `import { isMain } from "${project}"; console.log(JSON.stringify([import.meta.url, "${project}"].map(isMain)));`,
  );
  symlinkSync(folder, join(folder, "link"), "junction");
  const printed = execFileSync(process.execPath, [join(folder, "link/main.mjs")], { encoding: "utf8" });
  expect(JSON.parse(printed)).toEqual([true, false]);
});

it("a test can import a module below a folder with a percent sign", async () => {
  const file = join(temporaryFolder("100% %41"), "node_modules/answer.mjs");
  mkdirSync(dirname(file));
  writeFileSync(file, "export const answer = 42;");
  expect((await import(file)).answer).toBe(42);
});

it("a clone below a folder that Vite cannot build in is refused with the cause", () => {
  const folder = temporaryFolder("C#");
  for (const file of ["tools/install.mjs", "tools/project.mjs"]) cpSync(file, join(folder, file));
  const script = 'await (await import("./tools/install.mjs")).ensureInstalled()';
  const result = spawnSync(process.execPath, ["--input-type=module", "-e", script], {
    cwd: folder,
    encoding: "utf8",
  });
  expect(result).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('does not support "#" in a path'),
  });
});
