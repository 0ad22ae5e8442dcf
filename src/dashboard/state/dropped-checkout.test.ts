import { expect, it } from "vitest";
import { withCheckout } from "./dropped-checkout.ts";
import { itemsOfFiles, readProject } from "./project-files.ts";

async function namesOf(texts: Record<string, string>): Promise<string[]> {
  const items = itemsOfFiles(
    Object.entries(texts).map(([path, text]) =>
      Object.assign(new File([text], path.replace(/.*\//, "")), { webkitRelativePath: `shop/${path}` }),
    ),
  );
  const checkout = await withCheckout(items, (await readProject(items)).value.files);
  return checkout.value.map(({ file }) => file);
}

const SHOP = {
  "mix.exs": '[{:coins, "1"}, {:lint, "1", only: :dev}]',
  ".env": "secret",
  "NOTES.md": "notes\n",
  "priv/prices.csv": "1,2\r\n",
  "deps/coins/mix.exs": "coins",
  "deps/coins/lib/coins.ex": "defmodule Coins do end",
  "deps/lint/mix.exs": "lint",
  "deps/lint/lib/lint.ex": "defmodule Lint do end",
};

it("a dropped folder comes with the dependencies that it names, and with data only if it reads files", async () => {
  const sources = ["lib/shop.ex", "mix.exs", "deps/coins/lib/coins.ex", "deps/coins/mix.exs"];
  expect(await namesOf({ ...SHOP, "lib/shop.ex": "# Lint\nCoins.add()" })).toEqual([
    ...sources,
    "mabeam/checkout.json",
  ]);
  expect(await namesOf({ ...SHOP, "lib/shop.ex": "Coins.add(File.read!(path))" })).toEqual([
    ...sources,
    "priv/prices.csv (base64)",
    "mabeam/checkout.json",
  ]);
});
