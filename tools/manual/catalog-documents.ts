// What the search covers besides the manual, and the links that open the gallery's runs.
// The plugin loads this file through Vite, because the catalog imports texts with `?raw`.
import { CHAPTERS } from "../../src/catalog/chapters.ts";
import { LABS } from "../../src/catalog/labs.ts";
import { SUMMARIES } from "../../src/catalog/summaries.ts";
import { sectionTextsOf } from "../../src/course/chapters/model/search-text.ts";
import type { SearchDocument } from "../../src/dashboard/shell/search/text-index.ts";
import { writeSetting } from "../../src/dashboard/state/settings-codec.ts";

/** By scenario, the link that opens it with its preset. */
export const RUN_LINKS: ReadonlyMap<string, string> = new Map(
  SUMMARIES.map(({ id, preset = {} }) => {
    const settings = Object.entries(preset).map(writeSetting).join(";");
    const query = `set=${settings}`;
    return [id, settings === "" ? `#/run/${id}` : `#/run/${id}?${query}`];
  }),
);

/** Things to do rank above a page of the manual that merely mentions their subject. */
const WEIGHT = 1.5;

async function chapterDocuments(chapter: (typeof CHAPTERS)[number]): Promise<readonly SearchDocument[]> {
  const { id, title, summary } = chapter;
  const shared = { kind: "Chapter", weight: WEIGHT } as const;
  return [
    { ...shared, id: `chapter ${id}`, title, text: summary, address: `#/course/${id}` },
    ...sectionTextsOf(chapter, await chapter.text()).map((section) => ({
      ...shared,
      ...section,
      id: `chapter ${id} ${section.id}`,
      parent: title,
      address: `#/course/${id}/${section.id}`,
    })),
  ];
}

async function catalogDocuments(): Promise<readonly SearchDocument[]> {
  const scenarios = SUMMARIES.map(
    ({ id, title, subtitle, keywords = [], summary }): SearchDocument => ({
      ...{ id: `open ${id}`, kind: "Scenario", title, text: summary, weight: WEIGHT },
      keywords: [id, subtitle, ...keywords].join(" "),
      address: RUN_LINKS.get(id) ?? "",
    }),
  );
  const labs = LABS.map(
    ({ id, title, summary }): SearchDocument => ({
      ...{ id: `lab ${id}`, kind: "Lab", title, text: summary, weight: WEIGHT },
      keywords: id,
      address: `#/labs/${id}`,
    }),
  );
  return [...scenarios, ...(await Promise.all(CHAPTERS.map(chapterDocuments))).flat(), ...labs];
}

/** The chapters are read while this module loads, because Vite imports nothing for it afterwards. */
export const CATALOG_DOCUMENTS: readonly SearchDocument[] = await catalogDocuments();
