/** Runs axe on the current page and reports the rule and element of each violation. */

import axe from "axe-core";
import type { Page } from "playwright/test";

/** `within` is a selector that limits the check to part of the page. Without it, the page-level rules apply too. */
export async function axeFindings(page: Page, within?: string): Promise<readonly string[]> {
  await page.evaluate(axe.source);
  return page.evaluate(async (part) => {
    const tool = window as unknown as {
      axe: {
        run(context: string | Document): Promise<{ violations: { id: string; nodes: { html: string }[] }[] }>;
      };
    };
    const { violations } = await tool.axe.run(part ?? document);
    return violations.map(
      ({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(" | ")}`,
    );
  }, within);
}
