// The Pods page: a rollout with the wrong probe loses the quorum, and the manifests follow the settings.

import { readFileSync } from "node:fs";
import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openPage } from "./page.ts";

test.setTimeout(120_000);
const PATIENT = { timeout: 60_000 };

test("a rollout with a port probe loses the quorum, and the download has that probe", async ({ page }) => {
  await openPage(page, "#/run/kubernetes?speed=2&set=nodes:3");
  const cluster = page.getByRole("list", { name: "Cluster" });
  await expect(cluster).toContainText("a quorum needs 2", PATIENT);
  await page.getByRole("button", { name: "Roll out with port probe" }).press("Enter");
  await expect(cluster).toContainText(/last rolloutLost/, PATIENT);
  await expect(page.getByText(/quorum was lost for .* during the rollout/)).toBeVisible();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download YAML" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toContain("tcpSocket");
  expect(await axeFindings(page)).toEqual([]);
});
