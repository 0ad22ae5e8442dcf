// Stylesheets take their font sizes and radii from the tokens, and none defines a card or a button of its own.
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

interface Rule {
  readonly selector: string;
  readonly declarations: ReadonlyMap<string, string>;
}

/** The rules of a sheet, each without the rules that are nested in it. */
function parseRules(css: string): readonly Rule[] {
  const rules: Rule[] = [];
  const open: Map<string, string>[] = [];
  const plain = css.replace(/\/\*.*?\*\/|url\(".*?"\)/gs, "");
  for (const [, text = "", end] of plain.matchAll(/([^{};]*)([{};])/g)) {
    const [name = "", value] = text.trim().split(/:\s*(.*)/s);
    if (end === "{") {
      const declarations = new Map<string, string>();
      open.push(declarations);
      rules.push({ selector: text.trim(), declarations });
    } else if (value !== undefined) open.at(-1)?.set(name, value);
    if (end === "}") open.pop();
  }
  return rules;
}

const hasLiteralLength = (value: string): boolean => /\d(px|r?em)\b/.test(value);

/**
 * A size may follow the window, as `clamp(var(--text-m), 2vw, var(--text-l))` does, and paper has its own in points.
 * Code and formulas within a sentence take their size from that sentence.
 */
function hasLiteralFontSize({ selector, declarations }: Rule): boolean {
  const size = declarations.get("font-size") ?? declarations.get("font")?.split("/")[0] ?? "";
  if (/( code|\.katex)$/.test(selector)) return /\dpx/.test(size);
  return hasLiteralLength(size) || /\d%|small|large/.test(size);
}

function hasLiteralRadius({ declarations }: Rule): boolean {
  return [...declarations].some(([name, value]) => /^border.*radius$/.test(name) && hasLiteralLength(value));
}

function isBox({ declarations }: Rule): boolean {
  return (
    /^1px solid var\(--(line|edge)\)/.test(declarations.get("border") ?? "") &&
    /^var\(--radius(-card)?\)$/.test(declarations.get("border-radius") ?? "") &&
    declarations.get("background") === "var(--surface)"
  );
}

/** A rule that draws a button, or that removes the browser's. */
function isButton({ declarations }: Rule): boolean {
  return (
    declarations.get("cursor") === "pointer" && declarations.has("border") && declarations.has("background")
  );
}

const CHECKS = {
  "a literal font size": hasLiteralFontSize,
  "a literal radius": hasLiteralRadius,
  "its own card or field": isBox,
  "its own button": isButton,
};

function listFaults(css: string): readonly string[] {
  return parseRules(css).flatMap((rule) =>
    Object.entries(CHECKS).flatMap(([fault, applies]) =>
      applies(rule) ? `${rule.selector} has ${fault}` : [],
    ),
  );
}

test.each([
  ["font-size: 15px", "a literal font size"],
  ["font: 400 0.9em / 1.4 var(--font-ui)", "a literal font size"],
  ["font-size: max(12px, 2vw)", "a literal font size"],
  ["border-top-left-radius: 6px", "a literal radius"],
  [
    "border: 1px solid var(--line); border-radius: var(--radius); background: var(--surface)",
    "its own card or field",
  ],
  ["border: 0; & b { color: red; } background: none; cursor: pointer", "its own button"],
])("%s is refused", (declarations, fault) => {
  expect(listFaults(`@media print { .a:hover { ${declarations}; } }`)).toEqual([`.a:hover has ${fault}`]);
});

test("the application's stylesheets use the tokens and the shared parts", () => {
  const source = new URL("../../../", import.meta.url);
  // The theme defines the parts.
  const sheets = readdirSync(source, { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => path.endsWith(".css") && !path.startsWith("dashboard/parts/theme/"));
  expect(sheets.length).toBeGreaterThan(100);
  const faults = sheets.flatMap((path) =>
    listFaults(readFileSync(new URL(path, source), "utf8")).map((fault) => `${path}: ${fault}`),
  );
  expect(faults).toEqual([]);
});
