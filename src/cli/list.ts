/** `list`: the scenario gallery as text, JSON or Markdown. */

import type { ScenarioEntry } from "#analysis/catalog.ts";
import { type CommandBody, fail, parseOptions } from "#api/node/subcommand.ts";
import { findScenarios, GALLERY, RECOMMENDED, scenariosOf, sectionOf } from "#catalog/gallery.ts";
import { featuresText, listFeatures, listParameters } from "./list-features.ts";

const USAGE = `usage: mabeam list [TEXT] [options]
       mabeam list [SCENARIO] --with A,B [--json]

Prints the scenarios by chapter of the course, and the platform's features. TEXT searches the scenarios' titles, keywords and descriptions,
as the gallery's filter does.

  --features    print only the features that --with can add to the platform
  --with A,B    print the parameters of SCENARIO (default platform) with these features; --with "" for none
  --json        print one JSON array: chapter is the id of a scenario's chapter, and variantOf the entry of which
                it is a variant
  --markdown    print a Markdown page

Exit code 1 when nothing matches, 2 for a wrong command.`;

export const listCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const isWord = (index: number): boolean => !args[index]?.startsWith("-") && args[index - 1] !== "--with";
    const words = args.filter((_, index) => isWord(index));
    const options = args.filter((_, index) => !isWord(index));
    const parsed = parseOptions(options, {
      values: [],
      lists: ["with"],
      flags: ["json", "markdown", "features"],
    });
    if (!parsed.ok) return fail(parsed.error);
    const { flags } = parsed.value;
    if (parsed.value.values.has("with")) return listParameters({ ...parsed.value, positional: words });
    if (flags.has("features")) return listFeatures({ ...parsed.value, positional: words });
    const found = findScenarios(words.join(" "));
    if (flags.has("json")) process.stdout.write(`${JSON.stringify(found.map(asJson))}\n`);
    else if (found.length === 0) process.stderr.write(`no scenario matches "${words.join(" ")}"\n`);
    else process.stdout.write(flags.has("markdown") ? asMarkdown(found) : asText(found, words.length === 0));
    return found.length === 0 ? 1 : 0;
  },
};

function asJson(entry: ScenarioEntry): object {
  const { id, title, subtitle, summary, keywords = [], variantOf = null } = entry;
  const chapter = sectionOf(entry).id;
  const isRecommended = RECOMMENDED.includes(entry);
  return { id, title, subtitle, summary, keywords, isRecommended, chapter, variantOf };
}

/** In the gallery's order, in which variants follow their entry. */
function bySection(
  wanted: readonly ScenarioEntry[],
): readonly (readonly [string, readonly ScenarioEntry[]])[] {
  return GALLERY.flatMap(({ title, entries }) => {
    const scenarios = entries.flatMap(scenariosOf).filter((scenario) => wanted.includes(scenario));
    return scenarios.length === 0 ? [] : [[title, scenarios] as const];
  });
}

function asText(scenarios: readonly ScenarioEntry[], hasPath: boolean): string {
  const width = Math.max(...scenarios.map(({ id }) => id.length)) + 2;
  const line = ({ id, title, summary, variantOf }: ScenarioEntry): string => {
    const remark = variantOf === undefined ? "" : ` (variant of ${variantOf})`;
    return `  ${id.padEnd(width)}${title}${remark}\n  ${" ".repeat(width)}${summary}\n`;
  };
  const sections = bySection(scenarios).map(([title, some]) => `${title}\n${some.map(line).join("")}`);
  const path = `Start here: ${RECOMMENDED.map(({ id }) => id).join(", ")}\n`;
  return [...(hasPath ? [path] : []), ...sections, ...(hasPath ? [featuresText()] : [])].join("\n");
}

export function asMarkdown(scenarios: readonly ScenarioEntry[]): string {
  const row = ({ id, title, summary, variantOf }: ScenarioEntry): string =>
    `| ${variantOf === undefined ? `**${title}**` : `Variant: ${title}`} | \`${id}\` | ${summary} |\n`;
  const head = `# Scenarios

The scenarios are grouped by the chapters of the course, and an entry's variants follow it.
Open one from the gallery, by its id on this page of the built manual, or with \`mabeam run ID --preset\`. The link \`#/run/ID\` opens it too.
Start with ${RECOMMENDED.map(({ id }) => `\`${id}\``).join(", ")}.
`;
  const sections = bySection(scenarios).map(
    ([title, some]) =>
      `## ${title}\n\n| scenario | id | what it shows |\n|---|---|---|\n${some.map(row).join("")}`,
  );
  return [head, ...sections].join("\n");
}
