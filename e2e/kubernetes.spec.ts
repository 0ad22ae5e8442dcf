// The Pods page: a rollout with the wrong probe loses the quorum, and the manifests follow the settings.

import { readFileSync } from "node:fs";
import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openDetails, openPage } from "./page.ts";

test.setTimeout(120_000);
const PATIENT = { timeout: 60_000 };

test("a rollout with a port probe loses the quorum, and the download has that probe", async ({ page }) => {
  await openPage(page, "#/run/kubernetes?speed=2&set=nodes:3");
  await page.getByRole("button", { name: "Roll out with the port probe" }).press("Enter");
  await expect(page.locator(".topic-outcome")).toContainText(/lost the quorum for .* before Raft/, PATIENT);
  await expect(page.getByRole("button", { name: "Retry with a probe that waits for Raft" })).toBeVisible(
    PATIENT,
  );
  await page.getByRole("button", { name: "Drain worker 1" }).press("Enter");
  await expect(page.getByRole("button", { name: "Uncordon worker 1" })).toBeVisible(PATIENT);
  await openDetails(page, "manifests");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download YAML" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toContain("tcpSocket");
  expect(await axeFindings(page)).toEqual([]);
});
