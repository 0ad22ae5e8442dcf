// Where scenarios and pages are. A folder in `src/scenarios/` holds a platform feature or standalone scenarios. Both
// kinds have the same shape.
import { existsSync, readdirSync } from "node:fs";
import { join, posix } from "node:path";
import { root } from "../project.mjs";

/**
 * Each scenario folder below `src/`, by id and sorted by it.
 *
 * @returns {ReadonlyMap<string, string>}
 */
export function scenarioFolders() {
  return new Map(foldersIn("scenarios").map((folder) => [posix.basename(folder), folder]));
}

/**
 * The folder of each standard page below `src/`, by its name in the catalog's lists, such as `pages/overview`. A page that
 * is built on a scenario's code lies in its folder's `page/`, because the dashboard may not import a scenario.
 *
 * @returns {ReadonlyMap<string, string>}
 */
export function pageFolders() {
  const ofScenarios = foldersIn("scenarios")
    .map((folder) => `${folder}/page`)
    .filter((folder) => existsSync(join(root, "src", folder)));
  /** @type {[string, string][]} */
  const named = [...foldersIn("dashboard/pages"), ...ofScenarios].map((folder) => [
    `pages/${posix.basename(folder.replace(/\/page$/, ""))}`,
    folder,
  ]);
  return new Map(named.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/**
 * The id of the scenario folder that a file belongs to, if any.
 *
 * @param {string} path from the top folder, with forward slashes
 * @returns {string | undefined}
 */
export function scenarioFolderOf(path) {
  return /^src\/scenarios\/([^/]+)\//.exec(path)?.[1];
}

/**
 * @param {string} parent below `src/`
 * @returns {string[]} sorted
 */
export function foldersIn(parent) {
  return readdirSync(join(root, "src", parent), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => `${parent}/${name}`)
    .sort();
}
