import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { root } from "../../project.mjs";
import { apiPage } from "./api.ts";
import { REFERENCE_FOLDER, withRelativeLinks } from "./markdown.ts";
import { referencePages } from "./pages.ts";
import { sectionsOf, taggedComments } from "./tagged-comments.ts";

test("the reference is up to date (else run `npm run generate -- reference`)", async () => {
  const pages = await referencePages();
  const folder = join(root, REFERENCE_FOLDER);
  for (const [name, text] of pages) await expect.soft(text).toMatchFileSnapshot(join(folder, name));
  expect(readdirSync(folder).filter((name) => name.endsWith(".md") && !pages.has(name))).toEqual([]);
});

test("the API lists the options of unions and the functions of modules, but not the simulator's types", () => {
  const entries = new Map(
    apiPage()
      .split("\n### ")
      .map((entry) => [entry.slice(0, entry.indexOf("\n")), entry]),
  );
  expect(entries.get("VariableDefinition")).toMatch(/`measure\?.*`min: number`.*`choices: .*"structured"/s);
  expect(entries.get("Parameter")).toMatch(/`when\?.*`log\?.*`choices: /s);
  expect(entries.get("supervisor")).toContain("`restartChild(ctx: Context, sup: ServerName, id: Term)`");
  expect(entries.get("defineLab")).toContain("[LabDefinition](#labdefinition)");
  expect(["World", "Node", "Loop", "ActionSpec"].filter((name) => entries.has(name))).toEqual([]);
});

function sectionsIn(files: Record<string, string>, page: string) {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-reference-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return Object.fromEntries(sectionsOf(taggedComments(folder), page));
}

test("a limit has the value of its constant, in the unit of its name", () => {
  const files = {
    "a.ts": `import { SECOND } from "./b.ts";
      /** A wait. @limit Runs */
      const WAIT_US = (1 + 2) * SECOND;
      const LIMITS = {
        /** A file. @limit Runs */
        fileBytes: 2 ** 21,
        /** Rows. @limit Runs */
        rows: 10_000,
      };`,
    "b.ts": "export const SECOND = 1_000_000;",
  };
  expect(sectionsIn(files, "limits").Runs).toContain(
    "| A wait. | 3 s |\n| A file. | 2 MiB |\n| Rows. | 10,000 |",
  );
});

test("a limit without a number, and a tag that is not last, are refused", () => {
  expect(() => sectionsIn({ "a.ts": "/** A. @limit Runs */\nconst A = f();" }, "limits")).toThrow(
    "numeric constant",
  );
  expect(() => sectionsIn({ "a.ts": "/**\n * @format A\n * Text.\n */" }, "formats")).toThrow("last line");
});

test("a text takes a number from its constant, and a name that is none is refused", () => {
  const sectionWith = (text: string) => {
    const files = {
      "a.ts": `/** ${text} @difference Files */\nconst WAIT_MS = 5_000;`,
      "b.ts": "const DATA_BYTES = { page: 2_000_000 };",
    };
    return sectionsIn(files, "elixir-differences");
  };
  expect(sectionWith("{@value b.ts#DATA_BYTES.page} in {@value WAIT_MS}.").Files).toBe("- 2 MB in 5 s.");
  expect(() => sectionWith("{@value RENAMED_MS}")).toThrow("numeric constant");
});

test("a format lists inherited and nested members with their comments", () => {
  const source = `interface Base { readonly a: 1; readonly b: 2 }
    /** A file. @format File */
    interface File extends Omit<Base, "b"> {
      /** Its rows. */
      readonly rows?: readonly {
        /** From 0. */
        readonly at: number;
      }[];
    }`;
  expect(sectionsIn({ "a.ts": source }, "formats")).toEqual({
    File: "A file.\n\n- `a: 1`\n- `rows?: {…}[]`. Its rows.\n  - `at: number`. From 0.",
  });
});

test("comments with a position open their section, whatever their paths", () => {
  const files = {
    "a.ts": "/** Last. @format File */",
    "b.ts": "/** Second. @format File #2 */",
    "c.ts": "/** First. @format File #1 */",
  };
  expect(sectionsIn(files, "formats")).toEqual({ File: "First.\n\nSecond.\n\nLast." });
});

test("Elixir files have tagged comments too", () => {
  const source = "# Other.\ndef a, do: 1\n  # One\n  # two.\n  # @difference Maps\ndef b, do: 2\n";
  expect(sectionsIn({ "a.ex": source }, "elixir-differences")).toEqual({ Maps: "- One\n  two." });
});

test("links become relative, but code stays as it is", () => {
  expect(withRelativeLinks("[a](docs/a.md#b) [`c`](src/c.ts) [d](#d) docs/reference/e.md. `docs/f.md`")).toBe(
    "[a](../a.md#b) [`c`](../../src/c.ts) [d](#d) [docs/reference/e.md](e.md). `docs/f.md`",
  );
});
