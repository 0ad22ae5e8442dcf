/**
 * The rules of the codebase: who may import what, what deterministic code may not use, how long a function may be. The
 * table below is the one place where the layers are written down; docs/ARCHITECTURE.md explains them.
 */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { describe, expect, it } from "vitest";
import { pageFolders, scenarioFolders } from "../tools/generate/scenario-folders.mjs";
import { MANIFESTS } from "./catalog/generated/manifests.ts";
import { checkTree, renderViolation } from "./testing/testkit/architecture/check-tree.ts";
import { drawLayers, drawThreads, LAYER_ROWS, PROGRAMS } from "./testing/testkit/architecture/diagrams.ts";
import type { Architecture, Layer } from "./testing/testkit/architecture/layers.ts";
import { readSource } from "./testing/testkit/architecture/syntax.ts";

function layer(folder: string, imports: readonly string[], npm?: readonly string[]): Layer {
  return { files: new RegExp(`^src/${folder}`), imports, npm: npm ?? [], isPure: npm === undefined };
}

const toOtp = ["base", "numeric", "kernel", "otp"];
const beam = [...toOtp, "world"];
const belowTuning = [...beam, "ml", "foundation", "mabeam"];
const tuning = ["tuning model", "tuning core", "tuning log"];
const platform = [...belowTuning, "tuning model", "tables", "security", "platform", "drawing"];
const analysis = [...platform, "analysis", "promql"];
const models = [...analysis, "lab model"];
const courseModels = [...models, "questions", "course model"];
const loaders = ["catalog", "worker", "node host", "api", "user code", "elixir loader", "elixir files"];
const belowCli = [...courseModels, ...loaders, "course host"];
/** Platform features and standalone scenarios have the same shape and rules. */
const scenario = "scenarios/[^/]+";
const page = `(dashboard/pages/[^/]+|${scenario}/page)`;
/** The agent and the processes of tuning run only in the platform, and it only with them. */
const runningPlatform = "(platform/|agents/(?!core/)|tuning/processes/)";
const screen = [
  "@tanstack/react-virtual",
  "qr",
  "react",
  "react-aria-components",
  "react-dom",
  "recharts",
  "zustand",
];

const pageView = [...models, "scenario", "catalog", "worker", "shared view"];
const pageUi = [...pageView, "dashboard", "storage", "elixir files"];

const editor = [
  "codemirror",
  "@codemirror/*",
  "@lezer/highlight",
  "@typescript/typescript6",
  "comlink",
  "virtual:*",
];

const workerPackages = [
  "comlink",
  "entities",
  "fflate",
  "@noble/hashes",
  "@zip.js/zip.js",
  "read-excel-file",
  "saxen",
  "idb",
  "valibot",
  "virtual:*",
];
const pagePackages = [
  ...screen,
  ...editor,
  "fflate",
  "gifenc",
  "katex",
  "marked",
  "mediabunny",
  "idb",
  "minisearch",
  "valibot",
  "@noble/hashes",
];

