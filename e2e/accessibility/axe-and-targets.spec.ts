// Accessibility checks for every page, panel and dialog: no axe violations in either theme, large enough targets, and no
// horizontal overflow on a phone.

import { expect } from "playwright/test";
import {
  lookEverywhere,
  OTHER_PLACES,
  openAtRest,
  openPlatformAtRest,
  PAGE_PLACES,
  PLATFORM_PLACES,
} from "../helpers/all-screens.ts";
import { axeFindings, axeFindingsInBothThemes } from "../helpers/axe.ts";
import { expectIdle } from "../helpers/idle.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { smallTargets } from "../helpers/touch-targets.ts";

/** Minimum target sizes: WCAG 2.5.8 for pointers, 2.5.5 for touch. */
const TARGET_PX = 24;
const TARGET_TOUCH_PX = 44;

/** Links between nodes are exempt: a pointer near the line hits it, however short the line is. */
const LINE = ".topology-link";

const SWEEPS = [
  ["page", PAGE_PLACES, openAtRest],
  ["panel, menu and dialog", OTHER_PLACES, openAtRest],
  ["page of the platform", PLATFORM_PLACES, openPlatformAtRest],
] as const;

for (const [name, places, open] of SWEEPS)
  test(`every ${name} is idle while paused, axe finds nothing in either theme, and targets are 24 px and more`, {
    tag: places === PLATFORM_PLACES ? "@gate" : [],
  }, async ({ page }) => {
    await open(page);
    const look = async (place: string) => {
      const found = [
        ...(await axeFindingsInBothThemes(page)),
        ...(await smallTargets(page, TARGET_PX, LINE)),
      ];
      await expectIdle(page, place);
      return found;
    };
    expect(await lookEverywhere(page, places, look)).toEqual([]);
  });

/** Standalone pages, which a link opens directly rather than on top of a run. */
const PAGES = {
  "a class page": [
    "#/run/partition-3-2?v=8&t=5&ask=1.3;Two_halves~8V;5:one:Who_may_write_now?:the_side_with_three/*n1/nobody~RJ",
    /Who may write now/,
  ],
  "an embedded run": ["#/run/learning-cluster?t=2&embed=1", /Distributed training with Raft voting/],
  "a run on the wall": ["#/run/learning-cluster?t=2&present=1", /Kill the leader or partition the network/],
} as const;

for (const [name, [address, sign]] of Object.entries(PAGES))
  test(`${name}: axe finds nothing in either theme, and targets are 24 px and more`, async ({ page }) => {
    await openPage(page, address);
    await expect(page.getByText(sign).filter({ visible: true }).first()).toBeVisible();
    // The bar that holds the title of an embedded or presented run is loaded on demand.
    const title = address.includes("learning-cluster") ? "Distributed training with Raft voting" : /./;
    await expect(page.getByRole("heading", { level: 1, name: title }).first()).toBeAttached();
    // Presentation mode always uses the light theme.
    expect(await (address.includes("present") ? axeFindings(page) : axeFindingsInBothThemes(page))).toEqual(
      [],
    );
    expect(await smallTargets(page, TARGET_PX, LINE)).toEqual([]);
  });

test("axe finds nothing on the single node of supervision-basics, with the lights and the help sheet open", async ({
  page,
}) => {
  await openPage(page, "#/run/supervision-basics?v=8&t=6");
  await waitForRun(page, (run) => !run.playing && run.nowUs >= 6_000_000);
  await page.getByRole("button", { name: /Invariants/ }).click();
  await expect(page.getByRole("dialog", { name: /^Invariants/ })).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
  await page.keyboard.press("Escape");
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog", { name: "Help" })).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});

test.describe("on a phone", () => {
  // Entities drawn in the topology picture are exempt: its tables, which are checked too, have the same targets.
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  for (const [name, places, open] of SWEEPS)
    test(`every ${name} fits, and targets are 44 px and more`, async ({ page }) => {
      await open(page);
      const look = async () => {
        const overflowPx = await page.evaluate(
          () => document.documentElement.scrollWidth - window.innerWidth,
        );
        const wide = overflowPx > 0 ? [`${overflowPx} px wider than the screen`] : [];
        return [...wide, ...(await smallTargets(page, TARGET_TOUCH_PX, "[data-entity]"))];
      };
      expect(await lookEverywhere(page, places, look)).toEqual([]);
    });
});
