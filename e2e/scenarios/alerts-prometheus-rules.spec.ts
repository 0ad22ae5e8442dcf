import { readFileSync } from "node:fs";
import { expect } from "playwright/test";
import { openDetails, openPage } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

const RULES = `groups:\r
- name: mine\r
  interval: 1s\r
  rules:\r
  - alert: <b>Early</b>\r
    expr: mabeam_virtual_time_seconds < 3\r
    for: 1s\r
  - alert: Three\r
    expr: count_over_time(mabeam_virtual_time_seconds[2s]) == 3\r
    for: 1h\r
  - alert: Top\r
    expr: topk(1, mabeam_processes)\r
`;

test("imported Prometheus rules fire on the run so far, and the platform's are exported", async ({
  page,
}) => {
  await openPage(page, "#/run/platform?v=8&t=4&lens=alerts");
  await openDetails(page, "Your own Prometheus rules");
  const upload = (buffer: Buffer) =>
    page
      .locator('input[aria-label="Rules file"]')
      .setInputFiles({ name: "r.yml", mimeType: "text/yaml", buffer });
  await upload(Buffer.from("groups: ["));
  await expect(page.getByRole("alert").filter({ hasText: "not valid YAML" })).toBeVisible();
  await upload(Buffer.from(`\uFEFF${RULES}`, "utf16le"));
  await expect(page.getByRole("alert").filter({ hasText: "Save the file as UTF-8" })).toBeVisible();
  await upload(Buffer.from(`\uFEFF${RULES}`));
  await expect(page.getByRole("region", { name: "Alerts of the imported rules" }).first()).toContainText(
    /<b>Early<\/b>\s*1\.00.s\s*3\.00.s/,
  );
  await expect(page.getByText("the aggregation topk is not supported")).toBeVisible();
  const pending = page.getByRole("region", { name: "Pending alerts" }).first();
  await expect(pending).toContainText(/Three\s*2\.00.s\s*3602\.00.s/);
  await page.getByLabel("Prometheus version").selectOption("3");
  await expect(page.getByText("following Prometheus 3")).toBeVisible();
  await expect(pending).toContainText("None is pending.");
  await page.reload();
  await openDetails(page, "Your own Prometheus rules");
  await expect(page.getByLabel("Prometheus rules as YAML")).toHaveValue(/alert: Three/);
  await expect(page.getByText("following Prometheus 3")).toBeVisible();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export the platform's rules" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toContain("- alert: NoLeader");
});
