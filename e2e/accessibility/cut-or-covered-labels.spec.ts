// No label is cut or covered on the main pages, in presentation mode, in the demo, or on the first page of a scenario.

import { expect, type Page } from "playwright/test";
import { GALLERY, scenariosOf } from "../../src/catalog/gallery.ts";
import { choose } from "../../tools/generate/open-scenario.mjs";
import { expectWholeLabels, listLabelFaults } from "../helpers/labels.ts";
import { goTo, openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused, seek } from "../helpers/virtual-time.ts";

const LAPTOP = { width: 1366, height: 650 };
const PROJECTOR = { width: 1920, height: 1080 };
const PHONE = { width: 390, height: 844 };
const SIZES = [PROJECTOR, PHONE, LAPTOP];

const MAIN_PAGES = [
  ...["Overview", "Tuning", "Telemetry", "Decisions", "Roadmap"],
  ...["Agents", "Supervisors", "Registry", "Consensus", "Events"],
];

test.use({ viewport: LAPTOP });

const box = (style: string, content = "A label of some length"): string =>
  `<div style="${style}">${content}</div>`;
const svg = (content: string): string => `<svg width="200" height="60">${content}</svg>`;
const LABEL = '<text x="10" y="30">A label</text>';
const LINE = '<path d="M0 25H200" stroke="red"/>';
const OVER = "position: absolute; top: 0; width: 60px; height: 40px; pointer-events: none";
const NARROW = "width: 60px; white-space: nowrap";

const FAULTY: Readonly<Record<string, readonly [html: string, fault: RegExp]>> = {
  "an ellipsis": [box(`${NARROW}; overflow: hidden; text-overflow: ellipsis`), /is cut by .*div$/],
  "a line clamp": [
    box(
      "width: 60px; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 1; overflow: hidden",
    ),
    /is cut by .*div$/,
  ],
  "a low ancestor": [box("height: 8px; overflow: hidden", box("")), /is cut by .*body > div$/],
  "the start of a scroller": [box("overflow: auto", box("margin-left: -20px")), /is cut by .*body > div$/],
  "the window": [box("position: fixed; right: -20px"), /is cut by the window/],
  "the edge of a picture": [svg('<text x="180" y="30">A label</text>'), /is cut by .*svg$/],
  "text on text": [box("") + box("margin-top: -14px", "Another"), /overlaps "Another"/],
  "text on text, below the fold": [
    box("margin-top: 2000px") + box("margin-top: -14px", "Another"),
    /overlaps/,
  ],
  "an upright label on another": [
    svg(`${LABEL}<text transform="translate(30 58) rotate(-90)" font-size="12">Upright</text>`),
    /overlaps "Upright"/,
  ],
  "an opaque box": [box("") + box(`${OVER}; background: red`, ""), /is covered by .*div$/],
  "a disc": [svg(`${LABEL}<circle cx="20" cy="25" r="8"/>`), /is covered by .*circle$/],
  "an ellipsis in a picture": [svg('<text y="30">600 …</text>'), /is cut by its picture/],
  "a rule": [box("") + box(`${OVER}; left: 30px; width: 1px; background: red`, ""), /is covered by .*div$/],
  "a line of another picture": [svg(LABEL) + box(`${OVER}; top: 8px`, svg(LINE)), /is covered by .*path$/],
  "a line": [svg(LABEL + LINE), /is covered by .*path$/],
};

const SOUND: Readonly<Record<string, string>> = {
  "tight lines": box("width: 60px; line-height: 1"),
  "an ellipsis that is not needed": box("overflow: hidden; text-overflow: ellipsis"),
  "a scroller": box(`${NARROW}; overflow: auto`),
  "text for screen readers": box("width: 1px; height: 1px; overflow: hidden"),
  "hidden text": box("") + box(`${OVER}; opacity: 0`),
  "a positioned label that escapes": box(
    `${NARROW}; height: 9px; overflow: hidden`,
    box("position: absolute"),
  ),
  "a closed section": `<details><summary>More</summary>Inside</details>${box("")}`,
  "an item that is left out": box(
    "display: flex; flex-wrap: wrap; height: 20px; overflow: clip",
    box("width: 100%; height: 20px").repeat(2),
  ),
  "a tint": box("") + box(`${OVER}; background: rgb(255 0 0 / 20%)`, ""),
  "a box behind": box(`${OVER}; background: red`, "") + box("position: relative"),
  "a line behind": svg(LINE + LABEL),
  "a ring around": svg(`${LABEL}<circle cx="35" cy="25" r="45" fill="none" stroke="red"/>`),
};

