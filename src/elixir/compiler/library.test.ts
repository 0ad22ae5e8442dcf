import { expect, test } from "vitest";
import { loadElixir } from "../index.ts";
import { createLibrary } from "./library.ts";

test("a module reads its deferred functions also while another one has its name", async () => {
  const { parse } = await loadElixir();
  const text = "defmodule Enum do\n  def first_used_later, do: 7\nend\n";
  const hidden = createLibrary([{ file: "hidden.ex", text }], [], parse).find("Elixir.Enum");
  expect(hidden.functions.get("first_used_later/0")).toMatchObject({ kind: "def", line: 2 });
});
