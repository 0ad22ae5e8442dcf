import { describe, expect, it } from "vitest";
import { type Item, itemsOfFiles, readProject } from "./project-files.ts";

const file = (name: string, text = name): Item => ({ name, file: async () => new File([text], name) });
const folder = (name: string, ...items: readonly Item[]): Item => ({ name, list: async () => items });
const locked = (name: string): Item => ({ name, list: () => Promise.reject(new Error(`${name} is locked`)) });

describe("readProject", () => {
  it("reads a folder in path order, and opens no folder that a project skips", async () => {
    const skipped = ["deps", "_build", ".git"].map(locked);
    const lib = folder("lib", file("b.ex"), folder("deps", file("a.ex")), file("old.erl"), file("notes.md"));
    expect(await readProject([folder("shop", file("mix.exs"), ...skipped, lib)])).toEqual({
      ok: true,
      value: {
        name: "shop",
        files: [
          { file: "lib/b.ex", text: "b.ex" },
          { file: "lib/deps/a.ex", text: "a.ex" },
          { file: "lib/old.erl", text: "" },
          { file: "mix.exs", text: "mix.exs" },
        ],
      },
    });
  });

  it("reads the flat list of a file input as its folder", async () => {
    const files = ["shop/mix.exs", "shop/deps/x/lib/x.ex", "shop/lib/a.ex", "shop/lib/b.ex"].map((path) =>
      Object.assign(new File([""], path.replace(/.*\//, "")), { webkitRelativePath: path }),
    );
    const project = await readProject(itemsOfFiles(files));
    expect(project.ok && project.value.files.map((one) => one.file)).toEqual([
      "lib/a.ex",
      "lib/b.ex",
      "mix.exs",
    ]);
  });

  it.each([
    ["there is no .ex or .exs file", [folder("empty")]],
    ["Erlang is not read", [file("sup.erl")]],
    ["two files are named a.ex", [file("a.ex"), file("a.ex")]],
    ["lib is locked", [folder("shop", locked("lib"))]],
    ["the limit is 5 MB", [file("a.ex", "#".repeat(5_000_001)), locked("later")]],
    ["more than 20000 files", [{ name: "home", list: async () => Array(20_001).fill(file("a.txt")) }]],
  ])("refuses: %s", async (reason, items) => {
    expect(await readProject(items)).toEqual({ ok: false, error: expect.stringContaining(reason) });
  });
});
