// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { FIRST_EXAMPLE } from "./examples.ts";
import { hashOfText } from "./playground-store.ts";
import { newNameOf } from "./use-runs.ts";

const lastRun = { code: "", textHash: hashOfText(FIRST_EXAMPLE.text), entries: [], earlier: [] };

test.each([
  ["defmodule KeyValue.Store do\nend", "key_value.exs"],
  ["defmodule HTTPCart do\nend", "http_cart.exs"],
  [
    '# Like defmodule Chat\nIO.puts("""\ndefmodule Old\n""")\nIO.puts("#1"); defmodule(Shop, do: nil)',
    "shop.exs",
  ],
  ["1 + 1", "scratch.exs"],
  ["defmodule Mine do\nend\ndefmodule Chat do\nend", undefined],
])("%j, pasted over an example, is named %s", (text, name) => {
  expect(newNameOf({ fileName: FIRST_EXAMPLE.fileName, text }, lastRun)).toBe(name);
});