/** A layer without a list of packages is pure. */
const architecture: Architecture = {
  folders: [
    ...["beam", "ml", "foundation", "mabeam", "analysis", "elixir", "worker", "api"],
    ...["dashboard", "course", "scenarios", "cli", "catalog", "testing"],
  ],
  dashboardFolders: ["state", "parts", "tools", "pages", "shell"],
  layers: {
    base: layer("beam/base/", []),
    numeric: layer("beam/numeric/", ["base"]),
    kernel: layer("beam/kernel/", ["base"]),
    otp: layer("beam/otp/", ["base", "kernel"]),
    world: layer("beam/world/", toOtp),
    // The phones of a live class load it too, without the rest of the platform.
    drawing: layer("ml/drawing\\.ts$", []),
    tables: { ...layer("ml/tables/", [...beam, "ml"]), npm: ["papaparse"] },
    simd: layer("ml/simd/", ["ml"], []),
    ml: layer("ml/", beam),
    security: { ...layer("foundation/security/", beam), npm: ["@noble/curves", "@noble/hashes"] },
    foundation: layer("foundation/", beam),
    platform: layer(`mabeam/${runningPlatform}`, [...belowTuning, ...tuning, "tuning rules"]),
    "tuning model": layer("mabeam/tuning/model/", belowTuning),
    "tuning core": layer("mabeam/tuning/(measure|judge|search|memory|interests|testkit)/", [
      ...belowTuning,
      "tuning model",
    ]),
    "tuning log": layer("mabeam/tuning/log/", [...belowTuning, "tuning model", "tuning core"]),
    "tuning rules": layer("mabeam/tuning/(live|control|machine)/", [...belowTuning, ...tuning]),
    mabeam: layer("mabeam/", [...beam, "ml", "foundation"]),
    promql: {
      ...layer("analysis/promql/", analysis),
      npm: ["@lezer/common", "@prometheus-io/lezer-promql", "re2js", "yaml"],
    },
    "lab model": layer("analysis/labs/", analysis),
    analysis: layer("analysis/", platform),
    "elixir loader": layer(
      "elixir/(load|load-tree|index)\\.ts$",
      ["base", "kernel", "elixir", "elixir files", "world"],
      ["web-tree-sitter"],
    ),
    // The page reads and writes bundles, and scans entries, without loading the compiler.
    "elixir files": layer(
      "elixir/(project/(bundle|files|checkout|read-checkout|named-files|git-ignore)|diagnosis/(report|wording)|syntax/tokens|console/(incomplete|platform-code|pasted-transcript))\\.ts$",
      ["base"],
      ["ignore"],
    ),
    "platform console": layer(
      "elixir/platform/index\\.ts$",
      [...analysis, "elixir", "elixir loader", "elixir platform"],
      [],
    ),
    "elixir platform": layer("elixir/(platform|exchanges)/", [...analysis, "elixir"]),
    elixir: { ...layer("elixir/", [...beam, "elixir files"]), npm: ["@noble/hashes", "fflate"] },
    "node host": layer("api/node/", [...analysis, "worker"], ["node:*"]),
    worker: layer(
      "worker/",
      [...models, "simd", "catalog", "platform console", "elixir loader", "elixir files"],
      workerPackages,
    ),
    "user code": layer(
      "api/user-code/",
      [...models, "catalog", "worker", "api", "platform console", "elixir loader", "elixir files"],
      ["@lezer/*", "comlink", "sucrase"],
    ),
    api: layer("(api/|index\\.ts$)", [...models, "catalog", "worker", "node host"], []),
    "shared view": layer("dashboard/pages/shared/view/", pageView, []),
    "shared ui": layer("dashboard/pages/shared/ui/", pageUi, screen),
    "page view": layer(`${page}/view/`, pageView, []),
    "page ui": layer(`${page}/ui/`, [...pageUi, "page view", "shared ui"], [...screen, "d3-force"]),
    "page manifest": layer(`${page}/manifest\\.ts$`, ["analysis"]),
    // The phones of a live class load it too, without the rest of the page.
    storage: layer("dashboard/state/storage/", [], ["zustand"]),
    dashboard: layer("dashboard/", [...models, "catalog", "worker", "elixir files", "storage"], pagePackages),
    // The phones of a live class load it too, so it imports nothing.
    questions: layer("course/questions/model/", []),
    "course model": {
      ...layer("course/(chapters|migrations)/model/", [...models, "questions", "elixir files"]),
      npm: ["entities", "fflate", "katex", "marked"],
    },
    "course testkit": layer("course/chapters/testkit/", [], []),
    chapter: layer("course/chapters/content/", []),
    "course host": layer(
      "course/chapters/host/",
      [...courseModels, "catalog", "worker", "elixir files"],
      [...workerPackages, "@cantoo/pdf-lib", "mediabunny"],
    ),
    // Claims are about the page's pictures, so this is the one part of the command line that draws them.
    "chapter checker": layer(
      "course/chapters/checker/",
      [...belowCli, "dashboard", "course"],
      ["node:vm", "react-dom"],
    ),
    class: layer("course/class/model/", ["questions"], []),
    phone: layer("course/class/phone/", ["class", "questions", "drawing", "storage"], []),
    relay: layer("course/class/relay/", ["base", "class"], ["node:*", "valibot", "ws"]),
    course: layer(
      "course/[^/]+/(ui|results)/",
      [...courseModels, "catalog", "worker", "course host", "dashboard", "class", "elixir files", "storage"],
      pagePackages,
    ),
    "scenario ui": layer(
      `${scenario}/ui/`,
      [...models, "scenario", "scenario view", "worker", "dashboard", "storage", "elixir files"],
      screen,
    ),
    "scenario view": layer(`${scenario}/view/`, [...models, "scenario", "worker"], []),
    "scenario commands": layer(
      `${scenario}/commands/`,
      [...analysis, "scenario", "worker", "node host"],
      ["node:*"],
    ),
    // Nothing but tests may import a solution, so none reaches the page or the package.
    "lab solution": layer(`${scenario}/labs/[^/]+/solutions/`, [], ["mabeam-live"]),
    // These are read as text, and the loader of users' code keeps them deterministic.
    lab: layer(`${scenario}/labs/`, [], ["mabeam-live"]),
    scenario: layer(`${scenario}/(?!page/)`, courseModels),
    cli: {
      ...layer(
        "cli/",
        [...belowCli, "command catalog", "class", "relay"],
        ["node:*", "@nats-io/*", "comlink", "valibot", "ws"],
      ),
      lazyImports: ["chapter checker"],
    },
    // The page must not reach the command line through the catalog.
    "command catalog": {
      ...layer("catalog/(generated/commands|simulator-tools)\\.ts", ["scenario commands", "node host"], []),
      lazyImports: ["testing commands"],
    },
    catalog: layer(
      "catalog/",
      [
        ...courseModels,
        ...["scenario", "scenario view", "scenario ui", "lab", "chapter", "worker", "dashboard", "course"],
        ...["page manifest", "page view", "page ui", "shared view"],
      ],
      [],
    ),
    "testing commands": layer("testing/commands/", [...belowCli, "cli", "testing"], ["node:*"]),
    testing: layer("testing/", analysis),
  },
  modules: new RegExp(
    `^src/(${[
      "beam/(base|numeric|kernel|otp)",
      "foundation/(registry/(switching|backends/replicated)|security/[^/]+)",
      "mabeam/(agents/core|tuning/[^/]+)",
      "(ml|foundation|mabeam)/[^/]+",
      "dashboard/pages/(?!shared/)[^/]+",
      scenario,
    ].join("|")})/`,
  ),
  moduleParts: {
    "src/mabeam/platform/": new RegExp(`^src/mabeam/${runningPlatform}`),
    // These backends count their work in the tables of the switch.
    "src/foundation/registry/switching/":
      /^src\/foundation\/registry\/backends\/(legacy|optimised|partitioned)-/,
  },
  catalog: /^src\/catalog\//,
  packages: Object.fromEntries(
    MANIFESTS.map(({ id, npm = [] }) => [`src/${scenarioFolders().get(id)}/`, npm]),
  ),
  entryPoints: [
    "src/dashboard/shell/app/main.tsx",
    "src/course/class/phone/main.ts",
    "src/dashboard/shell/search/manual-search.ts",
    "src/course/chapters/model/search-text.ts",
    "src/worker/sim.worker.ts",
    "src/api/user-code/sandbox.worker.ts",
    "src/cli/main.ts",
    "src/index.ts",
    "src/api/otp.ts",
    "src/api/platform.ts",
    "src/testing/testkit/setup.ts",
  ],
  scenarioContract: "src/analysis/scenario-contract.ts",
  // src/catalog/messages.test.ts searches the sources for event catalogues.
  discoveredExports: /_EVENTS$/,
  keptExports: {
    // These mirror OTP's API, and tests compare them with the real one.
    "src/beam/otp/application/": ["application"],
    "src/beam/otp/gen-server/": [
      ...["abcast", "sendRequestInto", "receiveAnyResponse", "checkAnyResponse"],
      ...["stopReply", "sys"],
    ],
    "src/beam/otp/gen-statem/": ["genStatem", "keepStateAndData", "stopAndReply"],
  },
};

