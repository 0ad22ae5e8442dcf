// Where features and standalone scenarios are: `src/scenarios/<id>/` and `src/scenarios/<group>/<id>/`. Both have the
// same shape, and the tools call either a topic.
import { readdirSync } from "node:fs";
import { join, posix } from "node:path";
import { root } from "../project.mjs";

/**
 * The folder of each topic below `src/`, by id and sorted by it. Throws when two have the same id.
 *
 * @returns {ReadonlyMap<string, string>}
 */
export function topicFolders() {
  /** @type {Map<string, string>} */
  const folders = new Map();
  for (const folder of ["features", ...foldersIn("scenarios")].flatMap(foldersIn)) {
    const id = posix.basename(folder);
    if (folders.has(id)) throw new Error(`src/${folder} and src/${folders.get(id)} have the same id`);
    folders.set(id, folder);
  }
  return new Map([...folders].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/**
 * The folders of the dashboard's pages below `src/`, such as `dashboard/pages/overview`. The catalog's lists name them by this path.
 *
 * @returns {string[]}
 */
export function listPageFolders() {
  return foldersIn("pages").sort();
}

/**
 * The id of the topic that a file belongs to, if any.
 *
 * @param {string} path from the top folder, with forward slashes
 * @returns {string | undefined}
 */
export function topicOf(path) {
  return /^src\/(?:features|scenarios\/[^/]+)\/([^/]+)\//.exec(path)?.[1];
}

/**
 * @param {string} parent below `src/`
 * @returns {string[]}
 */
export function foldersIn(parent) {
  return readdirSync(join(root, "src", parent), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => `${parent}/${name}`);
}