test("the check finds each kind of fault, and nothing on sound pages", { tag: "@gate" }, async ({ page }) => {
  const check = async (html: string): Promise<readonly string[]> => {
    await page.setContent(`<!doctype html>${html}`);
    return listLabelFaults(page.locator("body"));
  };
  for (const [name, [html, fault]] of Object.entries(FAULTY))
    expect.soft(await check(html), name).toEqual([expect.stringMatching(fault)]);
  for (const [name, html] of Object.entries(SOUND)) expect.soft(await check(html), name).toEqual([]);
});

async function checkAtSizes(page: Page, place: string, sizes = SIZES): Promise<void> {
  for (const size of sizes) {
    await page.setViewportSize(size);
    await expectWholeLabels(page, place);
  }
}

/** Waits until the page is loaded and drawn, without moving the run. */
async function waitForPage(page: Page): Promise<void> {
  await expect(page.locator(".page-waiting")).toHaveCount(0);
  await advance(page, 0);
}

for (const [name, sizes, tag] of [
  ["a laptop", [LAPTOP], ["@gate"]],
  ["a projector and a phone", [PROJECTOR, PHONE], []],
] as const)
  test(`the main pages on ${name}, at rest and in a surge`, { tag: [...tag] }, async ({ page }) => {
    const tour = async (moment: string): Promise<void> => {
      for (const title of MAIN_PAGES) {
        await goTo(page, title);
        await waitForPage(page);
        await checkAtSizes(page, `${title} ${moment}`, [...sizes]);
        await page.setViewportSize(LAPTOP);
      }
    };
    await openPaused(page, "");
    await seek(page, 4);
    await tour("at rest");
    await goTo(page, "Overview");
    await page.getByRole("button", { name: "10× traffic" }).click();
    await advance(page, 4);
    await tour("in a surge");
  });

test("presentation mode with overlapping faults", async ({ page }) => {
  await openPage(page, "#/run/platform?v=8&t=4&do=2:kill:n1;2.5:kill:n2&present=1");
  await waitForRun(page, (run) => !run.playing && run.nowUs === 4_000_000);
  await expect(page.locator(".timeline-picture")).toBeVisible();
  await checkAtSizes(page, "the presented Overview", [PROJECTOR, LAPTOP]);
  await page.keyboard.press("u");
  await expect(page.locator(".event-sentence").first()).toBeVisible();
  await checkAtSizes(page, "the presented event log", [PROJECTOR, LAPTOP]);
});

test("Consensus without a majority, on a phone", async ({ page }) => {
  await openPaused(page, "#/run/platform?v=8&t=4&do=2:kill:n1;2.5:kill:n2;3:kill:n3&lens=decision-log");
  await expect(page.getByText("No majority is left.").first()).toBeVisible();
  await checkAtSizes(page, "Consensus without a majority", [PHONE]);
});

test("every scene of the demo", async ({ page }) => {
  await openPaused(page, "#/run/supervision-basics?v=8&t=0.1");
  await page.getByRole("button", { name: "3-minute demo" }).press("Enter");
  await page.getByRole("button", { name: "Take over" }).press("Enter");
  const demo = page.locator(".demo");
  await expect(demo).toContainText("learn to read handwriting");
  for (;;) {
    const scene = (await demo.getAttribute("data-scene")) ?? "";
    await waitForPage(page);
    await checkAtSizes(page, `demo ${scene}`);
    if (scene === "end") break;
    await page.keyboard.press("PageDown");
    await expect(demo).not.toHaveAttribute("data-scene", scene);
  }
});

test("Tuning after a whole day", async ({ page }) => {
  await openPaused(page, "#/run/tuning-day?lens=tuning&t=80");
  await waitForPage(page);
  await expect(page.locator(".tuning-intro > p")).toContainText("fewer");
  await checkAtSizes(page, "Tuning after a day");
});

for (const { title, entries } of GALLERY)
  test(`the gallery: ${title}`, async ({ page }) => {
    await openPaused(page, "#/run/supervision-basics?v=8");
    for (const { id } of entries.flatMap(scenariosOf)) {
      await choose(page, id);
      await advance(page, 3);
      await expectWholeLabels(page, id);
    }
  });
