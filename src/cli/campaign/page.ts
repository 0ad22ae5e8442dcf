/** Generates docs/planted-defects.md: every seeded bug with the seed that finds it. */

import { SEEDED_BUGS } from "../../catalog/seeded-bugs.ts";

const HEAD = `# Every planted defect, and the seed that finds it

Written by \`npm run campaign -- --plant all --page docs/planted-defects.md\`; [defects.md](defects.md) tells what it is about.
To see one: \`npm run -s cli -- campaign --plant DEFECT --first SEED --seeds 1\`. Seeds hold for the default phases of a
campaign, and change with whatever changes the runs.

| defect | what it does | invariant | checker | scenario | seed |
|---|---|---|---|---|---|
`;

export function pageText(seedOf: (defect: string) => number | null): string {
  const rows = SEEDED_BUGS.map(({ id, description, invariant, checker, scenario }) => {
    const seed = seedOf(id) ?? "not found";
    return `| \`${id}\` | ${description} | ${invariant} | \`${checker}\` | ${scenario} | ${seed} |\n`;
  });
  return HEAD + rows.join("");
}
