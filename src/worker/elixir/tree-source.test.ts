import { expect, test } from "vitest";
import { treeSourceOf } from "./tree-source.ts";

const read = (text: string, file = "") => treeSourceOf([{ file, text }]);

test("JSON and code may come in a code fence, and a bundle gives its files", () => {
  expect(JSON.parse(read('```json\r\n{"children": []}\r\n```\r\n').value.json)).toEqual({ children: [] });
  expect(read("```elixir\r\n[A]\r\n```").value).toEqual({ files: [{ file: "", text: "\n[A]\n" }] });
  const { files } = read("# ==> a.ex <==\n1\n# ==> b.ex <==\n2\n").value;
  expect(files.map(({ file }) => file)).toEqual(["a.ex", "b.ex"]);
});

test.each([
  ["% The top.\n-module(top_sup).\n", ""],
  ["init(_) -> ignore.", "top_sup.erl"],
])("Erlang is pointed to the dump script: %j", (text, file) => {
  expect(read(text, file).error).toMatch(/^Erlang is not read; .*dump_tree\.exs/);
});

test("nothing, and more than 20 MB, are refused", () => {
  expect(read(" ").error).toContain("no code");
  expect(read("#".repeat(20_000_001)).error).toContain("at most 20 MB");
});
