/** Which files on this machine are private: those that are hidden, and those that Git ignores. Sites and journals both ask here. */

import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, realpathSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { userPath } from "#api/node/files.ts";
import { decodeBytes, isHiddenPath } from "#beam/base/index.ts";
import { createIgnoreTest, GITIGNORE } from "#elixir/project/git-ignore.ts";

export function isWithin(path: string, outer: string): boolean {
  const steps = relative(outer, path);
  return steps.split(sep)[0] !== ".." && !isAbsolute(steps);
}

function repositoryOf(folder: string): string | undefined {
  if (existsSync(join(folder, ".git"))) return folder;
  return folder === dirname(folder) ? undefined : repositoryOf(dirname(folder));
}

/** Only a regular file is read, because a student's hand-in may have a pipe or a link to a device under that name. */
const rulesAt = (path: string): string =>
  existsSync(path) && statSync(path).isFile() ? decodeBytes(readFileSync(path)) : "";

/** Empty if the setting, or Git itself, is missing. */
function readGitSetting(repository: string, type: "path" | "bool", name: string): string {
  const query = ["config", `--type=${type}`, name];
  return spawnSync("git", query, { cwd: repository, encoding: "utf8" }).stdout?.trim() ?? "";
}

/** The user's own rules for every repository. */
function globalRules(repository: string): string {
  const named = readGitSetting(repository, "path", "core.excludesFile");
  const settings = process.env["XDG_CONFIG_HOME"] || join(homedir(), ".config");
  return rulesAt(resolve(repository, named || join(settings, "git/ignore")));
}

/**
 * Returns a test of paths in `folder`. A path counts from the repository around the folder, or else from where the command
 * was typed. A symbolic link is private if its target is.
 */
export function createPrivateFileTest(folder: string): (path: string) => boolean {
  const top = realpathSync(folder);
  const typedIn = realpathSync(userPath("."));
  const repository = repositoryOf(top);
  const root = repository ?? (isWithin(top, typedIn) ? typedIn : top);
  const excluded =
    repository === undefined ? "" : `${globalRules(root)}\n${rulesAt(join(root, ".git/info/exclude"))}`;
  const isIgnored = createIgnoreTest(
    (inner) => `${inner === "" ? excluded : ""}\n${rulesAt(join(root, inner, GITIGNORE))}`,
    repository !== undefined && readGitSetting(root, "bool", "core.ignoreCase") === "true",
  );
  return (path) => {
    const place = join(top, path);
    return [place, ...(existsSync(place) ? [realpathSync(place)] : [])].some((one) => {
      const steps = relative(root, one).split(sep).join("/");
      return isWithin(one, root) && (isHiddenPath(steps) || isIgnored(steps));
    });
  };
}

/** For a path that the user has typed. A pipe is not private. */
export function isPrivateFile(given: string): boolean {
  const path = userPath(given);
  const isFile = statSync(path, { throwIfNoEntry: false })?.isFile() === true;
  return isFile && createPrivateFileTest(dirname(path))(basename(path));
}
