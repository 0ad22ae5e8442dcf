// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { attach } from "../../host/attachments/attach.ts";
import { defaultAddress } from "../state/session-address.ts";
import { createUiStore } from "../state/ui-store.ts";
import { writeAddress } from "../state/url-state.ts";
import { copyLink } from "./copy-link.ts";

async function noticeFor(parameters) {
  const uiStore = createUiStore();
  const hash = writeAddress({ ...defaultAddress(["platform"]), parameters });
  await copyLink({ linkHash: () => hash, drawTimeUs: () => 0 }, uiStore);
  return uiStore.getState().notices[0]?.text;
}

test("a link with a long file is copied", async () => {
  expect(await noticeFor({ code: attach("long.ts", "x".repeat(5_000)) })).toMatch(/^Link copied.*It is long/);
});

test("a link says which file it leaves out", async () => {
  expect(await noticeFor({ data: attach("rows.csv", "a\n1") })).toContain("does not contain rows.csv");
});