/** Every source file in some folders, by its path from the top folder. AssemblyScript is another language. */
function pathsIn(...folders: readonly string[]): string[] {
  return folders
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name}`.replaceAll("\\", "/")),
    )
    .filter((path) => /\.(tsx?|mjs)$/.test(path) && !path.includes("/assembly/"))
    .sort();
}

function sourcesIn(...folders: readonly string[]): Map<string, string> {
  return new Map(pathsIn(...folders).map((path) => [path, readFileSync(path, "utf8")]));
}

/** Each file that loading `entry` loads at once, with the file that imports it. */
function eagerImportsOf(entry: string): ReadonlyMap<string, string> {
  const importers = new Map([[entry, ""]]);
  for (const path of importers.keys())
    for (const { target, isLazy, isTypeOnly } of readSource(path, readFileSync(path, "utf8")).imports)
      if (target?.match(/(?<!\.worker)\.tsx?$/) && !isLazy && !isTypeOnly && !importers.has(target))
        importers.set(target, path);
  return importers;
}

/** The imports that lead into `folder` from the files outside it that `entry` loads at once. */
function eagerImportsFrom(entry: string, folder: RegExp): string[] {
  return [...eagerImportsOf(entry).keys()]
    .filter((path) => !folder.test(path))
    .flatMap((path) =>
      readSource(path, readFileSync(path, "utf8"))
        .imports.filter(
          ({ target = "", isLazy, isTypeOnly }) => folder.test(target) && !isLazy && !isTypeOnly,
        )
        .map(({ target }) => `${path} imports ${target}`),
    )
    .sort();
}

const PLATFORM = /^src\/(ml|foundation|mabeam)\//;
const PAGES = /^src\/(dashboard\/pages\/\w+|scenarios\/\w+\/page)\//;

describe("the codebase", () => {
  // One value from the platform's index adds about 30 kB to the download before the first picture.
  it("loads the page's first download without the platform", () => {
    expect(eagerImportsFrom("src/dashboard/shell/app/main.tsx", PLATFORM)).toEqual([]);
  });

  // Before you add a line, measure the first picture with e2e/app/start-up.spec.ts.
  it("loads the worker's first download with only these parts of the platform", () => {
    expect(eagerImportsFrom("src/worker/sim.worker.ts", PLATFORM)).toMatchInlineSnapshot(`
      [
        "src/analysis/faults/aftermath.ts imports src/foundation/consensus/index.ts",
        "src/analysis/faults/aftermath.ts imports src/foundation/election/index.ts",
        "src/analysis/run/elections.ts imports src/foundation/consensus/index.ts",
        "src/analysis/run/input-note.ts imports src/foundation/consensus/index.ts",
        "src/analysis/run/input-note.ts imports src/foundation/distributed-supervision/index.ts",
        "src/analysis/run/name-recorder.ts imports src/foundation/registry/index.ts",
        "src/analysis/run/name-recorder.ts imports src/foundation/service-discovery/index.ts",
        "src/analysis/run/run.ts imports src/foundation/telemetry/index.ts",
        "src/analysis/run/samples.ts imports src/foundation/consensus/index.ts",
        "src/analysis/run/samples.ts imports src/foundation/telemetry/index.ts",
        "src/analysis/run/successor.ts imports src/foundation/consensus/index.ts",
        "src/worker/views/run-facts.ts imports src/foundation/consensus/index.ts",
      ]
    `);
  });

  it.each(["src/dashboard/shell/app/main.tsx", "src/worker/sim.worker.ts"])(
    "loads %s with only the pages' lists",
    (entry) => {
      const targets = eagerImportsFrom(entry, PAGES).map((edge) => edge.split(" ").at(-1));
      expect(targets).toContain(
        `src/dashboard/pages/overview/${entry.includes("/dashboard/") ? "ui" : "view"}/index.ts`,
      );
      const others = [...eagerImportsOf(entry).keys()].filter(
        (path) => PAGES.test(path) && !/^(manifest|(ui|view)\/index)\.ts$/.test(path.replace(PAGES, "")),
      );
      expect(others).toEqual([]);
    },
  );

  it("follows its architecture", () => {
    // The benchmarks' scripts drive the product from outside, as the tools do.
    const { inside, outside } = Object.groupBy(sourcesIn("src", "tools", "e2e"), ([path]) =>
      /^src\/.*\.tsx?$/.test(path) ? "inside" : "outside",
    );
    expect(checkTree(architecture, new Map(inside), new Map(outside)).map(renderViolation)).toEqual([]);
  });

  it("has every file and folder that the architecture page lists as a part of the product", () => {
    const [, section = ""] = readFileSync("docs/ARCHITECTURE.md", "utf8").split(/^## /m);
    const paths = [...section.matchAll(/`([\w-]+\/[\w./-]*)`/g)].map(([, path]) => path);
    expect(paths).toContain("dashboard/pages/registry/view/registry-view.ts");
    expect(paths.filter((path) => !existsSync(path) && !existsSync(`src/${path}`))).toEqual([]);
  });

  it("has a README in each page's folder, which the dashboard's README lists", () => {
    const list = readFileSync("src/dashboard/README.md", "utf8");
    const readmes = [...pageFolders().values()].map((folder) => `src/${folder}/README.md`);
    const isListed = (path: string) => list.includes(`(${posix.relative("src/dashboard", path)})`);
    expect(readmes.filter((path) => !existsSync(path) || !isListed(path))).toEqual([]);
  });

  it("has a name in package.json for each top-level folder, and no other", () => {
    const folders = readdirSync("src", { withFileTypes: true }).filter((entry) => entry.isDirectory());
    expect(folders.map(({ name }) => name).sort()).toEqual(architecture.folders.toSorted());
    expect(JSON.parse(readFileSync("package.json", "utf8")).imports).toEqual(
      Object.fromEntries(architecture.folders.map((name) => [`#${name}/*`, `./src/${name}/*`])),
    );
  });

  it("has a place in the order for each subfolder of the dashboard", () => {
    const folders = readdirSync("src/dashboard", { withFileTypes: true }).filter((entry) =>
      entry.isDirectory(),
    );
    expect(folders.map(({ name }) => name).sort()).toEqual(architecture.dashboardFolders.toSorted());
  });

  it("has a README in each top-level folder, to which the architecture page links", () => {
    const folders = readdirSync("src", { withFileTypes: true }).filter((entry) => entry.isDirectory());
    const readmes = folders.map(({ name }) => `src/${name}/README.md`);
    const page = readFileSync("docs/ARCHITECTURE.md", "utf8");
    expect(readmes.filter((path) => !existsSync(path) || !page.includes(`(../${path})`))).toEqual([]);
  });
});

