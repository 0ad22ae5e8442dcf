// The public text has what the page shows, and nothing else.
import { expect, test } from "vitest";
import { CHAPTERS } from "#catalog/chapters.ts";
import { chapterOf } from "../testkit/chapters.ts";
import { publicText, writePublicText } from "./public-text.ts";

const publish = (text, withNotes) => publicText({ file: "a.md", text }, withNotes);
const describePage = (text) => {
  const { title, summary, lead, sections, footnotes } = chapterOf(text);
  return { title, summary, lead, sections, footnotes };
};

test.each([
  ["a\n\n[exam]: https://a.test/SECRET?token=1", "a"],
  ['[a][b]\n\n[b]: https://a.test "SECRET"\n[b]: https://a.test/SECRET', "[a](https://a.test)"],
  ["- a\n\n  [b]: https://a.test/SECRET\n\n> c\n>\n> [d]: /SECRET", "- a\n> c"],
  ["a[^1]\n\n[^1]: b\n\n[^1]: SECRET\n\n[^cut]: SECRET", "a[^1]\n[^1]: b"],
  ["$$\nL = W % SECRET\n% SECRET\n$$ {#eq-SECRET}", "$$\nL = W\n$$"],
  ["**$a % SECRET$**\n\n```math\nb % SECRET\n```", "**$a$**\n```math\nb\n```"],
  ['![a](b.png "SECRET"){width=50% fig-alt="SECRET"}', "![a](b.png){width=50%}"],
  ["[a](file:///home/SECRET.pdf)", "[a]()"],
  ['[a](b.pdf){title="SECRET"} [c]{lang="SECRET"}', "[a](b.pdf) c"],
  ["|a|\n|-|\n|b \\| c|SECRET|", "| a |\n|---|\n| b \\| c |"],
  ['## A {#a data-notes="SECRET"}', "## A {#a}"],
  ["```python SECRET\n1\n```", "```python\n1\n```"],
  ['```python title="SECRET.py"\n1\n```', "```python\n1\n```"],
  ["---\ntitle: T\nsummary: S\ndescription: SECRET\n---\n# SECRET\n\na", "---\ntitle: T\nsummary: S\n---\na"],
  ['a\n\n<div class="notes">\n<div>SECRET</div>\nSECRET\n</div>', "a"],
  ['a <span hidden>SECRET</span><span style="display: none">SECRET</span> [SECRET]{.hidden}', "a"],
  ['a\n\n::: {.content-hidden when-profile="student"}\nSECRET\n:::', "a"],
  ["a\n\n```{r, include=FALSE}\nSECRET\n```\n\n```{python}\n#| echo: false\nSECRET\n```", "a"],
  ["```{r, include=FALSE}\nknitr::opts_chunk$set(echo = FALSE)\n```\n\na\n\n```{r}\nSECRET\n```", "a"],
  ['## A\n\n## SECRET {visibility="hidden"}\n\n### SECRET\n\n## B', "## A\n## B"],
  ['a\n\n```{.python .content-visible when-profile="teacher"}\nSECRET\n```', "a"],
  ["a\n\n```{comment}\nSECRET\n```", "a"],
  ["a\n\n---\n\nit`s\nNote: SECRET it`s", "a\n---\nit`s"],
  ["a\n\n---\nclass: b\nc\n???\nSECRET\n---\nd", "a\n---\nc\n---\nd"],
  ['a\n\n---\n\nb\n\n---\n\nSECRET\n<!-- .slide: data-visibility="hidden" -->', "a\n---\nb"],
  ["a\n\n^ SECRET\nSECRET\n\nb", "a\nb"],
  ["a\n\n---\n\nb\n\nNote: SECRET\n\n-----\n\nSECRET", "a\n---\nb"],
  ["$a \\phantom{\\frac{42}{b} \\kern 1em} c^{2}$", "$a \\phantom{\\frac{00}{x} \\kern 1em} c^{2}$"],
  ["$\\hphantom{4} \\vphantom{2}$", "$\\hphantom{0} \\vphantom{0}$"],
  ["$\\phantom{\\begin{array}{cr}4&2\\end{array}}$", "$\\phantom{\\begin{array}{cr}0&0\\end{array}}$"],
  [
    "```lab l\ntext: [a](b.md 'SECRET') $c % SECRET$\n```".replace(/^/, "## A\n"),
    "## A\n```lab l\ntext: [a](b.md) $c$\n```",
  ],
])("%j is published as %j", (text, expected) => {
  expect(publish(text).value.replace(/\n+/g, "\n").trim()).toBe(expected);
});

