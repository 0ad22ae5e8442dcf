// The page under an imitation of a browser's Translate, which replaces text nodes with <font> elements and changes no words.

import { expect, type Page } from "playwright/test";
import { test } from "../helpers/test.ts";
import { advance, openPaused, seek } from "../helpers/virtual-time.ts";

/** Like Chrome's translator, it runs in an isolated world, and can join adjacent text nodes. */
async function translate(page: Page, joinsText: boolean): Promise<void> {
  const swap = (joins: boolean): void => {
    for (const parent of document.querySelectorAll("body *")) {
      if (parent.closest("font, svg, script, style, textarea, select, code, pre")) continue;
      for (const text of [...parent.childNodes].filter((node) => node instanceof Text)) {
        if (!joins || text.previousSibling?.nodeName !== "FONT")
          parent.insertBefore(document.createElement("font"), text);
        text.previousSibling.append(text.data);
        parent.removeChild(text);
      }
    }
  };
  const session = await page.context().newCDPSession(page);
  const { frameTree } = await session.send("Page.getFrameTree");
  const world = await session.send("Page.createIsolatedWorld", { frameId: frameTree.frame.id });
  await session.send("Runtime.evaluate", {
    expression: `(${swap})(${joinsText})`,
    contextId: world.executionContextId,
  });
  await session.detach();
}

for (const [name, address, button, joinsText] of [
  ["the landing page", "", "10× traffic", false],
  ["a topic", "#/run/two-halves", /^Cut off/, true],
] as const)
  test(`${name} says the same with and without a translator`, async ({ page }) => {
    const main = page.getByRole("main");
    const play = async (afterStep: () => Promise<unknown>): Promise<void> => {
      await page.goto("about:blank");
      await openPaused(page, address);
      await seek(page, 2.5);
      await page.getByRole("button", { name: button }).first().click();
      for (let step = 0; step < 5; step++) {
        await afterStep();
        await advance(page, 1);
      }
    };
    await play(async () => undefined);
    const expected = await main.innerText();
    await play(() => translate(page, joinsText));
    await expect(main).toHaveText(expected, { useInnerText: true });
    // Text that has not changed stays translated.
    await expect(main.locator("font").first()).toBeAttached();
  });

test("a chapter's figure stays current under a translator", async ({ page }) => {
  const figure = page.getByRole("region", { name: "Figure 1.1" });
  const readAt = async (key: string, seconds: string): Promise<string> => {
    await figure.getByRole("slider").first().press(key);
    await expect(figure.getByRole("status", { name: "Virtual time" })).toHaveText(`t ${seconds} s`);
    return figure.locator(".topic-outcome").innerText();
  };
  await page.goto("./#/course/processes");
  await expect(page.locator("#still")).toHaveCount(0);
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole("button", { name: "Pause the server for 4 s" }).click();
  const [last, first] = [await readAt("End", "8.500"), await readAt("Home", "2.000")];
  expect(last).not.toBe(first);
  await translate(page, true);
  expect(await readAt("End", "8.500")).toBe(last);
  await translate(page, false);
  expect(await readAt("Home", "2.000")).toBe(first);
  await expect(page.locator(".chapter h1 font")).toBeAttached();
});