describe("the diagrams of docs/ARCHITECTURE.md", () => {
  const placed = LAYER_ROWS.flatMap((boxes, row) =>
    boxes.flatMap(({ layers }) => layers.map((name) => [name, row] as const)),
  );

  it("show each layer once", () => {
    expect(placed.map(([name]) => name).sort()).toEqual(Object.keys(architecture.layers).sort());
  });

  it("have the folders in their order", () => {
    const titles = LAYER_ROWS.toReversed().flatMap((boxes) => boxes.map(({ title }) => title));
    expect(titles.flatMap((title) => /^(\w+)\/$/.exec(title)?.[1] ?? [])).toEqual(architecture.folders);
  });

  it("show every worker of the product, and none that is gone", () => {
    // Benchmarks start workers of their own: those in testing/, and the one that times the check of a history.
    const workers = pathsIn("src").filter(
      (path) => /\.(node-)?worker\.ts$/.test(path) && !/^src\/(testing\/|cli\/history\.)/.test(path),
    );
    const shown = PROGRAMS.flatMap(({ threads }) => threads.flatMap(({ entries }) => entries ?? []));
    expect(workers.filter((path) => !shown.some((entries) => entries.test(path)))).toEqual([]);
    expect(shown.filter((entries) => !workers.some((path) => entries.test(path)))).toEqual([]);
  });

  it("are up to date", async () => {
    await expect(drawLayers(architecture)).toMatchFileSnapshot("../docs/images/layers.svg");
    await expect(drawThreads()).toMatchFileSnapshot("../docs/images/threads.svg");
  });
});

