import { describe, expect, it } from "vitest";
import { blocksOf, spansOf } from "./markup.ts";

describe("a task's markup", () => {
  it("has paragraphs, headings, lists and tables, with or without blank lines between them", () => {
    const task =
      "One\r\ntwo.\n## Rules\nSend:\n- a\n  more\n- b\n\n1. first\n| x | y |\n|---|:-:|\n| `a | b` | c \\| d |\nEnd";
    expect(blocksOf(task, "elixir")).toEqual([
      { kind: "paragraph", text: "One two." },
      { kind: "heading", text: "Rules" },
      { kind: "paragraph", text: "Send:" },
      { kind: "bullets", items: ["a more", "b"] },
      { kind: "numbers", items: ["first"] },
      {
        kind: "table",
        rows: [
          ["x", "y"],
          ["`a | b`", "c | d"],
        ],
      },
      { kind: "paragraph", text: "End" },
    ]);
  });

  it("shows a fenced block only in its language, and an unclosed one to the end", () => {
    const task = "```ts\nf();\n```\n```elixir\n## f\n\nf()\n```\n```\nboth";
    expect(blocksOf(task, "typescript")).toEqual(["f();", "both"].map((text) => ({ kind: "code", text })));
    expect(blocksOf(task, "elixir")).toEqual(["## f\n\nf()", "both"].map((text) => ({ kind: "code", text })));
  });

  it("keeps HTML, links and stray marks as text", () => {
    expect(spansOf("<b>[a](javascript:b)</b> `x ** y` **z** 2 ** 3 `")).toEqual([
      { kind: "text", text: "<b>[a](javascript:b)</b> " },
      { kind: "code", text: "x ** y" },
      { kind: "text", text: " " },
      { kind: "bold", text: "z" },
      { kind: "text", text: " 2 ** 3 `" },
    ]);
  });
});
