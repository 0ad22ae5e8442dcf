// `npm run generate -- chapter ID [--facts]`: checks one chapter of the course, or `--all`, draws the still figures, and brings the catalog's list up to date.
import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { installed, root, run } from "../project.mjs";
import { readChapters, renderChapters } from "./chapters.mjs";

/**
 * @param {readonly string[]} args
 * @returns {Promise<number>} the exit code
 */
async function main(args) {
  const { chapters, mistakes } = readChapters();
  if (mistakes.length > 0) {
    process.stderr.write(`${mistakes.join("\n")}\n`);
    return 1;
  }
  const [name = "", ...others] = args.filter((arg) => arg !== "--facts");
  const chapter = chapters.find(({ id, number, file }) =>
    [id, String(number), basename(file)].includes(basename(name)),
  );
  if ((chapter === undefined && name !== "--all") || others.length > 0) {
    const ids = chapters.map(({ id }) => id).join(", ");
    process.stderr.write(`usage: npm run generate -- chapter ID|--all [--facts]\nID is one of: ${ids}\n`);
    return 2;
  }
  writeFileSync(join(root, "src/catalog/generated/chapters.ts"), renderChapters());
  const env = {
    CHAPTER: chapter?.id ?? "",
    CHAPTER_STILLS: "1",
    CHAPTER_FACTS: args.includes("--facts") ? "1" : "",
  };
  return run(installed("vitest", ["run", "--no-file-parallelism", "src/course/chapters/course."]), { env });
}

process.exitCode = await main(process.argv.slice(2));
