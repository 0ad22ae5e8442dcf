/** Every seeded bug with the seed that finds it, as Markdown: for `campaign --page` and for the manual's reference. */

import { SEEDED_BUGS } from "#catalog/seeded-bugs.ts";

const HEADING = "## Seeds that find them";

const HEAD = `${HEADING}

To see one bug: \`mabeam campaign --plant NAME --first SEED --seeds 1\`. The seeds apply to a campaign's
default phases, and change when the simulation does.

| bug | what it does | invariant | checker | scenario | seed |
|---|---|---|---|---|---|
`;

/** What `oldText` has above the section's heading is kept. Without that heading, the section is the whole page. */
export function pageText(oldText: string, seedOf: (id: string) => number | null): string {
  const rows = SEEDED_BUGS.map(({ id, description, invariant, checker, scenario }) => {
    const seed = seedOf(id) ?? "not found";
    return `| \`${id}\` | ${description} | ${invariant} | \`${checker}\` | ${scenario} | ${seed} |\n`;
  });
  return oldText.slice(0, Math.max(0, oldText.indexOf(HEADING))) + HEAD + rows.join("");
}
