// The PBFT page: quorums are shown, a replica is turned Byzantine, and one colluder too many stops the run.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { giveAction, tryTopic } from "../helpers/topic.ts";
import { advanceUntil, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("a silent primary is replaced, and three colluders of seven break agreement", async ({ page }) => {
  await tryTopic(page, "pbft");

  await openPaused(page, "#/run/pbft?seed=1&set=faulty:0");
  const picture = page.getByRole("figure", { name: "Quorums" });
  await advanceUntil(picture.getByText(/7 of 7, 5 needed/), { stepSeconds: 0.5 });
  for (const title of ["Messages of one request", "Figures"]) await openDetails(page, title);
  await giveAction(page, "Change a replica's behaviour", { "Target node": "n1", Behaviour: "silent" });
  await advanceUntil(page.getByText("view 1, primary n2"));
  expect(await axeFindings(page)).toEqual([]);
  await pressToPlay(page.getByRole("button", { name: "Corrupt 2 more replicas" }));
  const broken = picture.getByText("Agreement broken: only liars in the overlap");
  await advanceUntil(broken);
  await expect(broken).toBeInViewport();
  await expect(page.getByText("more than f = 2")).toBeVisible();
  await expect(page.getByRole("region", { name: "Narration" })).toContainText("executed a no-op");
  await pressToPlay(picture.getByRole("button", { name: "Make n3 honest" }));
  await advanceUntil(picture.getByText("No quorum for B: 4 of 7, 5 needed"), { stepSeconds: 0.5 });
  await expect(picture.getByText("Agreement holds: only A is committed")).toBeVisible();
});
