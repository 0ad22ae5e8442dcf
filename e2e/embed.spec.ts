// A run embedded in a third-party page: it works cross-origin without special headers, and locked controls stay locked.

import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, test } from "playwright/test";
import { closePopover, openPopover } from "./frame.ts";
import { openPage, readRun, waitForRun } from "./page.ts";

let server: Server;
let frame = "";
test.beforeAll(async () => {
  server = createServer((_request, response) => {
    response.writeHead(200, { "content-type": "text/html" });
    response.end(`<!doctype html><title>A textbook</title><h1>Leaders</h1>${frame}`);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
});
test.afterAll(() => {
  server.closeAllConnections();
  server.close();
});

test("in a frame of another page: page, play, time, and the whole page one press away", async ({
  page,
  baseURL,
  context,
}) => {
  const hash = "#/run/learning-cluster?seed=42&t=2&embed=1&lock=faults&theme=dark";
  frame = `<iframe src="${baseURL}${hash}" width="720" height="480" title="A cluster"></iframe>`;
  const errors: string[] = [];
  page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  const figure = page.frameLocator("iframe");
  const time = figure.getByRole("status", { name: "Virtual time" });
  await expect(time).toHaveText("t 2.000 s");
  await expect(figure.getByRole("navigation")).toBeHidden();
  await expect(figure.getByRole("banner")).toBeHidden();
  await figure.getByRole("button", { name: "Forward 100 ms" }).click();
  await expect(time).toHaveText("t 2.100 s");
  const opened = context.waitForEvent("page");
  await figure.getByRole("button", { name: "Open dashboard" }).click();
  const full = await opened;
  await waitForRun(full, (run) => !run.playing && run.nowUs === 2_100_000);
  await expect(full.getByRole("navigation", { name: "Pages" })).toBeVisible();
  expect(errors.filter((text) => !text.includes("favicon"))).toEqual([]);
});

test("locks hold against keys and buttons, and say whose they are", async ({ page }) => {
  await openPage(page, "#/run/learning-cluster?seed=42&t=2&sel=n1&lock=faults,time,lens&hide=seed,figures");
  await waitForRun(page, (run) => !run.playing && run.nowUs === 2_000_000);
  await expect(page.getByRole("button", { name: "Kill the leader" })).toBeHidden();
  await page.keyboard.press("x");
  await expect(page.getByText("The author of this link has locked interventions.")).toBeVisible();
  await page.keyboard.press("ArrowRight");
  await expect(page.getByText("The author of this link has locked time travel.")).toBeVisible();
  await page.keyboard.press("3");
  await expect(page.getByText("The author of this link has locked the page.")).toBeVisible();
  expect((await readRun(page))?.nowUs).toBe(2_000_000);
  const details = await openPopover(page, "Run details");
  await expect(details.getByLabel("Seed")).toHaveCount(0);
  await expect(details.getByText(/State hash|Branches/)).toHaveCount(0);
  await closePopover(details);
  await page.getByRole("main").focus();
  await page.keyboard.press("Space");
  await waitForRun(page, (run) => run.nowUs > 2_000_000);
});
