/** Generates docs/planted-defects.md: every seeded bug with the seed that finds it. */

import { SEEDED_BUGS } from "../../catalog/seeded-bugs.ts";

const HEAD = `# Seeded bugs and the seeds that find them

Written by \`mabeam campaign --plant all --page docs/planted-defects.md\`; [defects.md](defects.md) explains them.
To see one: \`mabeam campaign --plant DEFECT --first SEED --seeds 1\`. The seeds apply to a campaign's
default phases, and change when the simulation does.

| bug | what it does | invariant | checker | scenario | seed |
|---|---|---|---|---|---|
`;

export function pageText(seedOf: (defect: string) => number | null): string {
  const rows = SEEDED_BUGS.map(({ id, description, invariant, checker, scenario }) => {
    const seed = seedOf(id) ?? "not found";
    return `| \`${id}\` | ${description} | ${invariant} | \`${checker}\` | ${scenario} | ${seed} |\n`;
  });
  return HEAD + rows.join("");
}
