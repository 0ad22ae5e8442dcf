// Charts: recharts stays off the critical path, Telemetry opens on them, and they share one cursor.

import { readFileSync } from "node:fs";
import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { chooseFromMenu } from "../helpers/menus.ts";
import { inPage, waitForRun } from "../helpers/page.ts";
import { freshTest, test } from "../helpers/test.ts";
import { advance, openPaused } from "../helpers/virtual-time.ts";

freshTest(
  "recharts is fetched once, after the first live event, and the charts share a cursor",
  async ({ page }) => {
    await openPaused(page, "#/run/supervision-basics?seed=42&lens=telemetry&t=10");
    await expect(page.locator(".recharts-line-curve").first()).toBeAttached();
    const delaysMs = await page.evaluate(() => {
      const liveMs = performance.getEntriesByName("first-live-event")[0]?.startTime ?? Number.NaN;
      return performance
        .getEntriesByType("resource")
        .filter(({ name }) => name.includes("/vendor-charts-"))
        .map(({ startTime }) => startTime - liveMs);
    });
    expect(delaysMs).toHaveLength(1);
    expect(delaysMs[0]).toBeGreaterThan(0);

    const [first, other] = [page.getByRole("figure").first(), page.getByRole("figure").last()];
    await expect(first).toBeInViewport({ ratio: 1 });
    await expect(other).toContainText(/latestt\s10\.0\ss/);
    await expect(other.locator(".recharts-line-curve")).toBeAttached();
    await first.getByRole("slider").hover();
    await expect(other).toContainText(/att\s[45]\.0\ss/);
    await expect(other.locator(".recharts-tooltip-cursor")).toBeAttached();
    await page.mouse.move(0, 0);
    await expect(other).toContainText("latest");
    await expect(other.locator(".recharts-tooltip-cursor")).toHaveCount(0);
    expect(await axeFindings(page)).toEqual([]);
  },
);

test("the platform's rows are read, zoomed, added, downloaded and rewound, and the link keeps them", {
  tag: "@gate",
}, async ({ page }) => {
  await openPaused(
    page,
    "#/run/platform?lens=telemetry&t=12&set=nodes:3;agentsPerNode:1;taskEveryMs:2000&do=4.5:kill:n2&show=hide:accuracy",
  );
  const layer = page.getByRole("slider", { name: "Moment to read" });
  await expect(page.locator(".recharts-area-curve").first()).toBeAttached();
  await expect(page.getByRole("figure", { name: "Validation accuracy" })).toHaveCount(0);
  await page.getByRole("button", { name: "Details", exact: true }).click();
  const { width = 0 } = (await layer.boundingBox()) ?? {};
  const at = (share: number) => ({ x: share * width, y: 60 });
  await layer.hover({ position: at(0.5) });
  await expect(page.getByRole("region", { name: /Nodes at 6\.0/ })).toContainText("n2down");
  await layer.dragTo(layer, { sourcePosition: at(0.5), targetPosition: at(0.9) });
  await expect(layer).toHaveAttribute("aria-valuemin", "2");

  await page.getByRole("button", { name: "Add a row" }).click();
  await expect(page.getByLabel("Find a metric or variable")).toBeFocused();
  await page.keyboard.type("mailb");
  for (const name of ["Mailboxes", "Options of Mailboxes", "Show by node"])
    await page.getByRole("button", { name, exact: true }).click();
  await expect(page.getByRole("figure", { name: "Mailboxes" })).toContainText("n3");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download CSV" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toMatch(/^time \(s\),n1,n2,n3\r\n2,\d/);
  await expect(page).toHaveURL(/show=range:2-12;add:mailboxes;hide:accuracy;split:mailboxes/);
  const image = page.waitForEvent("download");
  await chooseFromMenu(page, "Share", /^SVG/);
  const svg = readFileSync(await (await image).path(), "utf8");
  for (const text of ["Mailboxes", "n2 down", "10 s"]) expect(svg).toContain(`>${text}</text>`);
  expect(svg).toContain(await page.locator(".recharts-area-curve").last().getAttribute("d"));
  expect(svg).not.toContain("Download CSV");

  // The worker gets the seek only after the page has shown its moment.
  const held = await page.evaluateHandle(() => {
    const { client } = window.mabeam as NonNullable<Window["mabeam"]>;
    const { transport } = client;
    const gate = { open: (): void => undefined };
    const opened = new Promise<void>((resolve) => Object.assign(gate, { open: resolve }));
    client.transport = (command) => opened.then(() => transport(command));
    return gate;
  });
  await layer.click({ position: at(0.2) });
  await page.mouse.move(0, 0);
  await expect(layer).toContainText(/Rewound to 4\.0/);
  await expect(page.getByRole("figure", { name: "Nodes" })).toContainText("3 of 3 up");
  expect(await inPage(page, "runStore.getState().scrub.live.run.nowUs")).toBe(12_000_000);
  await held.evaluate((gate) => gate.open());
  await waitForRun(page, (run) => run.hashAtUs === 4_000_000 && !run.playing);
  await expect(page.getByRole("figure", { name: "Nodes" })).toContainText("3 of 3 up");
});

test("on a phone, a plot below the screen is fetched and drawn only when it is scrolled to", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const fetched: string[] = [];
  page.on("request", (request) => fetched.push(request.url()));
  await openPaused(page, "#/run/bottleneck?v=8");
  await advance(page, 3);
  // A real click would scroll to the charts.
  await page.locator("summary", { hasText: "Servers and charts" }).dispatchEvent("click");
  await expect(page.locator(".chart-plot").first()).toBeAttached();
  expect(fetched.filter((url) => url.includes("vendor-charts"))).toEqual([]);
  await page.locator(".chart-plot").first().scrollIntoViewIfNeeded();
  await expect(page.locator(".recharts-line-curve").first()).toBeAttached();
});

freshTest("without recharts a chart says so, and its table still works", async ({ page }) => {
  await page.route("**/vendor-charts-*.js", (route) => route.abort());
  // Not `openPage`, which fails on the console error of the aborted request.
  await page.goto("./#/run/supervision-basics?v=8&lens=telemetry&t=3");
  const chart = page.getByRole("figure", { name: "Processes alive" });
  await expect(chart).toContainText("The chart could not be loaded");
  await chart.getByRole("button", { name: /^Show as table/ }).click();
  await expect(chart.getByRole("row")).toHaveCount(5);
});

test("the figures of a range that ends in the past say which moment they are from", async ({ page }) => {
  await openPaused(
    page,
    "#/run/platform?lens=telemetry&t=13&set=nodes:3;agentsPerNode:1;taskEveryMs:2000&do=4.5:kill:n2;11.5:restart:n2&show=range:0-10",
  );
  await expect(page.getByRole("figure", { name: "Nodes" })).toContainText(/2 of 3 up\s*at 10\.0\ss/);
  await expect(page.getByRole("figure", { name: "Alerts" })).toContainText(/firing\s*at 10\.0\ss/);
});
