// The gallery has one thumbnail for each scenario, template and example project, and one for the Roadmap page. `npm run generate -- thumbnails ID` makes a missing one.
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SUMMARIES } from "../../src/catalog/summaries.ts";
import { SEARCHABLE_EXAMPLES } from "../../src/dashboard/shell/menus/example-projects.ts";
import { TEMPLATES } from "../../src/dashboard/tools/opening/templates.ts";

const folder = new URL("../../public/thumbnails/", import.meta.url);

test("every card has a small thumbnail that is not blank, and none is left over", () => {
  const files = readdirSync(folder);
  expect(files.toSorted()).toEqual(
    [
      ...[...SUMMARIES, ...TEMPLATES, ...SEARCHABLE_EXAMPLES].map(({ id }) => `${id}.webp`),
      "roadmap.webp",
    ].toSorted(),
  );
  for (const file of files) {
    const { length } = readFileSync(new URL(file, folder));
    expect(length, file).toBeGreaterThan(1_000);
    expect(length, file).toBeLessThan(25_000);
  }
});