test.each([
  "::: solution\nSECRET\n:::",
  "::: {.callout-note .teacher}\nSECRET\n:::",
  '<div class="answer">\nSECRET\n</div>',
  "<Solution>SECRET</Solution>",
  "![b](/home/SECRET.png)",
  '<span v-if="false">SECRET</span>',
  "[SECRET]{.deletion}",
  "![b](SECRET.png){.content-hidden}",
  "SECRET\n{: .hidden}",
  "SECRET {.hidden}\n===\n\nSECRET",
  "SECRET {.hidden}\n------\n\nSECRET",
  "{% if site.teacher %}\nSECRET\n{% endif %}",
  "??? answer\n    SECRET",
  "```{=latex}\n\\note{SECRET}\n```",
  '<aside class="notes">\nSECRET',
  "::: notes\nSECRET",
])("%j is refused with its line, opens with a warning, and is left out of a link", (block) => {
  for (const above of ["a\n\nb\n\n", "a\n\n---\n\n"]) {
    const text = `${above}${block}`;
    expect(publish(text).error).toMatch(/^a\.md:5: [^\n]+$/);
    expect(chapterOf(text).warnings).toContainEqual(expect.objectContaining({ line: 5, isRefusal: true }));
    expect(writePublicText(text)).not.toContain("SECRET");
  }
});

test.each([
  "hide: True\n---",
  '# Not this year\n"hide" : true\n---',
  "tags: [\n  b,\n]\ndisabled: true\n---",
  "\n```yml\nhide: true\n```",
  "\n<!--\n_paginate: false\n_hide: true\n-->",
  "\n<style scoped>\nh1 { color: red }\nsection { display: none }\n</style>",
])("%j hides its slide", (opening) => {
  const { value } = publish(`---\ntheme: seriph\n---\na\n\n---\n${opening}\n\nSECRET\n\n---\n\nb`);
  expect(value.replace(/\n+/g, "\n")).toMatch(/(^|\n)a\n---\nb$/);
});

test("Marp's class hides slides until another one takes its place", () => {
  const slides = ["a", "<!-- class: hidden -->\nSECRET", "SECRET", "<!-- class: lead -->\nb"];
  const { value } = publish(`---\nmarp: true\n---\n${slides.join("\n\n---\n\n")}`);
  expect(value.replace(/\n+/g, "\n")).toBe("---\nmarp: true\n---\na\n---\nb");
});

test.each(["[.hide-slide]\nSECRET", 'SECRET <!-- .element: style="display: none" -->'])(
  "the command in %j is refused, and a link leaves out its slide",
  (block) => {
    const text = `a\n\n---\n\n${block}\n\n---\n\n[.hide-footer]\nb`;
    expect(publish(text).error).toMatch(/^a\.md:5: [^\n]+$/);
    expect(writePublicText(text).replace(/\n+/g, "\n")).toBe("a\n---\nb");
  },
);

const FIGURE = "```figure f\ntitle: F\nscenario: s\nuntil: 1 s\n```";

test.each([
  `a\n\n---\n\nNote: SECRET\n\nSECRET\n\n---\n\n${FIGURE}`,
  `a\n\n---\nb\n^SECRET\n\n${FIGURE}`,
  `a\n\nb\n\n---\nexclude: true\n\nSECRET\n\n---\n\n${FIGURE}`,
  "# A\nb\n---\nc\nNote: SECRET",
])("%j may be a deck, so it is refused until its header says so", (text) => {
  expect(publish(text).error).toMatch(/^a\.md:5: [^\n]+type: slide[^\n]+$/);
  expect(chapterOf(text).warnings).toContainEqual(expect.objectContaining({ line: 5, isRefusal: true }));
  expect(writePublicText(text)).not.toContain("SECRET");
  expect(publish(`---\ntype: slide\n---\n${text}`).value).not.toContain("SECRET");
});

test("a block in the notes is refused only if the notes are published", () => {
  const text = "a\n\n::: notes\n::: solution\nb\n:::\n:::";
  expect(publish(text).ok).toBe(true);
  expect(publish(text, true).error).toMatch(/^a\.md:4: /);
});

test.each([
  "- a\n  - b\n\n    ```\n    c\n    ```\n- [x] d\n\n10. e\n11. f",
  "- [ ] a\n\n- [x] b\n\n  c",
  "> [!NOTE]- A\n> b\n>\n> - c\n>   > d",
  "A\n===\n\nB\n---\n\na  \nb\\\nc <br> P<sub>*1*</sub> ~~d~~ ***e*** __f__ \\* &amp;",
  "[a \\[1\\] `]`](<b c.pdf>) <https://a.test> www.a.test [![d](e.png)](https://a.test/f_(g)) ![[h i.png|30]]",
  "a[^1] $x$ \\(y\\)\n\n[^1]: b\n\n    c\n\n\\[\nz\n\\]",
  "| a | b |\n|:-:|--:|\n| `c \\| d` | |",
  "List<String> and #PID<0.7.0> and <b>a</b>",
])("the copy of %j shows the same, on the same lines", (text) => {
  expect(describePage(publish(text).value)).toEqual(describePage(text));
});

test.each(CHAPTERS.map((chapter) => [chapter.id, chapter]))("so does the copy of %s", async (_, chapter) => {
  const text = await chapter.text();
  expect(describePage(publish(text).value)).toEqual(describePage(text));
});

test("Slidev begins a slide at any line that begins with three hyphens", () => {
  const text =
    "---\nmdc: true\nlayout: cover\n---\n\na\n\n--- #SECRET\nhide: true\n---\n\nSECRET\n\n--- #SECRET\n\nb";
  expect(publish(text).value).toMatch(/\na\s+---\s+b\s*$/);
  expect(publish(text).value).not.toContain("SECRET");
});
