// The million-process scenario, scaled down: the process table matches the run at every size.

import { expect, type Page } from "playwright/test";
import { headless } from "../helpers/headless.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

interface ProcessesFacts {
  readonly total: number;
  readonly matching: number;
  readonly sort: string;
  readonly from: number;
  readonly rows: readonly { readonly pid: string; readonly handled: number }[];
}

async function assignsOf<T>(page: Page, view: string): Promise<T | undefined> {
  return page.evaluate((name) => {
    const handle = (
      window as unknown as {
        mabeam?: { runStore: { getState(): { assigns: Record<string, unknown> } } };
      }
    ).mabeam;
    return handle?.runStore.getState().assigns[name] as never;
  }, view);
}

async function waitForAssigns<T>(page: Page, view: string, isReached: (assigns: T) => boolean): Promise<T> {
  let last: T | undefined;
  await expect
    .poll(
      async () => {
        last = await assignsOf<T>(page, view);
        return last !== undefined && isReached(last);
      },
      { intervals: [100] },
    )
    .toBe(true);
  return last as T;
}

const paused = (page: Page, untilUs: number) =>
  waitForRun(page, (run) => !run.playing && run.nowUs >= untilUs);

test("a link to the retired process map opens the table, in which one process is found and inspected", async ({
  page,
}) => {
  await openPage(page, "#/run/million?set=processes:2000&speed=max&until=8&lens=density");
  const run = await paused(page, 8_000_000);
  await waitForAssigns<ProcessesFacts>(page, "processes", ({ total }) => total > 2_000);
  await page.getByRole("searchbox", { name: "Filter processes" }).fill("<n1.1500>");
  await page.getByRole("row", { name: /<n1\.1500>/ }).click();
  await expect(page.getByRole("complementary", { name: "Inspector" })).toContainText("resident");
  const report = headless("run", "million", "--set", "processes=2000", "--seed", "42", "--until", "8s");
  expect([run.hash, run.events]).toEqual([report["hash"], report["events"]]);
});

test("the table of a hundred thousand sorts, filters, jumps to its end, and keeps a fixed number of rows in the page", async ({
  page,
}) => {
  await openPage(page, "#/run/million?set=processes:100000&t=6&lens=processes");
  await paused(page, 6_000_000);
  const { total } = await waitForAssigns<ProcessesFacts>(page, "processes", (table) => table.total > 100_000);
  const grid = page.getByRole("grid", { name: "Processes" });
  await expect(grid).toHaveAttribute("aria-rowcount", String(total + 1));
  const rows = await grid.getByRole("row").count();
  expect(rows).toBeLessThan(70);

  await grid.getByRole("button", { name: "Handled" }).click();
  const sorted = await waitForAssigns<ProcessesFacts>(page, "processes", ({ sort }) => sort === "handled");
  const handled = sorted.rows.map((row) => row.handled);
  expect(handled).toEqual(handled.toSorted((a, b) => b - a));

  await grid.focus();
  await page.keyboard.press("End");
  const last = `row ${String(total).replace(/\B(?=(\d{3})+$)/g, "\u00a0")} of`;
  await expect(page.locator(".processes-focus")).toContainText(last);
  const pid = await page.locator(".processes-focus .data").textContent();
  expect(await grid.getByRole("row").count()).toBeLessThan(70);
  await page.keyboard.press("PageUp");
  await page.keyboard.press("Home");
  await expect(page.locator(".processes-focus")).toContainText("row 1 of");
  await page.keyboard.press("End");
  await expect(page.locator(".processes-focus")).toContainText(pid ?? "");
  await grid.getByRole("button", { name: "Pid" }).click();
  await expect(page.locator(".processes-focus")).toContainText(`${pid} is at row`);

  await page.getByRole("searchbox", { name: "Filter processes" }).fill("district");
  const found = await waitForAssigns<ProcessesFacts>(page, "processes", ({ matching }) => matching < 100);
  expect(found.matching).toBe(26);
});
