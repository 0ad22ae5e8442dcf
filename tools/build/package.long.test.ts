// @module-tag slowest
// The package as a user gets it: installed in an empty folder, from a git URL and from a tarball.
// Both come from a copy of the working tree, so this checkout's dist/ and lib/ stay as they are.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { examplesIn, programOf } from "../../src/api/testkit/examples.ts";
import { LABS } from "../../src/catalog/labs.ts";
import { runScenario } from "../../src/index.ts";
import { renderMarkdown } from "../manual/markdown.mjs";
import { installed, root } from "../project.mjs";

const INSTALL_TIMEOUT_MS = 600_000;
const temporary = mkdtempSync(join(tmpdir(), "mabeam-package-"));
/** Everything is built and installed behind a symbolic link, below folders whose names a pattern could mistake for the project's. */
const scratch = join(temporary, "link");
const awkward = join(temporary, "tools/lib/src/scenarios/Größe é (1)/src");
mkdirSync(awkward, { recursive: true });
symlinkSync(awkward, scratch, "junction");
const repository = join(scratch, "repository");
afterAll(() => rmSync(temporary, { recursive: true, force: true }), INSTALL_TIMEOUT_MS);

/** As in a user's shell: without what npm and vitest set for this checkout. Registry settings stay. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) =>
      !/^(npm_(command|lifecycle_|package_|config_local_prefix)|INIT_CWD|NODE_ENV|VITEST)/.test(name),
  ),
);

async function sh(cwd: string, command: string, ...args: string[]): Promise<string> {
  return (await promisify(execFile)(command, args, { cwd, env })).stdout;
}

/** Packs the repository with the page that the install from git has built, which is up to date and so not built again. */
async function tarball(): Promise<string> {
  cpSync(join(scratch, "git/node_modules/mabeam-live/dist"), join(repository, "dist"), { recursive: true });
  symlinkSync(join(root, "node_modules"), join(repository, "node_modules"), "junction");
  const args = ["pack", "--silent", "--pack-destination", scratch];
  const { stdout, stderr } = await promisify(execFile)("npm", args, { cwd: repository, env });
  expect(stderr).not.toContain("Building the page");
  return join(scratch, stdout.trim());
}

/** A repository of the working tree, so that uncommitted changes are tested too. */
async function gitUrl(): Promise<string> {
  const files = (await sh(root, "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")).split(
    "\0",
  );
  for (const file of files)
    if (file !== "" && existsSync(join(root, file))) cpSync(join(root, file), join(repository, file));
  const git = (...args: string[]) =>
    sh(repository, "git", "-c", "user.name=test", "-c", "user.email=test@example.invalid", ...args);
  await git("init", "-q");
  await git("add", ".");
  await git("commit", "-q", "--no-gpg-sign", "-m", "Working tree");
  return `git+${pathToFileURL(repository).href}`;
}

/** npm builds a git dependency inside its cache. This one is in the scratch folder, and shares the user's downloads. */
async function scratchCache(): Promise<string> {
  const usual = (await sh(root, "npm", "config", "get", "cache")).trim();
  const cache = join(scratch, "cache");
  mkdirSync(join(cache, "_cacache"), { recursive: true });
  for (const folder of ["_cacache/content-v2", "_cacache/index-v5"])
    if (existsSync(join(usual, folder))) symlinkSync(join(usual, folder), join(cache, folder), "junction");
  return cache;
}

async function install(name: string, source: string, ...options: string[]): Promise<void> {
  const app = join(scratch, name);
  mkdirSync(app);
  writeFileSync(join(app, "package.json"), '{ "private": true, "type": "module" }');
  await sh(app, "npm", "install", "--prefer-offline", "--no-audit", ...options, source);
}

beforeAll(async () => install("git", await gitUrl(), "--cache", await scratchCache()), INSTALL_TIMEOUT_MS);
beforeAll(async () => install("tarball", await tarball()), INSTALL_TIMEOUT_MS);

