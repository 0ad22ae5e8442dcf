import { readFileSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { embedTypeface } from "./typeface.ts";

test("a file carries the whole typeface once that has arrived, and is saved without it until then", async () => {
  const font = readFileSync(new URL("../../../../public/fonts/geist.woff2", import.meta.url));
  const request = vi
    .spyOn(globalThis, "fetch")
    .mockRejectedValueOnce(new TypeError("offline"))
    .mockResolvedValueOnce(new Response("<!doctype html>"))
    .mockResolvedValueOnce(new Response(font));
  onTestFinished(() => request.mockRestore());
  const file = { width: 1, height: 1, text: "<svg><desc></desc><text>n1</text></svg>" };
  expect([await embedTypeface(file), await embedTypeface(file)]).toEqual([file, file]);
  for (const { text } of [await embedTypeface(file), await embedTypeface(file)])
    expect(text).toContain(`src:url(data:font/woff2;base64,${font.toString("base64")})`);
  expect(request).toHaveBeenCalledTimes(3);
});
