// Where scenarios and pages are. A folder in `src/scenarios/` holds a platform feature or standalone scenarios. Both have
// the same shape, and the tools call either a topic.
import { existsSync, readdirSync } from "node:fs";
import { join, posix } from "node:path";
import { root } from "../project.mjs";

/**
 * The folder of each topic below `src/`, by id and sorted by it.
 *
 * @returns {ReadonlyMap<string, string>}
 */
export function topicFolders() {
  return new Map(foldersIn("scenarios").map((folder) => [posix.basename(folder), folder]));
}

/**
 * The folder of each standard page below `src/`, by its name in the catalog's lists, such as `pages/overview`. A page that
 * is built on a topic's code lies in that topic's `page/`, because the dashboard may not import a scenario.
 *
 * @returns {ReadonlyMap<string, string>}
 */
export function pageFolders() {
  const ofTopics = foldersIn("scenarios")
    .map((folder) => `${folder}/page`)
    .filter((folder) => existsSync(join(root, "src", folder)));
  /** @type {[string, string][]} */
  const named = [...foldersIn("dashboard/pages"), ...ofTopics].map((folder) => [
    `pages/${posix.basename(folder.replace(/\/page$/, ""))}`,
    folder,
  ]);
  return new Map(named.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/**
 * The id of the topic that a file belongs to, if any.
 *
 * @param {string} path from the top folder, with forward slashes
 * @returns {string | undefined}
 */
export function topicOf(path) {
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
