import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it } from "vitest";
import { TaskText } from "./task-text.tsx";

function html(text, language = "elixir") {
  const markup = renderToStaticMarkup(<TaskText text={text} language={language} />);
  return markup.slice(markup.indexOf(">") + 1, -"</div>".length).replaceAll(' scope="col"', "");
}

describe("a task's markup", () => {
  it("has paragraphs, headings, lists and tables, with or without blank lines between them", () => {
    const task =
      "One\r\ntwo.\n## Rules\nSend:\n- a\n  more\n- b\n\n1. first\n| x | y |\n|---|:-:|\n| `a | b` | c \\| d |\nEnd";
    expect(html(task)).toBe(
      "<p>One\ntwo.</p><h3>Rules</h3><p>Send:</p><ul><li>a\nmore</li><li>b</li></ul><ol><li>first</li></ol>" +
        "<table><thead><tr><th>x</th><th>y</th></tr></thead>" +
        "<tbody><tr><td><code>a | b</code></td><td>c | d</td></tr></tbody></table><p>End</p>",
    );
  });

  it.each([
    [
      "a table without a delimiter row",
      "| a | b |\n| 1 | 2 |",
      "<table><thead><tr><th>a</th><th>b</th></tr></thead><tbody><tr><td>1</td><td>2</td></tr></tbody></table>",
    ],
    [
      "a row with more cells than the first",
      "| a\n|---|---|---|\n| 1 | 2",
      "<table><thead><tr><th>a</th><td></td></tr></thead><tbody><tr><td>1</td><td>2</td></tr></tbody></table>",
    ],
    [
      "a list that begins at 0, in mid-paragraph",
      "Do:\n0. a\n1. b",
      "<p>Do:</p><ol><li>a</li><li>b</li></ol>",
    ],
    ["a list with both bullets", "* a\n- b", "<ul><li>a</li><li>b</li></ul>"],
    [
      "rows and items in an indented fence",
      "- a\n    ```\n|> f()\n2. b\n    ```",
      "<ul><li>a</li></ul><pre>|&gt; f()\n2. b</pre>",
    ],
    ["bold before a letter", "**Note:**x", "<p><b>Note:</b>x</p>"],
  ])("accepts %s", (_what, text, expected) => expect(html(text)).toBe(expected));

  it("shows a fenced block only in its language, and an unclosed one to the end", () => {
    const task = "```ts\nf();\n```\n```elixir\n## f\n\nf()\n```\n```\nboth";
    expect(html(task, "typescript")).toBe("<pre>f();</pre><pre>both</pre>");
    expect(html(task, "elixir")).toBe("<pre>## f\n\nf()</pre><pre>both</pre>");
  });

  it("keeps HTML, links and stray marks as text", () => {
    expect(html("<b>[a](javascript:b)</b> `x ** y` **z** 2 ** 3 `")).toBe(
      "<p>&lt;b&gt;[a](javascript:b)&lt;/b&gt; <code>x ** y</code> <b>z</b> 2 ** 3 `</p>",
    );
  });

  it("keeps HTML and links as text in every kind of block", () => {
    const text = "<img src=x> [a](javascript:b) <javascript:c> https://example.org";
    const shown = html(`${text}\n# ${text}\n- **${text}**\n| ${text} |\n| ${text} |`);
    expect(shown.split(text.replaceAll("<", "&lt;").replaceAll(">", "&gt;"))).toHaveLength(6);
    expect(shown).not.toMatch(/<(a|img)\b/);
  });

  it.each(["__MODULE__ _a_ 2*x*y ~5~ \\n \\*", "![a](https://example.org/a.png)", "[a]: b", "---"])(
    "shows %s as it is written",
    (text) => expect(html(text)).toBe(`<p>${text}</p>`),
  );
});
