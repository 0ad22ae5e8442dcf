import { describe, expect, it } from "vitest";
import { notebookProse } from "#course/notebook/ui/notebook.tsx";
import { entriesOfNotebook, entryOf, withEditsOf } from "./cell-entries.ts";
import { entriesThrough, statesOf } from "./cell-states.ts";
import { withCellCode } from "./edit-cell.ts";
import { whyNotebookTooLarge } from "./notebook-file.ts";
import { readNotebook } from "./read-notebook.ts";

const fenced = (code: string, language = "elixir"): string => `\`\`\`${language}\n${code}\n\`\`\``;
const annotated = (settings: object): string => `<!-- livebook:${JSON.stringify(settings)} -->`;
const blocksOf = (...parts: string[]) => readNotebook("a.livemd", parts.join("\n\n")).value;
const cellsOf = (...parts: string[]) => blocksOf(...parts).filter(({ kind }) => kind === "cell");

describe("a notebook's cells", () => {
  it.each([
    ["forced Markdown", `${annotated({ force_markdown: true })}\n\n${fenced("no")}`],
    ["another language", fenced("no.", "erlang")],
    ["a solution", `<details style="a">\n<summary>Hint</summary>\n\n${fenced("no")}\n\n</details>`],
    ["nested details", `<details>\n<details><summary>a</summary>b</details>\n${fenced("no")}\n</details>`],
    ["details that are never closed", "<details>\n\n## Next"],
    ["a list", `* item\n\n${fenced("no").replace(/^/gm, "  ")}`],
    ["a quote", fenced("no").replace(/^/gm, "> ")],
    ["a comment", `<!--\n${fenced("no")}\n-->`],
    ["a longer fence", `\`\`\`\`markdown\n${fenced("no")}\n\`\`\`\``],
    ["a damaged annotation", "<!-- livebook:{ -->"],
    ["a smart cell's settings", annotated({ attrs: { source: "a --> b" }, livebook_object: "smart_cell" })],
  ])("do not include %s", (_what, text) => {
    expect(cellsOf("# Title", text, fenced("yes")).map(({ code }) => code)).toEqual(["yes"]);
  });

  it("come without stored outputs, annotations and the stamp, also from Windows", () => {
    const output = [annotated({ output: true }), fenced("1", ""), fenced("1", "output")];
    const parts = [
      annotated({ persist_outputs: true }),
      "# Jar",
      fenced("a\n## b"),
      ...output,
      "End",
      annotated({ stamp: {} }),
    ];
    expect(blocksOf(`\uFEFF${parts.join("\n\n").replaceAll("\n", "\r\n")}`)).toMatchObject([
      { kind: "heading", depth: 1, markdown: "Jar" },
      { kind: "cell", number: 1, code: "a\n## b", after: 0 },
      { kind: "text", markdown: "End" },
    ]);
  });

  const x = fenced("x");
  const BRANCHED = ["## A", x, "## B", x, annotated({ branch_parent_index: 0 }), "## C", x, x, "## D", x];

  it("name their parents and their branch in their entries, and an empty one only takes its number", () => {
    expect(entriesOfNotebook([...BRANCHED, fenced(""), x].join("\n")).slice(3)).toEqual([
      "# Cell 4 (in a branch, after 1, 3)\nx",
      "# Cell 5 (after 1-2)\nx",
      "# Cell 7 (after 1-2, 5-6)\nx",
    ]);
  });

  it("run after the cells that lead to them and have not run", () => {
    const cells = cellsOf(...BRANCHED);
    const entries = (...numbers: number[]): string[] =>
      numbers.map((number) => entryOf(cells[number - 1], cells));
    const ran = (...numbers: number[]) => statesOf(cells, entries(...numbers), []);
    expect(entriesThrough(cells[3], cells, ran())).toEqual(entries(1, 3, 4));
    expect(entriesThrough(cells[4], cells, ran(1))).toEqual(entries(2, 5));
    expect(entriesThrough(cells[1], cells, ran(1, 2, 5))).toEqual(entries(2));
  });

  it("keep the answers of release 0.5.0, which did not count empty cells", () => {
    const group = { entry: { text: "# Cell 1\nx" }, lines: [] };
    expect(statesOf(cellsOf(fenced(""), x), [group.entry.text], [group])).toEqual([
      { validity: "fresh" },
      { validity: "evaluated", evaluation: group },
    ]);
  });
});

