// How the built page is split into files.
//
// Every file costs a request, and many small files compress worse than one, so code that is wanted at the same moment
// is grouped, above all that of the landing page (e2e/app/start-up.spec.ts limits its downloads). Other scenarios are left
// to the bundler, which splits them at their dynamic imports.
//
// Invariant: the first group that matches takes a module, with all of its imports that no earlier group has taken.
// Patterns are matched against paths from the top folder.

import { scenarioFolderOf } from "../generate/scenario-folders.mjs";
import { projectPath } from "../project.mjs";

/** @typedef {{ name: string, test?: RegExp, tags?: "$initial"[] }} Group */

/** @param {readonly RegExp[]} patterns */
function anyOf(...patterns) {
  return new RegExp(patterns.map(({ source }) => source).join("|"));
}

/**
 * Groups as the bundler takes them, which gives their tests absolute paths.
 *
 * @param {readonly Group[]} groups
 */
export function chunkGroups(groups) {
  return groups.map(({ test, ...group }) =>
    test === undefined ? group : { ...group, test: (/** @type {string} */ id) => test.test(projectPath(id)) },
  );
}

/** @type {Group[]} */
export const workerChunks = [
  { name: "engine", tags: ["$initial"], test: /^src\/(?!worker\/sim\.worker)/ },
  // Code that nearly every scenario needs.
  {
    name: "runtime",
    test: anyOf(
      /^src\/beam\/(base\/|kernel\/|world\/(checkers\/|root\.))/,
      /^src\/beam\/otp\/((gen-server|registry|supervisor|task)\/|(core|platform)-modules\.)/,
      /^src\/analysis\/(catalog|run\/(invitations|proposers))\./,
      /^src\/mabeam\/platform\/features\/summary\./,
      /^src\/worker\/views\/scenario-series\./,
      /^src\/catalog\/load-features\.|^node_modules\/valibot\//,
    ),
  },
  // The shared services, and the small modules that the landing run shares with other scenarios.
  {
    name: "services",
    test: anyOf(
      /^src\/foundation\/(?!(election|security)\/)/,
      /^src\/(ml\/learning|mabeam\/(agents\/core|checkers|comms|coordination|pbft|protocols|variables))\//,
      /^src\/(analysis\/exports\/(scrape|prometheus-names)|ml\/simd\/index)\./,
    ),
  },
  // The running platform, on which every feature builds.
  { name: "platform", test: /^src\/mabeam\/(platform|agents|tuning\/processes)\// },
  // The default scenario, with its first view.
  {
    name: "run",
    test: anyOf(
      /^src\/scenarios\/platform\/scenarios\//,
      /^src\/dashboard\/pages\/(overview\/view\/overview-view|shared\/view\/run-extension)\./,
    ),
  },
  { name: "landing", test: /^src\/scenarios\/serving\/(feature|view\/overview-extension)\./ },
  { name: "inspector", test: /^src\/worker\/views\/(inspect|why-)/ },
  // Wanted by pool workers only.
  {
    name: "experiments",
    test: /^src\/analysis\/(campaign|experiments|compare)\//,
  },
  { name: "promql", test: /^src\/analysis\/promql\// },
];

/**
 * The files, without their hashes, that the worker needs for its first event. The page requests them all at once, because
 * the worker would discover them one round trip at a time.
 */
export const workerStartFiles = {
  /** Requested before the first picture, to keep the connection busy. */
  first: ["engine"],
  everyRun: ["runtime"],
  defaultScenario: ["services", "platform", "scenario.platform.run"],
  landing: ["scenario.serving.landing"],
  /** Of the default scenario. It comes after all code, which is compiled while it arrives. */
  data: ["digits"],
};

/** @type {Group[]} */
export const pageChunks = [
  { name: "page", tags: ["$initial"] },
  // The shared parts that the landing page is made of. Most other pages use them too.
  {
    name: "parts",
    test: anyOf(
      /^src\/dashboard\/parts\/(widgets\/(?!why-|qr-|data-grid)|charts\/(?!plots\/)|picture\/(cluster\/|search\/(scales|figure-grid)\.))/,
      /^src\/dashboard\/parts\/picture\/(picture|score|segments|use-cut-drag|use-early-press)\./,
      /^src\/dashboard\/parts\/(form|form-fields|page|stat-cards|story-cards|time-series)\./,
      /^src\/dashboard\/parts\/report\/(score-series|use-baselines)\./,
      /^src\/dashboard\/parts\/(slots\/prediction-slot|variables\/variable-values)\./,
      /^src\/(ml\/drawing|beam\/base\/(listed|node-name|percent|pluralize))\./,
    ),
  },
  { name: "overview-page", test: /^src\/dashboard\/pages\/overview\/ui\/overview-page\./ },
  { name: "overview-extension", test: /^src\/scenarios\/serving\/ui\/overview-extension\./ },
  // For the menus and the search.
  { name: "manifests", test: /^src\/catalog\/summaries\./ },
  // Small packages that several libraries use. Inside one library's chunk they would make the others load it.
  { name: "vendor-shared", test: /^node_modules\/(clsx|use-sync-external-store)\// },
  { name: "vendor-aria", test: /^node_modules\/react-aria-components\// },
  { name: "vendor-charts", test: /^node_modules\/recharts\// },
  // Added as soon as the shell is drawn.
  { name: "strip", test: /^src\/dashboard\/(shell\/strip-|parts\/(strip\/|trouble-))/ },
  { name: "why", test: /^src\/dashboard\/(parts\/widgets\/why-|shell\/(inspector-|why-))/ },
  { name: "frame", test: /^src\/dashboard\/shell\/frame-/ },
];

/**
 * The optional parts, each with the modules that mark its chunks. The service worker caches a part only after its first
 * use (src/worker/keep-offline.ts).
 *
 * @type {{ id: string, test?: RegExp }[]}
 */
export const optionalParts = [
  {
    id: "types",
    test: /^node_modules\/@typescript\/|virtual:api-types|\/type-service\./,
  },
  // The Roadmap page shows the texts of roadmap-code.ts, and must stay precached.
  { id: "playground", test: /^src\/dashboard\/tools\/playground\/(?!roadmap-code\.ts)/ },
  { id: "editor", test: /^src\/dashboard\/tools\/editor\/|^node_modules\/@codemirror\// },
  { id: "sandbox", test: /virtual:sandbox-(script|alerts)/ },
  // The worker that evaluates a supervision tree is built apart, with its own copy of Elixir.
  { id: "tree", test: /^src\/elixir\/tree\// },
  { id: "sandbox_elixir", test: /virtual:sandbox-elixir/ },
  // For ordinary workers. The few modules of src/elixir/ that the page and the views import must stay precached.
  {
    id: "elixir",
    test: /^src\/elixir\/(compiler|natives|library|platform)\/|^node_modules\/web-tree-sitter\//,
  },
  // The screens, and the texts of the built-in labs. The course shows the stored scores, also offline.
  {
    id: "labs",
    test: /^src\/course\/labs\/ui\/(?!history\/)|\/labs\/[^/]+\/(lab|starter)\.\w+\?raw/,
  },
  // The page, the table worker and the prediction worker each have a copy, and a visitor fetches those in use.
  { id: "workbook", test: /^node_modules\/read-excel-file\// },
  // It reads workbooks and zipped projects.
  { id: "zip", test: /^node_modules\/@zip\.js\// },
  // The encoders of a figure's video, of which a browser fetches one. The first also cleans the recordings of a site.
  { id: "video", test: /^node_modules\/mediabunny\// },
  { id: "gif", test: /^node_modules\/gifenc\// },
  // It cleans the PDFs of a site that the page publishes.
  { id: "pdf", test: /^node_modules\/@cantoo\/pdf-lib\// },
  // Its style sheet and fonts are named in maths-plugin.mjs.
  { id: "maths", test: /^node_modules\/katex\// },
  // The editor imports landing-console.ts with its store, and must open offline without the console.
  { id: "console", test: /^src\/dashboard\/tools\/console\/(?!(landing-console|console-store)\.ts)/ },
  // Not chunks, but a folder of files (tools/build/python-plugin.mjs).
  { id: "python" },
];

/**
 * The file name of a chunk. One of an optional part is named after it. So is one that holds code of exactly one scenario
 * folder, so that a list of requests shows which folders were loaded.
 *
 * @param {{ moduleIds: readonly string[] }} chunk
 * @returns {string}
 */
export function chunkFileName({ moduleIds }) {
  const paths = moduleIds.map((id) => projectPath(id));
  const part = optionalParts.find(({ test }) => paths.some((path) => test?.test(path)));
  if (part !== undefined) return `assets/optional.${part.id}.[name]-[hash].js`;
  const folders = new Set(paths.flatMap((path) => scenarioFolderOf(path) ?? []));
  return folders.size === 1
    ? `assets/scenario.${[...folders][0]}.[name]-[hash].js`
    : "assets/[name]-[hash].js";
}