/** A small tree without a violation; each case below adds files to it or replaces some. */
const cleanTree: Readonly<Record<string, string>> = {
  "src/beam/base/index.ts": `// Index.\nexport { assert } from "./assert.ts";`,
  "src/beam/base/assert.ts": "// Assert.\nexport const assert = 1;",
  "src/beam/kernel/index.ts": `// Index.\nexport { clock } from "./clock.ts";`,
  "src/beam/kernel/clock.ts": `// Clock.\nimport { assert } from "../base/index.ts";\nexport const clock = assert;`,
  "src/beam/kernel/clock.test.ts": `import { it } from "vitest";\nimport { clock } from "./clock.ts";\nit("x", () => clock);`,
  "src/cli/main.ts": `// Main.\nimport "#beam/kernel/index.ts";\nimport "#catalog/all.ts";`,
  "src/catalog/all.ts": `// All.\nimport "#scenarios/serving/index.ts";`,
  "src/scenarios/market/index.ts": `// Index.\nexport { a } from "./auction.ts";`,
  "src/scenarios/market/auction.ts": "// Auction.\nexport const a = 1;",
  "src/scenarios/serving/index.ts": `// Index.\nimport { a } from "../market/index.ts";\nexport const b = a;`,
  "src/testing/testkit/setup.ts": "// Setup.\nexport {};",
};

function violationsWith(changes: Readonly<Record<string, string>>): string[] {
  const sources = new Map(Object.entries({ ...cleanTree, ...changes }));
  return checkTree(architecture, sources).map(({ rule, path }) => `${rule} ${path}`);
}

/** Code in a file of a pure layer that its index exports, so that only the code itself can be the violation. */
function inKernel(code: string): Readonly<Record<string, string>> {
  return { "src/beam/kernel/clock.ts": `// Clock.\nexport const clock = 1;\n${code}\n` };
}

