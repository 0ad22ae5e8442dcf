// The lists that tools/generate/catalog.mjs generates. A folder is in a list when it has the file that the list names.

/**
 * @typedef {object} CatalogList
 * @property {string} output file in src/catalog/generated/
 * @property {string} name of the constant that the output exports
 * @property {string} file in a folder
 * @property {string} exported the name that this file exports
 * @property {string} type of that export, where `T` stands for `item`
 * @property {readonly [name: string, from: string]} item a type, and its file below src/
 * @property {"scenarios" | "pages" | "both"} [of] the folders that it lists; without it, those in src/scenarios/
 * @property {boolean} [isLazy] loaders by folder id, instead of an array of values
 * @property {boolean} [isKeyed] values by folder id, instead of an array
 */

/** @type {readonly CatalogList[]} */
export const catalogLists = [
  {
    output: "manifests.ts",
    name: "MANIFESTS",
    file: "manifest.ts",
    exported: "manifest",
    type: "T",
    item: ["FolderManifest", "analysis/catalog.ts"],
  },
  {
    output: "page-manifests.ts",
    name: "PAGE_MANIFESTS",
    file: "manifest.ts",
    exported: "TABS",
    type: "readonly T[]",
    item: ["PageEntry", "analysis/catalog.ts"],
    of: "pages",
  },
  {
    output: "scenarios.ts",
    name: "SCENARIO_LISTS",
    file: "scenarios/index.ts",
    exported: "SCENARIOS",
    type: "readonly T[]",
    item: ["Scenario", "beam/world/scenario.ts"],
  },
  {
    output: "scenario-loaders.ts",
    name: "SCENARIO_LOADERS",
    file: "scenarios/index.ts",
    exported: "SCENARIOS",
    type: "readonly T[]",
    item: ["Scenario", "beam/world/scenario.ts"],
    isLazy: true,
  },
  {
    output: "features.ts",
    name: "PLATFORM_FEATURES",
    file: "feature.ts",
    exported: "FEATURE",
    type: "T",
    item: ["PlatformFeature", "mabeam/platform/index.ts"],
  },
  {
    output: "feature-loaders.ts",
    name: "FEATURE_LOADERS",
    file: "feature.ts",
    exported: "FEATURE",
    type: "T",
    item: ["PlatformFeature", "mabeam/platform/index.ts"],
    isLazy: true,
  },
  {
    output: "seeded-bugs.ts",
    name: "SEEDED_BUG_LISTS",
    file: "seeded-bugs.ts",
    exported: "SEEDED_BUGS",
    type: "readonly T[]",
    item: ["SeededBug", "analysis/seeded-bug.ts"],
  },
  {
    output: "criterion-bugs.ts",
    name: "CRITERION_BUG_LISTS",
    file: "criteria/bugs.ts",
    exported: "CRITERION_BUGS",
    type: "T",
    item: ["MeasuredBugs", "analysis/seeded-bug.ts"],
  },
  {
    output: "actions.ts",
    name: "ACTION_LISTS",
    file: "actions.ts",
    exported: "ACTIONS",
    type: "readonly T[]",
    item: ["ActionSpec", "beam/world/faults/action-spec.ts"],
  },
  {
    output: "views.ts",
    name: "FOLDER_VIEWS",
    file: "view/index.ts",
    exported: "VIEWS",
    type: "T",
    item: ["FolderViews", "worker/live-view.ts"],
    of: "both",
    isKeyed: true,
  },
  {
    output: "pages.ts",
    name: "FOLDER_PAGES",
    file: "ui/index.ts",
    exported: "PAGES",
    type: "T",
    item: ["FolderPages", "dashboard/page.ts"],
    of: "both",
    isKeyed: true,
  },
  {
    output: "job-runners.ts",
    name: "JOB_RUNNER_LOADERS",
    file: "jobs.ts",
    exported: "JOB_RUNNER",
    type: "T",
    item: ["JobRunner", "analysis/experiments/job-runner.ts"],
    isLazy: true,
  },
  {
    output: "commands.ts",
    name: "COMMAND_LISTS",
    file: "commands/index.ts",
    exported: "COMMANDS",
    type: "readonly T[]",
    item: ["FolderCommand", "api/node/folder-command.ts"],
  },
  {
    output: "export-formats.ts",
    name: "FOLDER_FORMATS",
    file: "exports/formats.ts",
    exported: "FORMATS",
    type: "readonly T[]",
    item: ["FolderFormat", "analysis/exports/formats.ts"],
    isKeyed: true,
  },
  {
    output: "export-writers.ts",
    name: "WRITER_LOADERS",
    file: "exports/index.ts",
    exported: "WRITERS",
    type: "T",
    item: ["FormatWriters", "analysis/exports/export-format.ts"],
    isLazy: true,
  },
  {
    output: "glossaries.ts",
    name: "FOLDER_GLOSSARIES",
    file: "text/glossary.ts",
    exported: "GLOSSARY",
    type: "T",
    item: ["FolderGlossary", "analysis/glossary/term.ts"],
  },
];
