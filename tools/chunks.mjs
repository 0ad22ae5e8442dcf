// How the built page is split into files.
//
// Every file costs a request, and many small files compress worse than one, so code that is wanted at the same moment
// is grouped. Features are left to the bundler, which splits them at their dynamic imports.
//
// Invariant: the first group that matches takes a module, with all of its imports that no earlier group has taken.

/** @typedef {{ name: string, test?: RegExp, tags?: "$initial"[] }} Group */

/** @type {Group[]} */
export const workerChunks = [
  { name: "engine", tags: ["$initial"], test: /\/src\/(?!host\/sim\.worker)/ },
  // Code that nearly every scenario needs.
  {
    name: "runtime",
    test: /\/src\/(engine\/(base|kernel|otp|world\/checkers)\/|analysis\/(catalog|run\/invitations)\.|platform\/cluster\/features\/summary\.)/,
  },
  // What the default scenario needs for its first event.
  {
    name: "services",
    test: /\/src\/platform\/(foundation|mabeam\/(agents|checkers|comms|coordination|learning|pbft|protocols|variables))\//,
  },
  // The running platform. By its name it counts towards the budget of features/platform.
  { name: "feature.platform.cluster", test: /\/src\/platform\/cluster\// },
  // The default scenario scrapes its metrics, and must not load the rule evaluator for that.
  { name: "scrape", test: /\/src\/analysis\/exports\/scrape\./ },
  { name: "inspector", test: /\/src\/host\/views\/(inspect|why-)/ },
  // Wanted by pool workers only.
  { name: "experiments", test: /\/src\/analysis\/(campaign|experiments|lessons|compare)\// },
  { name: "promql", test: /\/src\/analysis\/promql\// },
];

/** @type {Group[]} */
export const pageChunks = [
  { name: "page", tags: ["$initial"] },
  { name: "glyph-shapes", test: /\/glyph-shapes\.ts$/ },
  { name: "widgets", test: /\/src\/web\/(widgets\/(?!why-)|charts\/use-)/ },
  { name: "charts", test: /\/src\/web\/charts\/(?!plots\/)/ },
  // Small packages that several libraries use. Inside one library's chunk they would make the others load it.
  { name: "vendor-shared", test: /\/node_modules\/(clsx|use-sync-external-store)\// },
  { name: "vendor-aria", test: /\/node_modules\/react-aria-components\// },
  { name: "vendor-charts", test: /\/node_modules\/recharts\// },
  // Added as soon as the shell is drawn.
  { name: "strip", test: /\/src\/web\/shell\/(strip-|offers|trouble-)/ },
  { name: "why", test: /\/src\/web\/(widgets\/why-|shell\/(inspector-|why-))/ },
  { name: "frame", test: /\/src\/web\/(shell\/frame-|teach\/talk-bar)/ },
];

/**
 * The large optional parts, each with the modules that mark its chunks and its budget in gzipped bytes. The service worker
 * caches a part only after its first use (src/host/keep-offline.ts).
 *
 * @type {{ id: string, test?: RegExp, bytesMax: number }[]}
 */
export const optionalParts = [
  { id: "types", test: /\/@typescript\/|virtual:api-types|\/type-service\./, bytesMax: 1_300_000 },
  { id: "editor", test: /\/src\/web\/editor\/|\/node_modules\/@codemirror\//, bytesMax: 220_000 },
  { id: "sandbox", test: /virtual:sandbox-script/, bytesMax: 900_000 },
  // The worker that evaluates a supervision tree is built apart, with its own copy of Elixir.
  { id: "tree", test: /\/src\/elixir\/tree\//, bytesMax: 800_000 },
  { id: "sandbox_elixir", test: /virtual:sandbox-elixir/, bytesMax: 800_000 },
  { id: "sandbox_alerts", test: /virtual:sandbox-alerts/, bytesMax: 100_000 },
  // For ordinary workers. The few modules of src/elixir/ that the page and the views import must stay precached.
  {
    id: "elixir",
    test: /\/src\/elixir\/(compiler|natives|library)\/|\/src\/elixir-platform\/|\/web-tree-sitter\//,
    bytesMax: 800_000,
  },
  // The screens, and the texts of the built-in labs.
  { id: "labs", test: /\/src\/web\/labs\/|\/labs\/[^/]+\/(lab|starter)\.\w+\?raw/, bytesMax: 100_000 },
  { id: "console", test: /\/src\/web\/console\//, bytesMax: 15_000 },
  // Not chunks, but a folder of files (tools/python-plugin.mjs).
  { id: "python", bytesMax: 6_600_000 },
];

/**
 * The file name of a chunk. One of an optional part is named after it. One that holds code of exactly one feature is named after it, which is how the bundle
 * budget weighs features.
 *
 * @param {{ moduleIds: readonly string[] }} chunk
 * @returns {string}
 */
export function chunkFileName({ moduleIds }) {
  const part = optionalParts.find(({ test }) => moduleIds.some((id) => test?.test(id)));
  if (part !== undefined) return `assets/optional.${part.id}.[name]-[hash].js`;
  const features = new Set(moduleIds.flatMap((id) => /\/src\/features\/([^/]+)\//.exec(id)?.[1] ?? []));
  return features.size === 1
    ? `assets/feature.${[...features][0]}.[name]-[hash].js`
    : "assets/[name]-[hash].js";
}