describe.each(["tarball", "git"])("installed from %s", (name) => {
  const app = join(scratch, name);
  const home = join(app, "node_modules/mabeam-live");
  const mabeam = (...args: string[]) => sh(app, join(app, "node_modules/.bin/mabeam"), ...args);

  it("brings no other package, and is not a checkout", () => {
    expect(readdirSync(join(app, "node_modules")).filter((entry) => !entry.startsWith("."))).toEqual([
      "mabeam-live",
    ]);
    const entries = readdirSync(join(home, "src"), { recursive: true, withFileTypes: true });
    expect(entries.filter((entry) => entry.isFile() && !entry.name.endsWith(".md"))).toEqual([]);
  });

  it("has every file that its Markdown links to", () => {
    const missing: string[] = [];
    for (const page of readdirSync(home, { recursive: true, encoding: "utf8" }))
      if (page.endsWith(".md") && !/license/i.test(page))
        renderMarkdown(readFileSync(join(home, page), "utf8"), (href) => {
          const path = join(dirname(page), href.replace(/#.*/, ""));
          if (!/^[a-z]+:/.test(href) && !existsSync(join(home, path))) missing.push(`${page}: ${path}`);
          return href;
        });
    expect(missing, "write these paths as inline code").toEqual([]);
  });

  it("gives the same report from the binary, the import and the sources", async () => {
    const expected = await runScenario("learning-cluster", { until: "5s" });
    const printed = await sh(
      app,
      "npx",
      ..."--no -- mabeam run learning-cluster --until 5s --json".split(" "),
    );
    expect(JSON.parse(printed)).toEqual(expected);
    const script = `import { runScenario } from "mabeam-live";
      console.log(JSON.stringify(await runScenario("learning-cluster", { until: "5s" })));`;
    expect(JSON.parse(await sh(app, "node", "--input-type=module", "-e", script))).toEqual(expected);
  });

  it("reads files from the caller's folder", async () => {
    writeFileSync(join(app, "plan.txt"), "at 200 ms: crash n3");
    const printed = await mabeam(..."run consensus-five --until 1s --faults plan.txt --json".split(" "));
    expect(JSON.parse(printed)).toMatchObject({ inputs: 1 });
  });

  it("serves the page on loopback until it is stopped", async () => {
    const server = spawn(join(app, "node_modules/.bin/mabeam"), ["serve", "--port", "0"], { cwd: app, env });
    onTestFinished(() => void server.kill("SIGKILL"));
    const [line] = await once(server.stdout, "data");
    const url = `http://127.0.0.1:${/localhost:(\d+)/.exec(String(line))?.[1]}/`;
    const script = /"\.\/(assets\/[^"]+\.js)"/.exec(await (await fetch(url)).text())?.[1];
    expect((await fetch(url + script)).status).toBe(200);
    server.kill("SIGINT");
    expect(await once(server, "exit")).toEqual([0, null]);
  });

  // Both hold the same files, so the remaining checks run once.
  if (name === "tarball") {
    it("serves a live class with the join page and the relay", async () => {
      const args = ["serve", "--class", "--port", "0"];
      const server = spawn(join(app, "node_modules/.bin/mabeam"), args, { cwd: app, env });
      onTestFinished(() => void server.kill("SIGKILL"));
      const [line] = await once(server.stdout, "data");
      const host = `127.0.0.1:${/localhost:(\d+)/.exec(String(line))?.[1]}`;
      expect(await (await fetch(`http://${host}/join`)).text()).toContain("Join a class");
      const socket = new WebSocket(`ws://${host}/relay/presenter`);
      await once(socket, "open");
      socket.send(JSON.stringify({ type: "host", secret: "0".repeat(32) }));
      expect(String(await once(socket, "message"))).toContain('"type":"hosting"');
      server.kill("SIGINT");
      expect(await once(server, "exit")).toEqual([0, null]);
    });

    it("prints a built-in chapter, and checks a teacher's", async () => {
      const course = join(root, "src/course/chapters");
      expect(await mabeam("chapter", "show", "raft")).toBe(
        readFileSync(join(course, "content/06-raft.md"), "utf8"),
      );
      expect(await mabeam("chapter", "check", join(course, "testkit/11-limits.md"))).toMatch(
        /1 figure, 1 claim\nno mistakes/,
      );
    });

    it("publishes a chapter without a build", async () => {
      const out = join(app, "site");
      const chapter = join(root, "src/course/chapters/testkit/11-limits.md");
      expect(await mabeam("chapter", "publish", chapter, "--out", out)).toContain("published 1 chapter");
      expect(readFileSync(join(out, "index.html"), "utf8")).toContain("<title>Café limits</title>");
    });

    it("lists, checks and grades labs", async () => {
      const { labs } = JSON.parse(await mabeam("lab", "list", "--json"));
      expect(labs.map(({ starters }) => starters.map((path: string) => readFileSync(path, "utf8")))).toEqual(
        LABS.map(({ folder }) =>
          ["starter.ts", "starter.ex"].map((file) => readFileSync(join(folder, file), "utf8")),
        ),
      );
      const [{ id, folder }] = LABS;
      cpSync(join(folder, "solutions/reference.ex"), join(app, "class/a.ex"));
      cpSync(labs[0].starters[0], join(app, "class/b.ts"));
      const reference = join(root, folder, "solutions/reference.ts");
      expect(await mabeam("lab", "check", id, reference, "--seed", "1", "--seeds", "1")).toContain(
        "100 of 100",
      );
      expect(await mabeam("lab", "grade", id, "class", "--seed", "1", "--seeds", "2")).toContain(
        "1 with 100 points, 1 with ",
      );
    });

    it("has the labs' starters in the page and the command, and their solutions nowhere", () => {
      const files = readdirSync(home, { recursive: true, encoding: "utf8" });
      expect(files.filter((file) => /solutions|reference\.(ts|ex)|wrong\.ts/.test(file))).toEqual([]);
      const texts = files
        .filter((file) => /\.(m?[jt]s|exs?|map|md|json|html|txt)$/.test(file))
        .map((file) => ({ top: file.split(sep)[0], text: readFileSync(join(home, file), "utf8") }));
      /** The top folders with a copy of the file. A bundle escapes quotes and line breaks, so the search avoids those. */
      const foldersWith = (path: string, ...published: string[]) => {
        const known = published.map((other) => readFileSync(other, "utf8")).join();
        const parts = readFileSync(path, "utf8")
          .split(/[^ -~]|["'`$\\<]/)
          .map((part) => part.trim());
        const longest = parts
          .filter((part) => !known.includes(part))
          .sort((a, b) => b.length - a.length)
          .slice(0, 5);
        const copies = texts.filter(({ text }) => longest.filter((part) => text.includes(part)).length >= 3);
        return [...new Set(copies.map(({ top }) => top))].sort();
      };
      for (const { folder } of LABS)
        for (const extension of ["ts", "ex"]) {
          const [starter, lab] = [`${folder}/starter.${extension}`, `${folder}/lab.ts`];
          expect(foldersWith(starter), starter).toEqual(expect.arrayContaining(["dist", "lib"]));
          expect(foldersWith(`${folder}/solutions/reference.${extension}`, starter, lab), folder).toEqual([]);
        }
    });

    return;
  }

  it.each(["engines --runs 1", "bench --quick --engine chromium", "experiments --browser"])(
    "says that %s needs a checkout",
    async (command) => {
      await expect(mabeam(...command.split(" "))).rejects.toMatchObject({
        code: 2,
        stderr: expect.stringContaining("needs a checkout"),
      });
    },
  );

  it.each([
    ["504deaa5", "examples/counter.mjs", "counter.out.txt"],
    ["b7c025df", "examples/sweep.mjs", "files/sweep.out.txt"],
    ["44ec04b5f", "manual-programs/edition-latest.mjs", "manual-programs/edition-latest.out.txt"],
    ["44ec04b5f", "manual-programs/edition-5.mjs", "manual-programs/edition-5.out.txt"],
    ["44ec04b5f", "manual-programs/no-edition.mjs", "manual-programs/no-edition.out.txt"],
  ])("runs a program that was written against release %s: %s", async (release, program, output) => {
    const released = `fixtures/released/${release}`;
    writeFileSync(join(app, "released.mjs"), readFileSync(`${released}/${program}`));
    expect(await sh(app, "node", "released.mjs")).toBe(readFileSync(`${released}/${output}`, "utf8"));
  });

  it("names the binary in its help, and runs the shipped example", async () => {
    expect(await mabeam("run", "--help")).toMatch(/^usage: mabeam run/);
    expect(await sh(app, "node", join(home, "examples/counter.mjs"))).toBe(
      "null\nthe count fell from 20 to 0\n",
    );
    const onThreads = await mabeam(
      "campaign",
      join(home, "examples/gen-server.ts"),
      "--seeds",
      "2",
      "--threads",
      "2",
    );
    expect(onThreads).toContain("0 failed");
  });

  it("runs Python from the one copy of Pyodide, which is the page's", async () => {
    const files = readdirSync(home, { recursive: true, encoding: "utf8" });
    expect(files.filter((file) => file.endsWith("pyodide.asm.wasm"))).toHaveLength(1);
    expect(files).toContain(join("dist", "licenses", "pyodide.txt"));
    const printed = await mabeam("run", join(home, "examples/objective.py"), "--summary", "--json");
    expect(JSON.parse(printed).summary).toMatchObject({ complete: 100, python: { failures: 0 } });
  });

  it("has declarations with every example, and the examples compile strictly", async () => {
    const examplesOf = (folder: string) =>
      new Map(
        readdirSync(folder)
          .filter((file) => /(?<!\.test)\.ts$/.test(file))
          .flatMap((file) => [...examplesIn(readFileSync(join(folder, file), "utf8"))]),
      );
    const examples = examplesOf(join(home, "lib/types/api"));
    expect(examples).toEqual(examplesOf(join(root, "src/api")));
    const namesIn = (file: string) => {
      const source = readFileSync(join(root, "src/api", file), "utf8");
      const passedOn = [...source.matchAll(/^export \{([^}]*)\} from/gm)].flatMap(
        ([, list = ""]) => list.match(/\b(?!type\b)\w+/g) ?? [],
      );
      return [...examplesIn(source).keys(), ...passedOn];
    };
    const [otp, platform] = [namesIn("otp.ts"), namesIn("platform.ts")];
    const imported = (names: readonly string[]) =>
      names.map((known) => (/^[A-Z][a-z]/.test(known) ? `type ${known}` : known));
    const main = [...examples.keys()].filter((known) => !otp.includes(known) && !platform.includes(known));
    const header = `import { ${imported(main)} } from "mabeam-live";
      import { ${otp} } from "mabeam-live/otp";
      import { ${imported(platform)} } from "mabeam-live/platform";
      declare const assert: { deepStrictEqual(actual: unknown, expected: unknown): void };
      // @ts-expect-error Fails to fail if the declarations resolve to any.
      void runScenario("id", { seed: "one" });\n`;
    for (const [known, example] of examples)
      writeFileSync(
        join(app, `${known}-${main.indexOf(known)}.ts`),
        header + programOf(example, examples.get("defineServer") ?? ""),
      );
    const compilerOptions = {
      ...{
        target: "ES2025",
        lib: ["ES2025"],
        module: "NodeNext",
        types: [],
        noEmit: true,
        skipLibCheck: false,
      },
      ...{
        strict: true,
        exactOptionalPropertyTypes: true,
        noUncheckedIndexedAccess: true,
        verbatimModuleSyntax: true,
      },
    };
    writeFileSync(join(app, "tsconfig.json"), JSON.stringify({ compilerOptions }));
    const [node, args] = installed("tsc", ["-p", "."]);
    expect(await sh(app, node, ...args).catch((error) => `${error.stdout}${error.message}`)).toBe("");
  });
});

it("builds nothing after npm ci in a checkout", async () => {
  const checkout = join(scratch, "checkout");
  for (const path of ["tools", "package.json"])
    cpSync(join(root, path), join(checkout, path), { recursive: true });
  // Without dependencies the install is instant, and any attempt to build fails.
  const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  writeFileSync(join(checkout, "package.json"), JSON.stringify({ ...manifest, devDependencies: {} }));
  await sh(checkout, "npm", "install", "--no-audit");
  expect(await sh(checkout, "npm", "ci", "--no-audit")).toContain("tools/build/prepare.mjs");
  expect(readdirSync(checkout).filter((entry) => ["dist", "lib"].includes(entry))).toEqual([]);
});
