import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it } from "vitest";
import { TaskText } from "./task-text.tsx";

function html(text, language = "elixir") {
  const markup = renderToStaticMarkup(<TaskText text={text} language={language} />);
  return markup.slice('<div class="lab-text">'.length, -"</div>".length);
}

describe("a task's markup", () => {
  it("has paragraphs, headings, lists and tables", () => {
    const task =
      "One\r\ntwo.\n## Rules\nSend:\n- a\n  more\n- b\n\n1. first\n\nSee:\n| x | y |\n|---|:-:|\n| `a | b` | c \\| d |\nEnd";
    expect(html(task)).toBe(
      "<p>One\ntwo.</p><h3>Rules</h3><p>Send:</p><ul><li>a\nmore</li><li>b</li></ul><ol><li>first</li></ol><p>See:</p>" +
        "<table><thead><tr><th>x</th><th>y</th></tr></thead>" +
        "<tbody><tr><td><code>a | b</code></td><td>c | d</td></tr></tbody></table><p>End</p>",
    );
  });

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

  it.each(["__MODULE__ _a_ 2*x*y ~5~ \\n \\*", "![a](https://example.org/a.png)", "[a]: b", "---"])(
    "shows %s as it is written",
    (text) => expect(html(text)).toBe(`<p>${text}</p>`),
  );
});
