// The glossary: no word belongs to two terms, and the pieces of a sentence concatenate back to it.

import { describe, expect, it } from "vitest";
import { createFinder, formsOf } from "#analysis/glossary/find-terms.ts";
import { GLOSSARY } from "./glossary.ts";

describe("the glossary", () => {
  it("gives every form one meaning, and every term one of some length", () => {
    const forms = GLOSSARY.flatMap((term) => formsOf(term));
    expect(forms.filter((form, i) => forms.indexOf(form) !== i)).toEqual([]);
    for (const term of GLOSSARY) expect(term.meaning.length).toBeGreaterThan(30);
  });

  it("finds every term by its name, and explains none by itself alone", () => {
    const { find } = createFinder(GLOSSARY);
    for (const { id, ...wording } of GLOSSARY) {
      expect(find(`(${wording.name}!)`)).toEqual([
        { text: "(" },
        { text: wording.name, term: id },
        { text: "!)" },
      ]);
      expect(
        find(wording.meaning)
          .map(({ text }) => text)
          .join(""),
      ).toBe(wording.meaning);
    }
  });
});

it("takes whole words, the longest, and the first place of each", () => {
  const { find } = createFinder(GLOSSARY);
  const marked = (text: string) =>
    find(text)
      .map((piece) => (piece.term === undefined ? piece.text : `[${piece.text}]`))
      .join("");
  expect(marked("The Leader of term 2 leads; a leader recalls nodes_1.")).toBe(
    "The [Leader] of [term] 2 leads; a leader recalls nodes_1.",
  );
  expect(marked("another learning\u00a0rate, no rate")).toBe("another [learning\u00a0rate], no rate");
  expect(marked("nothing here")).toBe("nothing here");
});
