/** Lists every page, panel, menu and dialog that can be opened on a run, and how to open it, for checks that apply to all. */

import { expect, type Locator, type Page } from "playwright/test";
import { chooseFromSearch, openTool } from "./menus.ts";
import { goTo, openPage, waitForRun } from "./page.ts";

export interface Place {
  readonly name: string;
  readonly open: (page: Page) => Promise<void>;
  /** An element that is present once the place is open. */
  readonly sign: (page: Page) => Locator;
  readonly leaveKey: string;
}

/** In the order of their shortcut keys. */
const PAGE_IDS = [
  ["1", "Topology"],
  ["2", "Supervision"],
  ["3", "Processes"],
  ["4", "Tuning"],
  ["5", "Telemetry"],
  ["6", "Events"],
  ["8", "Sequence diagram"],
  ["9", "Consensus"],
  ["0", "Queues"],
  ["a", "Market"],
  ["w", "Cluster"],
] as const;

const byKey = (key: string) => (page: Page) => page.keyboard.press(key);

export const PAGE_PLACES: readonly Place[] = PAGE_IDS.map(([key, name]) => ({
  name,
  open: byKey(key),
  sign: (page) =>
    page.getByRole("main", { name: `${name} page` }).locator(".page-container > :not(.page-waiting)"),
  leaveKey: "Shift",
}));

/** The platform's pages have no keys, so they are opened from the navigation. `opened` is the title of what opens. */
const platformPage = (title: string, opened = title, tab?: string): Place => ({
  name: opened,
  open: (page) => goTo(page, title, tab),
  sign: (page) =>
    page.getByRole("main", { name: `${opened} page` }).locator(".page-container > :not(.page-waiting)"),
  leaveKey: "Shift",
});

const platformTab = (title: string, tab: string): Place => platformPage(title, tab, tab);

export const PLATFORM_PLACES: readonly Place[] = [
  platformPage("Agents"),
  {
    name: "Data",
    open: (page) => page.getByRole("button", { name: "Use your own data" }).click(),
    sign: (page) => page.getByRole("dialog"),
    leaveKey: "Escape",
  },
  platformPage("Decisions", "Proposals"),
  platformTab("Agents", "Cluster"),
  platformPage("Telemetry"),
  platformTab("Telemetry", "Services"),
  platformTab("Telemetry", "Alerts"),
  platformPage("Roadmap"),
  platformPage("Registry"),
  platformPage("Consensus"),
  platformPage("Events"),
  // The plot is drawn after the rest of the page.
  { ...platformPage("Tuning"), sign: (page) => page.getByRole("button", { name: /^At [\d.]+\ss: chose/ }) },
  {
    name: "Type a value",
    async open(page) {
      await page.getByRole("button", { name: "Actions" }).click();
      await page.getByRole("menuitem", { name: /^Type a value/ }).click();
    },
    sign: (page) => page.getByRole("form", { name: /^Propose a value for/ }),
    leaveKey: "Escape",
  },
  platformPage("Overview"),
  {
    name: "Inspector of an agent",
    open: (page) => page.getByRole("button", { name: /^agent_01,/ }).click(),
    sign: (page) => page.getByText("Process and raw state"),
    leaveKey: "Escape",
  },
];

const panel = (name: string | RegExp, key: string): Place => ({
  name: String(name),
  open: byKey(key),
  sign: (page) => page.getByRole("complementary", { name }),
  leaveKey: key,
});

const dialog = (name: string, key: string): Place => ({
  name,
  open: byKey(key),
  sign: (page) => page.getByRole("dialog", { name }),
  leaveKey: "Escape",
});

const popover = (name: string | RegExp): Place => ({
  name: String(name),
  open: async (page) => {
    // On a phone, some of these buttons are in the collapsed part of the transport bar.
    const expand = page.getByRole("button", { name: "Timeline, speed and narration", expanded: false });
    if (await expand.isVisible()) await expand.click();
    await page.getByRole("button", { name }).first().click();
  },
  sign: (page) => page.getByRole("dialog", { name }),
  leaveKey: "Escape",
});

const tool = (name: string): Place => ({ ...popover(name), open: (page) => openTool(page, name) });

/** On a narrow screen these menus are merged into one. */
const menu = (name: string): Place => ({
  name,
  open: (page) =>
    page
      .getByRole("banner")
      .getByRole("button", { name: new RegExp(`^(${name}|Menu)$`) })
      .click(),
  sign: (page) => page.getByRole("menu"),
  leaveKey: "Escape",
});

export const OTHER_PLACES: readonly Place[] = [
  {
    name: "Topology as tables",
    open: async (page) => {
      await page.keyboard.press("1");
      await page.getByText("Nodes, links and processes as tables").click();
    },
    sign: (page) => page.getByRole("grid", { name: "Nodes" }),
    leaveKey: "2",
  },
  panel("Inject fault", "d"),
  panel("Teach", "e"),
  panel(/^Measure/, "m"),
  dialog("Help", "?"),
  dialog("Command palette", "Control+k"),
  ...["Tools", "Share"].map(menu),
  ...[/^Scenario/, /^Invariants/].map(popover),
  ...["Parameters", "Run details"].map(tool),
  ...["Key events", "Narration"].map((name) => ({
    name,
    open: (page: Page) => chooseFromSearch(page, name),
    sign: (page: Page) => page.getByRole("main").getByRole("heading", { name }),
    leaveKey: "Shift",
  })),
  {
    name: "Menu of the stage",
    open: async (page) => {
      await page.keyboard.press("1");
      await page.getByRole("main").locator("[data-entity][tabindex='0']").focus();
      await page.keyboard.press("m");
    },
    sign: (page) => page.getByRole("menu"),
    leaveKey: "Escape",
  },
  {
    name: "Compare",
    open: byKey("b"),
    sign: (page) => page.getByRole("main", { name: /^Compare/ }),
    leaveKey: "b",
  },
];

/** Opens a run paused at 6 s, with a node selected. */
export async function openAtRest(page: Page): Promise<void> {
  await openPage(page, "#/run/learning-cluster?sel=n1&t=6");
  await waitForRun(page, (run) => !run.playing && run.nowUs >= 6_000_000);
}

/** The platform after a vote, with a node down. */
export async function openPlatformAtRest(page: Page): Promise<void> {
  await openPage(page, "#/run/platform?v=8&seed=42&t=6&do=3:set:batch_size=128;4:kill:n5");
  await waitForRun(page, (run) => !run.playing && run.nowUs >= 6_000_000);
}

/** Opens each place and runs a check on it. Returns the findings, each with the name of its place. */
export async function lookEverywhere(
  page: Page,
  places: readonly Place[],
  look: (name: string) => Promise<readonly string[]>,
): Promise<readonly string[]> {
  const found: string[] = [];
  for (const { name, open, sign, leaveKey } of places) {
    await open(page);
    await expect(sign(page).first(), name).toBeVisible();
    for (const finding of await look(name)) found.push(`${name}: ${finding}`);
    await page.keyboard.press(leaveKey);
  }
  return found;
}
