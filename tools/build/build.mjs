// `npm run build`: builds the page into dist/ and checks the sizes of its optional parts. It also tells the other
// launchers whether dist/ is up to date.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensureInstalled } from "../install.mjs";
import { installed, isMain, root, run } from "../project.mjs";
import { describeDownload, isWithinBudget, optionalDownloads } from "./bundle-budget.mjs";
import { fingerprint } from "./fingerprint.mjs";

/** Absolute path of the built page. */
export const dist = join(root, "dist");

/** Written after a good build only; Vite empties dist/ first, so a broken build leaves none. */
const stampFile = join(dist, ".vite", "fingerprint");

/** Everything that a built page depends on. */
const sources = [
  ...["index.html", "src", "public", "vite.config.ts", "package.json", "package-lock.json"],
  ...["examples", "tools/build", "tools/first-screen", "tools/course-pages", "tools/project.mjs"],
  ...["tools/generate/chapters.mjs", "tools/generate/scenario-folders.mjs"],
  ...["tools/manual", "docs", "README.md", "CHANGELOG.md", "CONTRIBUTING.md"],
  ...["tools/README.md", "tools/test/README.md"],
];

/** Whether dist/ is there and was built from these very sources. */
export function isBuilt() {
  if (!existsSync(join(dist, "index.html")) || !existsSync(stampFile)) return false;
  return readFileSync(stampFile, "utf8") === fingerprint(root, sources);
}

/**
 * Builds the page.
 *
 * @param {readonly string[]} [args] more options for `vite build`, and `--with-notes` and `--include-private` for a course in public/
 * @param {import("../project.mjs").RunOptions} [options]
 * @returns {Promise<number>} the exit code
 */
export async function build(args = [], options = {}) {
  // Taken before the build: a file that is edited meanwhile makes the result stale, not fresh.
  const before = fingerprint(root, sources);
  const forCourse = args.filter((arg) => ["--with-notes", "--include-private"].includes(arg));
  const viteArgs = args.filter((arg) => !forCourse.includes(arg));
  const env = { ...options.env, MABEAM_COURSE_OPTIONS: forCourse.join(" ") };
  const code = await run(installed("vite", ["build", ...viteArgs]), { ...options, env });
  if (code === 0) writeFileSync(stampFile, before);
  return code;
}

/** Builds the page if it is stale, printing one line and any warnings. Stops the program when that fails. */
export async function ensureBuilt() {
  if (isBuilt()) return;
  process.stderr.write("Building the page…\n");
  const code = await build(["--logLevel", "warn"], { output: "stderr" });
  if (code === 0) return;
  process.stderr.write("The page could not be built; the reason is above.\n");
  process.exit(code);
}

/**
 * Prints the sizes of the large optional parts. The budgets of a first visit need a browser (e2e/app/start-up.spec.ts).
 *
 * @returns {number} the exit code: 1 when a part is over its budget
 */
export function checkBudget() {
  const downloads = optionalDownloads(dist);
  for (const download of downloads) process.stdout.write(`${describeDownload(download)}\n`);
  return downloads.every(isWithinBudget) ? 0 : 1;
}

if (isMain(import.meta.url)) {
  await ensureInstalled();
  process.exitCode = (await build(process.argv.slice(2))) || checkBudget();
}
