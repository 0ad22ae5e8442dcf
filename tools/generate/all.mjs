// `npm run generate [-- --no-browser]`: runs every generator of committed files, each after those whose output it reads.
import { ensureInstalled } from "../install.mjs";
import { run } from "../project.mjs";

const HEADLESS = [
  "npm run catalog",
  "npm run golden",
  "npm run roadmap",
  "npm run day",
  "npm run chapter -- --all",
  "npm run reference",
  "npx vitest run src/architecture.test.ts --update",
];
const IN_BROWSER = ["npm run thumbnails", "npm run pictures", "npm run animation"];

const options = process.argv.slice(2);
if (options.some((option) => option !== "--no-browser")) {
  process.stderr.write("usage: npm run generate [-- --no-browser]\n");
  process.exit(2);
}

await ensureInstalled();
for (const command of options.length > 0 ? HEADLESS : [...HEADLESS, ...IN_BROWSER]) {
  const code = await run([command, []], { shell: true });
  if (code === 0) continue;
  process.stderr.write(`"${command}" failed, so the generators after it have not run.\n`);
  process.exit(code);
}
