// @vitest-environment happy-dom
import { expect, test, vi } from "vitest";
import { attach } from "#worker/attachments/attach.ts";
import { withEndCheck } from "../../state/link-fields.ts";
import { readLinkFile } from "../../state/link-files.ts";
import { defaultAddress } from "../../state/session-address.ts";
import { createUiStore } from "../../state/ui-store.ts";
import { parseAddress, writeAddress } from "../../state/url-state.ts";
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

const section = (file: string, text = "") => `# ==> ${file} <==\n${text}\n`;
const WHOLE = ["mix.exs", "config/prod.secret.exs", "test/a_test.exs"].map((file) => section(file)).join("");
const READ = section("mix.exs") + section("mabeam/checkout.json", '{\n  "program": ["a","b"]\n}');

async function copiedFor(lens: string, read: string) {
  const base = defaultAddress(["platform"]);
  const code = attach("shop.ex", WHOLE + section("mabeam/checkout.json", "{\n}"));
  const hash = withEndCheck(writeAddress({ ...base, lens, parameters: { code } }));
  expect(hash).not.toContain("file=");
  const trimmed = attach("shop.ex", read);
  const value = { parameters: { code: trimmed }, attachments: { [trimmed]: read } };
  const client = { journal: async () => ({ ok: true, value }) };
  const writeText = vi.spyOn(navigator.clipboard, "writeText").mockClear();
  const uiStore = createUiStore();
  await copyLink({ linkHash: () => hash, drawTimeUs: () => 0, client }, uiStore);
  const { address, problems } = parseAddress(writeText.mock.calls[0][0].replace(/^[^#]*/, ""), [], base);
  const text = readLinkFile(address.files?.[0] ?? "");
  expect([problems, address.parameters.code]).toEqual([[], text ? attach("shop.ex", text) : code]);
  return { files: text.match(/(?<===> )\S+/g), notice: uiStore.getState().notices[0]?.text };
}

test("a link to a project has the files that were read, and its tests only for a diagnosis", async () => {
  expect((await copiedFor("events", READ)).files).toEqual(["mix.exs", "mabeam/checkout.json"]);
  expect((await copiedFor("diagnosis", READ)).files).toEqual([
    "mix.exs",
    "test/a_test.exs",
    "mabeam/checkout.json",
  ]);
  expect(await copiedFor("events", section("priv/key (data)") + READ)).toEqual({
    files: null,
    notice: expect.stringContaining("send the journal instead"),
  });
});

test("a link has only the heading of a git-ignored file, and the address bar has nothing of its project", async () => {
  const secret = "# ==> config/dev.secret.exs <== git-ignored\nSECRET\n";
  const base = defaultAddress(["platform"]);
  const code = attach("shop.ex", secret + READ);
  const hash = withEndCheck(writeAddress({ ...base, parameters: { code } }));
  expect(hash).not.toContain("file=");
  const value = { parameters: { code }, attachments: { [code]: secret + READ } };
  const client = { journal: async () => ({ ok: true, value }) };
  const writeText = vi.spyOn(navigator.clipboard, "writeText").mockClear();
  const uiStore = createUiStore();
  await copyLink({ linkHash: () => hash, drawTimeUs: () => 0, client }, uiStore);
  const { address } = parseAddress(writeText.mock.calls[0][0].replace(/^[^#]*/, ""), [], base);
  expect([address.parameters.code, address.files.map(readLinkFile)]).toEqual([
    code,
    [`# ==> config/dev.secret.exs <== git-ignored, left out\n${READ}`],
  ]);
  expect(uiStore.getState().notices[0]?.text).toContain(
    "not contain the git-ignored file config/dev.secret.exs",
  );
});

test("a link leaves out a table of any parameter", async () => {
  expect(await noticeFor({ prices: attach("prices.csv", "a\n1") })).toContain("does not contain prices.csv");
});
