import { expect, test } from "vitest";
import { attach } from "#worker/attachments/attach.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { readLinkFile } from "./link-files.ts";
import { obtainFiles } from "./missing-files.ts";
import { defaultAddress } from "./session-address.ts";
import { createUiStore } from "./ui-store.ts";
import { parseAddress, writeAddress } from "./url-state.ts";

const BASE = defaultAddress(["platform"]);
const viaLink = (change: object) =>
  parseAddress(writeAddress({ ...BASE, ...change }), ["platform"], BASE).address;

test("a link carries code, but of a data set only the hash", () => {
  const parameters = { code: attach("a.ts", "const größe = '???>>>';"), data: attach("d.csv", "secret\n1") };
  const address = viaLink({ parameters });
  expect(address.parameters).toEqual(parameters);
  expect(address.files?.map(readLinkFile)).toEqual(["const größe = '???>>>';"]);
});

test("a link does not carry a project that has data files", () => {
  const parameters = {
    code: attach("shop.ex", "# ==> mix.exs <==\n# ==> priv/keys.txt (data) <==\nsecret\n"),
  };
  expect(viaLink({ parameters }).files ?? []).toEqual([]);
});

test("a link's text counts only if it has the hash that the link names", () => {
  const parameters = { code: attachmentOf("b.ts", "the real one").reference };
  const uiStore = createUiStore();
  const obtain = (text: string) =>
    obtainFiles(viaLink({ parameters, files: [btoa(text).replaceAll("=", "")] }), uiStore, () => undefined);
  expect(obtain("another one")).toBe(false);
  expect(uiStore.getState().notices[0]?.action?.label).toBe("Choose the file…");
  expect(obtain("the real one")).toBe(true);
});
