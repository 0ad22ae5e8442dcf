// Chooses the tests of the full suite that the gate runs too, because their folder has changed. The runners' `--changed`
// follows imports: through the catalog, one line in a scenario would choose half of the long tests, and the docs none.
import { spawnSync } from "node:child_process";
import { posix } from "node:path";
import { scenarioFolderOf } from "../generate/scenario-folders.mjs";
import { root } from "../project.mjs";

/**
 * The files that differ from the last commit shared with `since`, committed or not. The default is the branch's upstream,
 * or else the remote's default branch, or else HEAD. Throws if git does not know `since`.
 *
 * @type {(since: string | undefined, checkout?: string) => string[]}
 */
export function changedFiles(since, checkout = root) {
  /** @type {(...args: string[]) => string} */
  const git = (...args) => spawnSync("git", args, { cwd: checkout, encoding: "utf8" }).stdout ?? "";
  const base = (since === undefined ? ["@{upstream}", "origin/HEAD", "HEAD"] : [since])
    .map((revision) => git("merge-base", "--", "HEAD", revision).trim())
    .find((commit) => commit !== "");
  if (base === undefined && since !== undefined)
    throw new Error(`--since needs a commit or branch of this repository; got "${since}"`);
  // A downloaded archive has no history.
  if (base === undefined) return [];
  const tracked = git("diff", "--name-only", "--no-renames", "--relative", "-z", base);
  return `${tracked}${git("ls-files", "--others", "--exclude-standard", "-z")}`.split("\0").filter(Boolean);
}

/**
 * The `tests` that have changed themselves, or whose folder has another change than one of a test.
 *
 * @type {(changed: readonly string[], tests: readonly string[]) => string[]}
 */
export function affectedTests(changed, tests) {
  const folders = new Set(changed.filter((file) => !/\.(test|spec)\.\w+$/.test(file)).map(folderOf));
  /** The name of a scenario's spec begins with that of its folder. @type {(test: string) => boolean} */
  const isInChangedFolder = (test) =>
    test.startsWith("e2e/")
      ? [...folders].some((id) => test.startsWith(`e2e/scenarios/${id}`))
      : folders.has(folderOf(test));
  return tests.filter((test) => changed.includes(test) || isInChangedFolder(test));
}

/**
 * Subjects whose code and tests lie in several folders.
 *
 * @type {readonly (readonly [folder: string, files: RegExp])[]}
 */
const SUBJECTS = [
  ["tools/manual", /^docs\//],
  ["src/mabeam/platform", /^src\/mabeam\/(agents|tuning)\//],
  ["src/course/chapters", /^src\/(cli\/chapter|worker\/program)\//],
  ["src/course/labs", /^src\/(analysis|worker|api\/user-code|cli)\/labs\//],
];

/**
 * A subject's main folder, a scenario folder's name, or a folder at most three levels deep, or four in the dashboard.
 *
 * @type {(file: string) => string}
 */
function folderOf(file) {
  const depth = file.startsWith("src/dashboard/") ? 4 : 3;
  const folder = posix.dirname(file).split("/").slice(0, depth).join("/");
  return SUBJECTS.find(([, files]) => files.test(file))?.[0] ?? scenarioFolderOf(file) ?? folder;
}
