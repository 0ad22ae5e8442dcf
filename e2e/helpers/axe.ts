/** Runs axe on the current page and reports the rule and element of each violation. */

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type axe from "axe-core";
import { expect, type Page } from "playwright/test";

const SOURCE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** A theme changes only colours, and no other rule reads them. */
const COLOUR_RULES = ["color-contrast", "link-in-text-block"];

async function scan(page: Page, within: string | undefined, options: axe.RunOptions): Promise<string[]> {
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(SOURCE);
  return page.evaluate(
    async ([part, chosen]) => {
      const tool = (window as unknown as { axe: typeof axe }).axe;
      // Describing the elements that pass would take much of the time.
      const brief: axe.RunOptions = { resultTypes: ["violations"], selectors: false };
      const { violations } = await tool.run(part ?? document, { ...brief, ...chosen });
      return violations.map(
        ({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(" | ")}`,
      );
    },
    [within, options] as const,
  );
}

/** `within` is a selector that limits the check to part of the page. Without it, the page-level rules apply too. */
export function axeFindings(page: Page, within?: string): Promise<readonly string[]> {
  return scan(page, within, {});
}

/** Checks all rules in the current theme, then switches to the other theme and checks its colours. */
export async function axeFindingsInBothThemes(page: Page): Promise<readonly string[]> {
  const html = page.locator("html");
  const theme = await html.getAttribute("data-theme");
  const found = (await axeFindings(page)).map((finding) => `${theme}: ${finding}`);
  const other = theme === "dark" ? "light" : "dark";
  await page.emulateMedia({ colorScheme: other });
  await expect(html).toHaveAttribute("data-theme", other);
  const colours = await scan(page, undefined, { runOnly: COLOUR_RULES });
  return [...found, ...colours.map((finding) => `${other}: ${finding}`)];
}
