// The Pods page: a rollout with the wrong probe loses the quorum, and the manifests follow the settings.

import { readFileSync } from "node:fs";
import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { tryTopic } from "../helpers/topic.ts";
import { advanceUntil, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

test("a rollout with a port probe loses the quorum, and the download has that probe", async ({ page }) => {
  await tryTopic(page, "kubernetes");

  await openPaused(page, "#/run/kubernetes?t=2&set=nodes:3");
  await pressToPlay(page.getByRole("button", { name: "Roll out with the port probe" }));
  await advanceUntil(page.locator(".topic-outcome"), {
    text: /lost the quorum for .* before Raft/,
    stepSeconds: 3,
  });
  await advanceUntil(page.getByRole("button", { name: "Retry with a probe that waits for Raft" }), {
    stepSeconds: 2,
  });
  await page.getByRole("button", { name: "Drain worker 1" }).press("Enter");
  await advanceUntil(page.getByRole("button", { name: "Uncordon worker 1" }));
  await openDetails(page, "manifests");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download YAML" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toContain("tcpSocket");
  expect(await axeFindings(page)).toEqual([]);
});
