import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { EXAMPLES } from "../playground/examples.ts";
import { TEMPLATE_TITLES, templateOf } from "./drafts.ts";
import { ELIXIR_LANGUAGE } from "./elixir-language.ts";
import { languageOf } from "./languages.ts";
import { ALL_HABITS, Typist } from "./testkit/typist.ts";

// CodeMirror stops parsing after 20 ms, so on a busy machine a line would lack its indentation.
beforeAll(() => void vi.useFakeTimers({ toFake: ["Date"] }));
afterAll(() => void vi.useRealTimers());

const TEMPLATES = Object.keys(TEMPLATE_TITLES)
  .filter((fileName) => languageOf(fileName) === "Elixir")
  .map((fileName) => ({ fileName, text: templateOf(fileName) ?? "" }));

describe.each(ALL_HABITS)("typing key by key, %o,", (habits) => {
  it.each([...EXAMPLES, ...TEMPLATES])("gives $fileName", ({ text }) => {
    expect(new Typist(ELIXIR_LANGUAGE).type(text, habits)).toBe(text);
  });
});
