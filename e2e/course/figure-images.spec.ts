// The SVG and PNG files of figures, rendered by librsvg and resvg and compared with what the browser shows.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "playwright/test";
import { SCENARIO_OUTLINES } from "../../src/catalog/outlines.ts";
import { SANS } from "../../src/dashboard/parts/figure-export/plain-svg.ts";
import { firstPageOf } from "../../src/dashboard/state/navigation/index.ts";
import { choose, primaryButton } from "../../tools/generate/open-scenario.mjs";
import { svgRenderers } from "../../tools/programs/svg-renderers.mjs";
import { axeFindings } from "../helpers/axe.ts";
import { expectIdle } from "../helpers/idle.ts";
import { chooseFromMenu } from "../helpers/menus.ts";
import { inPage } from "../helpers/page.ts";
import { type Area, inkOf, mismatch, type Pixels, readPng, worstBlock } from "../helpers/pixels.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused } from "../helpers/virtual-time.ts";

/** The file's, around the picture. */
const MARGIN = 16;
/** Anti-aliasing alone causes about half of each. */
const MISMATCH_MAX = 0.06;
const BLOCK_ERROR_MAX = 80;

const PICTURES = "main figure.picture:has(.picture-container > svg)";

const TYPEFACE = /<style>@font-face\{font-family:Geist;[^<]*base64,[^<]+<\/style>/;
/** librsvg and resvg ignore an embedded font. */
const FALLBACK_FONT = SANS.replace("Geist, ", "");

let renderers: Awaited<ReturnType<typeof svgRenderers>>;

test.beforeAll(async () => {
  renderers = await svgRenderers();
});

function render(svg: string, name: keyof typeof renderers): Pixels {
  const [command, ...args] = renderers[name];
  return readPng(execFileSync(command, args, { input: svg, maxBuffer: 2 ** 26, stdio: "pipe" }));
}

/** Saves a figure through Share. A page with several asks which. */
async function save(page: Page, format: "SVG" | "PNG", label: string): Promise<Buffer> {
  const download = page.waitForEvent("download");
  await chooseFromMenu(page, "Share", new RegExp(`^${format}`));
  const dialog = page.getByRole("dialog", { name: `Save as ${format}` });
  await expect(dialog.or(page.getByText(/^Saved mabeam-/))).toBeVisible();
  if (await dialog.isVisible())
    await dialog.getByRole("button", { name: label, exact: true }).first().click();
  const file = readFileSync(await (await download).path());
  await inPage(page, "uiStore.setState({ notices: [] })");
  return file;
}

/** The live picture at its own size, where the file has it. */
async function screenshotOf(
  picture: Locator,
  font: string,
): Promise<{ readonly shown: Pixels; readonly area: Area }> {
  const container = picture.locator(".picture-container");
  const area = await container.evaluate(
    (element: HTMLElement, [margin, font]) => {
      const { width = 0, height = 0 } = element.querySelector("svg")?.viewBox.baseVal ?? {};
      element.popover = "manual";
      element.style.cssText = `position:fixed;inset:0;margin:0;padding:0;box-sizing:content-box;overflow:hidden;color:inherit;width:${width}px;height:${height}px;min-height:0;border:${margin}px solid var(--surface);background:var(--surface);font-family:${font}`;
      element.showPopover();
      return { x: margin, y: margin, width, height };
    },
    [MARGIN, font] as const,
  );
  const clip = { x: 0, y: 0, width: area.width + MARGIN, height: area.height + MARGIN };
  await picture.page().mouse.move(0, 0);
  // The file leaves out what tells the reader to click.
  const style = '[data-hint="true"] { visibility: hidden }';
  const shown = readPng(await picture.page().screenshot({ clip, style }));
  await container.evaluate((element: HTMLElement) => {
    element.popover = null;
    element.style.cssText = "";
  });
  return { shown, area };
}

async function expectFaithfulSvg(picture: Locator): Promise<{ svg: string; shown: Pixels; area: Area }> {
  const label = (await picture.getAttribute("aria-label")) ?? "";
  const svg = (await save(picture.page(), "SVG", label)).toString();
  expect(svg, label).toMatch(TYPEFACE);
  expect(svg.replace(TYPEFACE, "").replace(/>[^<]+</g, "><"), label).not.toMatch(
    /foreignObject|<style|<script|class=|style=|var\(|color(-mix)?\(|dominant-baseline|href="(?!#)|url\((?!#)/,
  );
  expect(svg, label).not.toMatch(/>[^<]*Click a[^<]*<\/text>/);
  const legend = await picture.locator(".picture-legend li", { hasNotText: /^(Click|Drag)/ }).count();
  const { shown, area } = await screenshotOf(picture, FALLBACK_FONT);
  for (const name of ["librsvg", "resvg"] as const) {
    const image = render(svg, name);
    expect.soft(mismatch(image, shown, area), `${label} in ${name}`).toBeLessThan(MISMATCH_MAX);
    expect
      .soft(worstBlock(image, shown, area), `a detail of ${label} in ${name}`)
      .toBeLessThan(BLOCK_ERROR_MAX);
    const y = area.height + MARGIN + MARGIN / 2;
    const below = inkOf(image, { ...area, y, height: image.height - y });
    expect.soft(below > 0, `the legend of ${label} in ${name}`).toBe(legend > 0);
  }
  return { svg, shown, area };
}

test.use({ viewport: { width: 1440, height: 900 } });

for (const theme of ["light", "dark"] as const)
  test(`the cluster's picture is the same in librsvg, in resvg and as PNG: ${theme}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: theme });
    await openPaused(page, "#/run/supervision-basics?v=8");
    await choose(page, "platform");
    await advance(page, 1);
    await page.getByRole("button", { name: "Crash the leader" }).click();
    // Election timers are running.
    await advance(page, 0.15);
    const picture = page.getByRole("figure", { name: "Nodes and agents" });
    const png = readPng(await save(page, "PNG", "Nodes and agents"));
    const { svg, shown, area } = await expectFaithfulSvg(picture);
    // This is close enough to notice a lost space in "n2 crashed".
    expect.soft(worstBlock(render(svg, "librsvg"), shown, area)).toBeLessThan(BLOCK_ERROR_MAX / 2);
    const scale = png.width / (area.width + 2 * MARGIN);
    expect(scale).toBeGreaterThanOrEqual(2);
    const inGeist = mismatch(png, (await screenshotOf(picture, SANS)).shown, area, scale);
    expect(inGeist).toBeLessThan(Math.min(MISMATCH_MAX, mismatch(png, shown, area, scale)));
    // An interest's mark has a letter, which is a text of its own.
    const legend = await picture
      .locator(".picture-legend li")
      .evaluateAll((entries) =>
        entries.flatMap(({ childNodes }) => [...childNodes].flatMap(({ textContent }) => textContent || [])),
      );
    expect(legend).toContain("election timer");
    for (const text of legend) expect(svg).toContain(`>${text}</text>`);

    // The comparison notices each way in which a renderer can lose the picture.
    const broken = {
      blank: svg.replace(/<clipPath id="picture-area">.*<\/svg>/s, "</svg>"),
      unstyled: svg.replace(/(?<!<rect width="\d+" height="\d+") (fill|stroke)="[^"]*"/g, ""),
      "timers without their dashes": svg.replace(/(<circle[^>]*) stroke-dasharray="[^"]*"/g, "$1"),
      "without text": svg.replace(/<text[ >].*?<\/text>/g, ""),
      "text off its centre": svg.replace(/(<text[^>]*)translate\(0 [\d.]+\)/g, "$1translate(0 0)"),
    };
    for (const [name, text] of Object.entries(broken))
      expect.soft(worstBlock(render(text, "librsvg"), shown, area), name).toBeGreaterThan(BLOCK_ERROR_MAX);
    if (theme === "light")
      for (const other of (await page.locator(PICTURES).all()).slice(1)) await expectFaithfulSvg(other);
  });

/** One scenario for each page that a scenario opens on. */
const OPENINGS = [...new Map(SCENARIO_OUTLINES.toReversed().map(({ id }) => [firstPageOf(id), id])).values()];

for (const [half, theme] of (["light", "dark"] as const).entries())
  test(`every scenario is idle while paused, and the pictures that they open on are the same in librsvg and resvg: ${theme} half`, async ({
    page,
  }) => {
    await page.emulateMedia({ colorScheme: theme });
    await openPaused(page, "#/run/supervision-basics?v=8");
    let compared = 0;
    for (const { id } of SCENARIO_OUTLINES.filter((_, index) => index % 2 === half)) {
      await choose(page, id);
      await advance(page, 1);
      await expectIdle(page, id);
      if (!OPENINGS.includes(id) || (await page.locator(PICTURES).count()) === 0) continue;
      // A button that leaves the run as it is may open a dialog instead.
      // The one that starts Python would replace a later scenario's run.
      const button = primaryButton(page).filter({ hasNotText: "Python" });
      if (await button.isVisible()) await button.click();
      await page.keyboard.press("Escape");
      await advance(page, 1);
      await test.step(id, () => expectFaithfulSvg(page.locator(PICTURES).first()));
      compared++;
    }
    expect(compared).toBeGreaterThan(5);
  });

test("charts can be saved too, and a page without a figure says so", async ({ page }) => {
  await openPaused(page, "#/run/supervision-basics?lens=telemetry&seed=7&t=3");
  const chart = page.locator("figure.chart:has(.recharts-wrapper)");
  await expect(chart.nth(1)).toBeVisible();
  const label = (await chart.first().getAttribute("aria-label")) ?? "";
  const svg = (await save(page, "SVG", label)).toString();
  expect(svg).toContain(`>${label}</text>`);
  for (const text of await chart.first().locator("svg text").allTextContents()) expect(svg).toContain(text);
  await chooseFromMenu(page, "Share", /^PNG/);
  const choice = page.getByRole("dialog", { name: "Save as PNG" });
  await expect(choice.getByRole("button", { name: label })).toBeFocused();
  expect(await axeFindings(page, "dialog")).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: "Share" })).toBeFocused();

  const [librsvg, resvg] = [render(svg, "librsvg"), render(svg, "resvg")];
  const whole = { x: 0, y: 0, width: resvg.width, height: resvg.height };
  expect(inkOf(resvg, whole)).toBeGreaterThan(1_000);
  expect(mismatch(librsvg, resvg, whole)).toBeLessThan(MISMATCH_MAX);

  await inPage(page, `uiStore.setState({ lens: "processes" })`);
  await expect(page.getByRole("grid")).toBeVisible();
  await chooseFromMenu(page, "Share", /^SVG/);
  await expect(page.getByRole("dialog").getByRole("alert")).toContainText("no picture or chart");
});