describe("an edit of a cell", () => {
  const around = (cell: string): string =>
    `\uFEFF${annotated({ persist_outputs: true })}\r\n# A \u2028\n${fenced("a")}\r\n${cell}\r\n${annotated({ output: true })}\r${fenced("1", "")}  `;

  it.each([
    ["CRLF", "```elixir\r\nold\r\n```", "a\n\nb\n", "```elixir\r\na\r\n\r\nb\r\n\r\n```"],
    ["no line", "```elixir\n```", "a", "```elixir\na\n```"],
    ["nothing left", fenced("old"), "", fenced("")],
    ["longer fences", "````elixir x\nold\n````` ", "```\n$&", "````elixir x\n```\n$&\n````` "],
    ["a fence in the code", fenced("old"), '"\n  ```\n"', '````elixir\n"\n  ```\n"\n````'],
    ["tildes and an indent", "  ~~~elixir\n  old\n  ~~~", "a\n b", "  ~~~elixir\n  a\n   b\n  ~~~"],
  ])("changes no other byte, with %s", (_what, before, code, after) => {
    expect(withCellCode(around(before), 2, code).value).toBe(around(after));
  });

  it.each([
    ["a blank line", (comment: string) => `${comment}\n\n`],
    ["CRLF", (comment: string) => `${comment}\r\n\r\n`],
    ["no blank line", (comment: string) => `${comment}\n`],
    ["the fence on its line", (comment: string) => comment],
    ["several lines", (comment: string) => `${comment.replace("{", "{\n")}\n\n`],
  ])("makes a smart cell an ordinary one, if its comment has %s", (_what, write) => {
    const smart = write(annotated({ attrs: "e30", livebook_object: "smart_cell" }));
    const notebook = (first: string): string => `# A\n\n${first}\n\n${smart}${fenced("other")}\n`;
    const text = notebook(smart + fenced("old"));
    expect(withCellCode(text, 1, "new").value).toBe(notebook(fenced("new")));
    expect(withCellCode(text, 1, "old").value).toBe(text);
  });

  it("keeps the settings of an ordinary cell", () => {
    const settings = `${annotated({ reevaluate_automatically: true })}\n\n`;
    expect(withCellCode(settings + fenced("old"), 1, "new").value).toBe(settings + fenced("new"));
  });

  it("reaches a last cell that is not closed", () => {
    for (const text of ["```elixir", "```elixir\n", "```elixir\nold\n"])
      expect(withCellCode(text, 1, "a\n").value).toBe("```elixir\na\n");
  });

  it("is refused if the notebook could not be read afterwards", () => {
    expect(withCellCode(fenced(""), 1, "x".repeat(500_000)).error).toContain("too large");
  });

  it("comes back from the cell's last entry", () => {
    const entries = [
      "# Cell 2 (after 1)\nfirst",
      "typed",
      "# Cell 2 (after 1)\nlast",
      "# Cell 1 (first)\na",
      "# Cell 9 (first)\nb",
    ];
    expect(withEditsOf(entries, around(fenced("")))).toBe(around(fenced("last")));
  });
});

it.each([
  ["x".repeat(500_001), "too large"],
  ["x\n".repeat(10_001), "too long"],
  ["PK\0", "not a text file"],
  ["\n<!DOCTYPE html>", "a web page"],
  [" \n", "empty"],
])("refuses bad file %#, and says why", (text, cause) => {
  expect(readNotebook("a.livemd", text).error).toContain(`a.livemd is ${cause}`);
});

it("refuses a file by its size alone", () => {
  expect(whyNotebookTooLarge("a", 500_000)).toBeUndefined();
  expect(whyNotebookTooLarge("a", 2e9)).toContain("500 kB");
});

describe("a notebook's text", () => {
  it("links only to the web, and has links for images", () => {
    const text =
      '[a](javascript:b) [c](#/run/d) [e](figure:f) ![g](https://a.test/g) <img src="https://a.test/h"> <a href="../i">j</a>';
    const parts = notebookProse(text)[0].parts.filter(({ kind }) => kind !== "text");
    expect(parts.map(({ href, parts: [words] }) => [words.text, href])).toEqual([
      ["a", undefined],
      ["c", undefined],
      ["e", undefined],
      ["Image: g", "https://a.test/g"],
      ["Image", "https://a.test/h"],
      ["j", undefined],
    ]);
  });

  it("loses the tags that only format, and keeps all others as text", () => {
    const [{ parts }] = notebookProse('<span style="a">#PID<0.1.0></span> <<a>> <script>b</script> `<div>`');
    expect(parts.map(({ text }) => text).join("")).toBe("#PID<0.1.0> <<a>> <script>b</script> <div>");
  });

  it.each([">", "- ", "*a ", "[", "a"])("is not parsed if it repeats %j without end", (mark) => {
    const text = mark.repeat(20_000);
    expect(notebookProse(text)).toEqual([{ kind: "listing", text }]);
  });
});
