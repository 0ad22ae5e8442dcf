// A retired page's id opens the page that replaced it, wherever it is stored.
import { describe, expect, test } from "vitest";
import { RETIRED_PAGES } from "#analysis/retired-pages.ts";
import { readChapter } from "#course/chapters/model/read-chapter.ts";
import { resolveLink } from "../session-address.ts";
import { PAGE_IDS } from "./index.ts";

describe.each([...RETIRED_PAGES])("%s", (retired, replacement) => {
  test("is gone, and replaced by a page that exists", () => {
    expect(PAGE_IDS).not.toContain(retired);
    expect(PAGE_IDS).toContain(replacement);
  });

  test.each(["", "&embed"])("opens its replacement from a link%s", (more) => {
    const { address, problems } = resolveLink(`#/run/platform?lens=${retired}${more}`, ["platform"]);
    expect([address.lens, problems]).toEqual([replacement, []]);
  });

  test("names its replacement in a chapter's figure", () => {
    const figure = `\`\`\`figure a\ntitle: A figure\nscenario: platform\nuntil: 2 s\npage: ${retired}\n\`\`\``;
    const chapter = readChapter(
      "1-a.md",
      `---\ntitle: A\nsummary: A test.\nminutes: 1\n---\n\n## One\n\n${figure}`,
    );
    expect(chapter).toMatchObject({ value: { sections: [{ blocks: [{ page: replacement }] }] } });
  });
});