describe("the checker", () => {
  it("finds nothing in a clean tree, nor in an empty one", () => {
    expect(violationsWith({})).toEqual([]);
    expect(checkTree(architecture, new Map())).toEqual([]);
  });

  const importing: readonly [rule: string, path: string, code: string][] = [
    [
      "folders",
      "src/beam/base/assert.ts",
      `import type { a } from "#scenarios/market/index.ts";\nexport const assert: a = 1;`,
    ],
    ["folders", "src/analysis/campaign.ts", `import "#scenarios/market/index.ts";`],
    ["folders", "src/analysis/campaign.ts", `import "#worker/protocol.ts";`],
    ["folders", "src/beam/world/world.ts", `import "#foundation/consensus/index.ts";`],
    ["folders", "src/foundation/security/audit/more.ts", `import "#mabeam/variables/index.ts";`],
    ["folders", "src/worker/views.ts", `import "#scenarios/market/index.ts";`],
    ["folders", "src/worker/more.ts", `import "#dashboard/pages/shared/view/offers.ts";`],
    ["folders", "src/api/more.ts", `import "#scenarios/market/index.ts";`],
    ["folders", "src/api/user-code/more.ts", `import "#scenarios/python/index.ts";`],
    ["folders", "src/dashboard/pages/agents/view/more.ts", `import "#scenarios/market/index.ts";`],
    ["folders", "src/dashboard/more.ts", `loadCode(() => import("#course/labs/ui/labs-screen.tsx"));`],
    ["folders", "src/dashboard/more.ts", `loadCode(() => import("#testing/commands/raft.ts"));`],
    ["folders", "src/dashboard/state/more.ts", `import type { A } from "../parts/form.tsx";`],
    ["folders", "src/dashboard/state/more.ts", `import type { A } from "../page.ts";`],
    ["folders", "src/dashboard/parts/more.ts", `loadCode(() => import("../tools/print/summary.tsx"));`],
    ["folders", "src/dashboard/page.ts", `import "./tools/print/summary.tsx";`],
    ["folders", "src/dashboard/tools/more.ts", `import "../pages/shared/ui/digit.tsx";`],
    ["folders", "src/dashboard/pages/demo/ui/more.ts", `import "../../../shell/shell.tsx";`],
    ["folders", "src/course/labs/ui/more.ts", `import "#scenarios/market/index.ts";`],
    ["folders", "src/scenarios/market/commands/index.ts", `import "#cli/main.ts";`],
    ["folders", "src/cli/more.ts", `import("#testing/commands/raft.ts");`],
    ["names", "src/cli/more.ts", `import "../beam/kernel/index.ts";`],
    ["names", "src/beam/world/world.ts", `import "#beam/kernel/index.ts";`],
    ["layers", "src/beam/kernel/clock.test.ts", `import "#dashboard/index.ts";`],
    [
      "layers",
      "src/beam/kernel/clock.ts",
      `import data from "../../../package.json";\nexport const clock = data;`,
    ],
    ["layers", "src/cellar/wine.ts", "export const wine = 1;"],
    [
      "entry-points",
      "src/beam/kernel/clock.ts",
      `import { assert } from "../base/assert.ts";\nexport const clock = assert;`,
    ],
    [
      "entry-points",
      "src/scenarios/serving/index.ts",
      `import { a } from "../market/auction.ts";\nexport const b = a;`,
    ],
    ["entry-points", "src/scenarios/studies/more.ts", `import "../learning/manifest.ts";`],
    ["entry-points", "src/analysis/campaign.ts", `import "#mabeam/agents/agent.ts";`],
    ["layers", "src/analysis/campaign.ts", `import "#catalog/all.ts";`],
    ["layers", "src/dashboard/shell/more.ts", `import "../pages/overview/ui/index.ts";`],
    ["layers", "src/scenarios/market/ui/more.ts", `import "#dashboard/pages/overview/ui/card.tsx";`],
    ["layers", "src/dashboard/pages/shared/ui/more.ts", `import "../../overview/ui/card.tsx";`],
    ["layers", "src/dashboard/pages/overview/view/more.ts", `import "../ui/card.tsx";`],
    ["pages", "src/dashboard/pages/agents/ui/more.ts", `import "../../overview/ui/card.tsx";`],
    ["layers", "src/catalog/more.ts", `import "./generated/commands.ts";`],
    ["layers", "src/catalog/simulator-tools.ts", `import "#testing/commands/raft.ts";`],
    ["layers", "src/scenarios/market/auction.ts", `import "./commands/index.ts";\nexport const a = 1;`],
    ["layers", "src/scenarios/distributed-training/commands/index.ts", `import "#catalog/all.ts";`],
    ["layers", "src/api/node/more.ts", `import "#catalog/all.ts";`],
    ["re-export", "src/beam/kernel/index.ts", `export { assert } from "../base/index.ts";`],
    ["npm", "src/beam/kernel/clock.ts", `import { a } from "lodash";\nexport const clock = a;`],
    ["npm", "src/beam/kernel/clock.ts", `import { a } from "node:fs";\nexport const clock = a;`],
    ["npm", "src/beam/kernel/clock.ts", `export { clock } from "@stdlib/math";`],
    ["testkit", "src/beam/kernel/clock.ts", `import "#testing/testkit/setup.ts";\nexport const clock = 1;`],
    ["export-all", "src/beam/kernel/index.ts", `export * from "./clock.ts";`],
  ];
  it.each(importing)("finds a violation of %s in %s", (rule, path, code) => {
    const extra = path.includes("cellar")
      ? { "src/beam/kernel/clock.test.ts": `import "#cellar/wine.ts";` }
      : {};
    expect(violationsWith({ ...extra, [path]: `// Seeded.\n${code}` })).toEqual([`${rule} ${path}`]);
  });

  it("allows a package in the folder that declares it, and in no other", () => {
    const code = `// Bids.\nimport "lodash";`;
    const sources = new Map(["market", "serving"].map((id) => [`src/scenarios/${id}/bids.ts`, code]));
    const found = checkTree({ ...architecture, packages: { "src/scenarios/market/": ["lodash"] } }, sources);
    expect(found.map(({ rule, path }) => `${rule} ${path}`)).toEqual(["npm src/scenarios/serving/bids.ts"]);
  });

  const CLOCK = "src/beam/kernel/clock.ts";
  const TEST = "src/beam/kernel/clock.test.ts";
  const INDEX = "src/beam/kernel/index.ts";
  const MAIN = "src/cli/main.ts";
  const passedOn = { [CLOCK]: "export const a = 1;", [INDEX]: `export { a } from "./clock.ts";` };
  const testing = { [TEST]: `import { a } from "./clock.ts";` };
  it.each([
    ["a name that nobody imports", { [CLOCK]: "export const a = 1; a;" }, [CLOCK]],
    ["a type that nothing names", { [CLOCK]: "export type A = 1;" }, [CLOCK]],
    ["a re-export that nobody imports", passedOn, [CLOCK, INDEX]],
    ["a declaration that only tests use", { [CLOCK]: "export const a = 1; other.a;", ...testing }, [CLOCK]],
    ["a function that only calls itself", { [CLOCK]: "export const a = () => a();", ...testing }, [CLOCK]],
    ["a name that only a key repeats", { [CLOCK]: "export const a = 1; f({ a: 2 });", ...testing }, [CLOCK]],
    ["a name that is kept in another folder", { [CLOCK]: "export const sys = 1;" }, [CLOCK]],
    ["no event catalogue", { [CLOCK]: "export const CLOCK_EVENTS = {};" }, []],
    [
      "no name of a module whose type is imported",
      { ...passedOn, [MAIN]: `import type * as All from "#beam/kernel/index.ts";` },
      [],
    ],
    ["no kept name", { "src/beam/otp/gen-server/sys.ts": "export const sys = 1;" }, []],
    [
      "no name of a namespace import",
      { ...passedOn, [MAIN]: `import * as all from "#beam/kernel/index.ts"; all.a;` },
      [],
    ],
    [
      "a name that a lazy import leaves aside",
      { ...passedOn, [MAIN]: `import("#beam/kernel/index.ts").b;` },
      [CLOCK, INDEX],
    ],
    ["no name that is imported", { ...passedOn, [MAIN]: `import { a } from "#beam/kernel/index.ts";` }, []],
    ["no name of a lazy import", { ...passedOn, [MAIN]: `import("#beam/kernel/index.ts").a;` }, []],
    ["no name that a loader hands on", { ...passedOn, [MAIN]: `() => import("#beam/kernel/index.ts");` }, []],
    ["no public name", { ...passedOn, "src/index.ts": `export { a } from "./beam/kernel/index.ts";` }, []],
    ["no inner function with a test", { [CLOCK]: "export const a = 1; f({ a });", ...testing }, []],
    ["no type of a signature", { [CLOCK]: "export type A = 1; let a: A;" }, []],
  ])("finds among the exports %s", (_what, files, paths) => {
    const found = checkTree(architecture, new Map(Object.entries(files)), new Map());
    expect(found.filter(({ rule }) => rule === "unused-export").map(({ path }) => path)).toEqual(paths);
  });

  it.each([
    ["src/ml/learning/more.ts", "#beam/world/scenario.ts", 1],
    ["src/beam/world/more.ts", "./scenario.ts", 1],
    ["src/analysis/scenario-contract.ts", "#beam/world/scenario.ts", 0],
    ["src/ml/learning/more.ts", "#beam/kernel/events.ts", 0],
  ])("lets only the contract extend Scenario: %s declares %s", (path, module, count) => {
    const code = `// More.\ndeclare module "${module}" { interface Scenario { more?: 1 } }`;
    expect(violationsWith({ [path]: code })).toEqual(Array(count).fill(`contract ${path}`));
  });

  it("finds files that import each other", () => {
    const back = `// Assert.\nimport { assert as a } from "./index.ts";\nexport const assert = () => a;`;
    expect(violationsWith({ "src/beam/base/assert.ts": back })).toEqual(["cycles src/beam/base/assert.ts"]);
  });

  it("finds modules that know each other, also where no two files do", () => {
    const changes = {
      "src/scenarios/market/auction.ts": `// Auction.\nimport { c } from "../serving/index.ts";\nexport const a = c;`,
      "src/scenarios/serving/index.ts": `// Index.\nexport { b } from "./b.ts";\nexport { c } from "./c.ts";`,
      "src/scenarios/serving/b.ts": "// B.\nexport const b = 1;",
      "src/scenarios/serving/c.ts": `// C.\nexport const c = 1;`,
    };
    expect(violationsWith(changes)).toEqual([]);
    const tied = `// Server.\nimport { d } from "../market/index.ts";\nexport const b = d;`;
    const found = violationsWith({ ...changes, "src/scenarios/serving/b.ts": tied });
    expect(found).toContain("module-cycles src/scenarios/market/");
  });

  it("lets two files name each other's types", () => {
    const back = `// Assert.\nimport type { assert as a } from "./index.ts";\nexport const assert: a = 1;`;
    expect(violationsWith({ "src/beam/base/assert.ts": back })).toEqual([]);
  });

  it("finds a file that only its own test uses, once the tree is whole", () => {
    const orphan = {
      "src/beam/kernel/orphan.ts": "// Orphan.\nexport const orphan = 1;",
      "src/beam/kernel/orphan.test.ts": `import "./orphan.ts";`,
    };
    expect(violationsWith(orphan)).toEqual([]);
    const whole = Object.fromEntries(
      architecture.entryPoints.map((path) => [path, cleanTree[path] ?? "// Entry.\nexport {};"]),
    );
    expect(violationsWith({ ...whole, ...orphan })).toEqual(["unused src/beam/kernel/orphan.ts"]);
  });

  it.each([
    "Math.random();",
    "Math.exp(1);",
    "Math.pow(2, 3);",
    "Math[name](1);",
    "const { sin } = Math;",
    "2 ** 0.5;",
    "x ** 2;",
    "x **= 3;",
    "Date.now();",
    "new Date();",
    "performance.now();",
    "console.log(1);",
    "const f = async () => 1;",
    "async function g() {}",
    "const o = { async h() {} };",
    "let p: Promise<number>;",
    `import("../base/index.ts");`,
    "for (const key in {}) key;",
    "new WeakRef({});",
    `"a".localeCompare("b");`,
    "new Intl.NumberFormat();",
    "const all = { Date };",
    "setTimeout(() => 1, 1);",
    "globalThis.x;",
  ])("finds %s in a pure layer", (code) => {
    expect(violationsWith(inKernel(code))).toEqual(["purity src/beam/kernel/clock.ts"]);
  });

  it.each([
    "Math.sqrt(2) + Math.PI + Math.imul(2, 3);",
    "2 ** 32 + 2 ** -20;",
    "10n ** 3n;",
    `"Math.random() and new Date()"; // Math.random()`,
    "/Date.now()/.test('');",
    "const record = { Date: 1, console: 2 }; record.Date; record.console;",
    "const run = (process: number, window: number) => process + window;",
    "const { document, fetch: performance } = event; document + performance;",
    "class Promise {} ; new Promise();",
    "type Console = { console: string; Date: number };",
  ])("allows %s in a pure layer", (code) => {
    expect(violationsWith(inKernel(code))).toEqual([]);
  });

  it.each([
    `ctx.emit("a.b", {});`,
    `context().emit(isUp ? "a.up" : "a.down", {});`,
    `parameters["nodes"];`,
    `run.parameters?.["nodes"];`,
    "(event: DomainEvent) => event.data as Fields;",
    "domain.since(0).map(({ data }) => data as Fields);",
  ])("finds that %s avoids the types of a catalogue", (code) => {
    expect(violationsWith(inKernel(code))).toEqual(["untyped src/beam/kernel/clock.ts"]);
  });

  it.each([
    "ctx.emit(name, data);",
    "parameters[name];",
    `hyperparameters["depth"];`,
    "data as Snapshot;",
    "(event: AnyEvent): DomainEvent => event.data as Fields;",
  ])("allows %s, which names nothing in a catalogue", (code) => {
    expect(violationsWith(inKernel(code))).toEqual([]);
  });

  it.each([
    [`import { lazy } from "react";`, 1],
    [`import { lazy as later } from "react";`, 1],
    ["React.lazy(load);", 1],
    [`import("react");`, 1],
    [`loadCode(load); const press = () => import("react");`, 1],
    [`loadCode(() => import("react"));`, 0],
    [`lazyComponent(async () => (await import("react")).Fragment);`, 0],
    [`const load: Loader<unknown> = () => import("react");`, 0],
  ])("finds where the page avoids the loader: %s", (code, count) => {
    const path = "src/dashboard/index.ts";
    expect(violationsWith({ [path]: `// Slot.\n${code}` })).toEqual(Array(count).fill(`loader ${path}`));
  });

  it.each([
    ["const SECOND_US = 1_000_000;", 1],
    ["const TIMEOUT_US = 1_000_000;", 0],
    [`\`on n\${node + 1}\`;`, 1],
    [`\`line\\n\${row + 1}\`;`, 0],
    [`count === 1 ? "" : "s";`, 1],
    [`rows === 1 ? "1 row" : \`\${rows} rows\`;`, 1],
    [`new Intl.ListFormat("en-GB");`, 1],
    [`"<table>";`, 1],
    [`import { Worker } from "node:worker_threads";`, 1],
    [`import { workerData } from "node:worker_threads";`, 0],
  ])("finds where a shared helper is written again: %s", (code, count) => {
    const path = "src/cli/more.ts";
    expect(violationsWith({ [path]: `// More.\n${code}` })).toEqual(Array(count).fill(`repeat ${path}`));
  });

  it("bans nothing of this in the page, nor in tests", () => {
    const code = `// Free.\nexport const now = async () => Date.now() + Math.exp(Math.random());`;
    const index = `// Index.\nexport { now } from "./now.ts";`;
    expect(violationsWith({ "src/dashboard/now.ts": code, "src/dashboard/index.ts": index })).toEqual([]);
    expect(violationsWith({ "src/beam/kernel/now.test.ts": code })).toEqual([]);
  });

  const lines = (count: number) => Array.from({ length: count }, (_, line) => `x(${line});`).join("\n");
  it.each([
    ["length", inKernel(`const long = () => {\n${lines(70)}\n};`)],
    ["length", inKernel(`class C { method() {\n${lines(70)}\n} }`)],
    ["header", { "src/beam/kernel/clock.ts": "export const clock = 1;\n// Too late." }],
    ["leftover", inKernel("// FIXME: later")],
    ["leftover", inKernel("/* TODO later */")],
    ["syntax", inKernel("const = ;")],
  ])("finds a violation of %s in a file", (rule, changes) => {
    expect(violationsWith(changes)).toEqual([`${rule} src/beam/kernel/clock.ts`]);
  });

  it("allows a long file, and a function of 70 lines", () => {
    expect(violationsWith(inKernel(lines(1000)))).toEqual([]);
    expect(violationsWith(inKernel(`const long = () => {\n${lines(68)}\n};`))).toEqual([]);
  });

  it.each(["it.only", "test.only", "describe.skip.only"])("finds %s in a test", (call) => {
    const path = "src/beam/kernel/clock.test.ts";
    expect(violationsWith({ [path]: `${call}("x", () => undefined);` })).toEqual([`leftover ${path}`]);
  });

  it.each([
    "src/beam/kernel/eventQueue.ts",
    "src/beam/kernel/Clock.ts",
    "src/beam/kernel/time-utils.ts",
    "src/beam/kernel/common/x.ts",
  ])("refuses the name %s", (path) => {
    const used = {
      "src/beam/kernel/index.ts": `// Index.\nexport { clock } from "./clock.ts";\nexport { y } from ".//${path.slice("src/beam/kernel/".length)}";`,
    };
    expect(violationsWith({ ...used, [path]: "// Named.\nexport const y = 1;" })).toEqual([
      `file-name ${path}`,
    ]);
  });

  it("takes a worker that is started by its address as used", () => {
    const changes = {
      "src/worker/index.ts": `// Index.\nexport const w = new Worker(new URL("./lab.worker.ts", import.meta.url), { type: "module" });`,
      "src/worker/lab.worker.ts": "// Worker.\nexport {};",
    };
    expect(violationsWith(changes)).toEqual([]);
  });

  it("writes a violation as a place, a rule and what to do", () => {
    const [violation] = checkTree(
      architecture,
      new Map([["src/beam/base/index.ts", "// Index.\nexport const now = Date.now();\n"]]),
    );
    expect(violation && renderViolation(violation)).toBe(
      "src/beam/base/index.ts:2 [purity] Date: read the virtual clock",
    );
  });
});
