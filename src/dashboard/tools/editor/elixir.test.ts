import { readFileSync } from "node:fs";
import { ensureSyntaxTree, indentRange } from "@codemirror/language";
import { EditorState } from "@codemirror/state";
import { describe, expect, it } from "vitest";
import { bundleOf } from "#elixir/project/bundle.ts";
import { draftStore, openDraft, openLanguage, TEMPLATE_TITLES, templateOf } from "./drafts.ts";
import { ELIXIR_LANGUAGE } from "./elixir-language.ts";
import { errorLinesOf } from "./error-places.ts";
import { languageOf, otherLanguageOf } from "./languages.ts";

function stateOf(doc: string) {
  const state = EditorState.create({ doc, extensions: ELIXIR_LANGUAGE });
  const tree = ensureSyntaxTree(state, doc.length, 60_000);
  return { state: state.update().state, tree };
}

function tokensOf(doc: string, name: string): string[] {
  const found: string[] = [];
  stateOf(doc).tree?.iterate({
    enter: (node) => void (node.name === name && found.push(doc.slice(node.from, node.to))),
  });
  return found;
}

describe("the Elixir language", () => {
  it.each(["supervised-app.ex", "replicated-app.ex"])("indents %s as mix format does", (name) => {
    const formatted = readFileSync(`examples/${name}`, "utf8");
    const { state } = stateOf(formatted.replace(/^ +/gm, ""));
    expect(indentRange(state, 0, state.doc.length).apply(state.doc).toString()).toBe(formatted);
  });

  it("finds no comment or keyword in texts, atoms and keys", () => {
    const code = `f("a #{if x, do: "}"} end", ~r/#do/i, ~S(#{), ?#, :end, m.end) # yes\n"""\n# do\n"""\nend`;
    expect(tokensOf(code, "comment")).toEqual(["# yes"]);
    expect(tokensOf(code, "keyword")).toEqual(["if", "end"]);
  });
});

describe("pasted code", () => {
  it.each(Object.keys(TEMPLATE_TITLES))("is recognised as the language of %s in any other draft", (name) => {
    for (const draft of ["a.ts", "a.ex", "a.py"])
      expect(otherLanguageOf(draft, templateOf(name) ?? "")).toBe(
        languageOf(draft) === languageOf(name) ? undefined : languageOf(name),
      );
  });

  it("stays where it is if it is a fragment, or quotes Elixir", () => {
    expect(otherLanguageOf("a.ts", "x = 1")).toBeUndefined();
    expect(
      otherLanguageOf("a.ts", "/*\ndefmodule A do\n*/\nexport default defineScenario()"),
    ).toBeUndefined();
  });
});

describe("an error's places", () => {
  const files = [
    { file: "lib/a.ex", text: "1\n2\n" },
    { file: "my lib/a.ex", text: "1\n2\n3" },
  ];
  const placesOf = (fileName: string, text: string, error: string) =>
    errorLinesOf({ fileName, text }, error).flatMap(({ place }) => place ?? []);

  it("are the bundle's lines of every unsupported call", () => {
    const error = `lib/a.ex:2: ** (CompileError) this program uses what the simulator's Elixir does not support:
    lib/a.ex:2: File.read/1
    my lib/a.ex:3: Port.open/2
    other.ex:1: File.rm/1`;
    expect(placesOf("shop.ex", bundleOf(files), error)).toEqual([
      { label: "lib/a.ex:2", line: 3, note: "Not supported: File.read/1" },
      { label: "my lib/a.ex:3", line: 7, note: "Not supported: Port.open/2" },
    ]);
  });

  it("are a single file's own lines", () => {
    expect(placesOf("a.exs", "1\n2", "a.exs:2: ** (SyntaxError) no")[0]?.line).toBe(2);
    expect(placesOf("a.ts", "", "Error: a.ts:12: no\nmore")).toEqual([{ label: "a.ts:12", line: 12 }]);
  });
});

it("a language opens on its first template, and later where it was left", () => {
  const openedBy = (language) => {
    openLanguage(language);
    return draftStore.getState().open;
  };
  expect(openedBy("Elixir")).toBe("supervised-app.ex");
  openDraft("race_test.exs");
  expect(["Python", "Elixir", "Elixir", "TypeScript"].map(openedBy)).toEqual([
    "voting-policy.py",
    "race_test.exs",
    "race_test.exs",
    "gen-server.ts",
  ]);
});
