/** `mabeam lab list` and `mabeam lab show`. */

import { LABS } from "../../../catalog/labs.ts";
import { pluralize } from "../../../engine/base/index.ts";
import { fail, type ParsedOptions, wholeNumbers } from "../../../host/node/subcommand.ts";
import type { LabInfo, LabLanguage } from "../model/results.ts";
import { starterPaths } from "./open-lab.ts";

const LANGUAGES: readonly LabLanguage[] = ["typescript", "elixir"];
const BY_EXTENSION: Readonly<Record<string, LabLanguage>> = { ts: "typescript", ex: "elixir" };

function print(text: string): number {
  process.stdout.write(`${text.trimEnd()}\n`);
  return 0;
}

export function list({ flags }: ParsedOptions): number {
  const labs = LABS.map(({ id, title, summary, folder }) => ({
    id,
    title,
    summary,
    starters: starterPaths(folder),
  }));
  if (flags.has("json")) return print(JSON.stringify({ labs }));
  const width = Math.max(...labs.map(({ id }) => id.length)) + 2;
  const lines = labs.map(
    ({ id, title }, index) => `${String(index + 1).padStart(2)}  ${id.padEnd(width)}${title}`,
  );
  return print(`${lines.join("\n")}\n\n"mabeam lab show ID" prints a task.`);
}

export function show(lab: LabInfo, { values }: ParsedOptions): number {
  if (values.has("starter") && values.has("hint")) return fail("give either --starter or --hint");
  const starter = values.get("starter");
  if (starter !== undefined) {
    const offered = LANGUAGES.filter((language) => lab.starters[language] !== undefined);
    const wanted = BY_EXTENSION[starter] ?? starter;
    const text = Object.entries(lab.starters).find(([language]) => language === wanted)?.[1];
    if (text !== undefined) return print(text);
    return fail(`--starter: this lab has ${offered.join(" and ") || "no starter"}; got "${starter}"`);
  }
  if (!values.has("hint")) return print(taskOf(lab));
  if (lab.hints.length === 0) return fail("--hint: this lab has no hints");
  const numbers = wholeNumbers(values, { hint: { initial: 1, min: 1, max: lab.hints.length } });
  if (!numbers.ok) return fail(numbers.error);
  const { hint } = numbers.value;
  return print(`Hint ${hint} of ${lab.hints.length}: ${lab.hints[hint - 1]}`);
}

function taskOf({ title, task, stages, checks, hints, starters }: LabInfo): string {
  const next = LANGUAGES.filter((language) => starters[language] !== undefined).map(
    (language) => `- \`--starter ${language}\` prints a file to start from.`,
  );
  if (hints.length > 0) next.push(`- \`--hint 1\` prints the first hint of ${hints.length}.`);
  return [
    `# ${title}`,
    task.trim(),
    "## Stages",
    stages.map((stage) => `- ${stage.title}: ${pluralize(stage.points, "point")}`).join("\n"),
    "## Checks",
    checks.map((check) => `- ${check.id} (${check.kind}): ${check.title}`).join("\n"),
    ...(next.length === 0 ? [] : ["## Next", next.join("\n")]),
  ].join("\n\n");
}
