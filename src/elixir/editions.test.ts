/** Elixir support asks for an edition's rule by its name, and only `editions.ts` knows the numbers. */

import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readSource } from "../dev/testkit/architecture/syntax.ts";
import { EDITION_RULES, hasRule, UNSTORED_EDITION } from "./editions.ts";

const FOLDERS = ["elixir", "user-code/elixir", "analysis/console", "host/console", "cli/iex", "cli/ex-unit"];

const FILES = FOLDERS.flatMap((folder) =>
  readdirSync(`src/${folder}`, { recursive: true }).map(
    (name) => `src/${folder}/${name.replaceAll("\\", "/")}`,
  ),
)
  .filter((path) => /\.(tsx?|ex)$/.test(path) && !/\.test\.tsx?$|^src\/elixir\/editions\.ts$/.test(path))
  .map((path) => ({ path, text: readFileSync(path, "utf8") }))
  .filter(({ text }) => /edition/i.test(text));

function* nodesOf(value) {
  if (typeof value !== "object" || value === null) return;
  if (typeof value.type === "string") yield value;
  for (const child of Object.values(value)) yield* nodesOf(child);
}

const namesEdition = (node) =>
  [...nodesOf(node)].some(({ type, name }) => type === "Identifier" && /edition/i.test(name));

/** An edition may still be tested for its absence or its type, or for a word such as `latest`. */
const isNoNumber = ({ name, value, operator }) =>
  name === "undefined" || value === null || typeof value === "string" || operator === "typeof";

function comparesEditions({ type, operator, left, right, discriminant, key, value }) {
  if (type === "SwitchStatement") return namesEdition(discriminant);
  if (type === "Property")
    return (
      /edition/i.test(key.name) && (typeof value.value === "number" || value.properties?.[0]?.key?.value > 0)
    );
  if (type !== "BinaryExpression" || !/^([<>]=?|[=!]==?)$/.test(operator)) return false;
  return [left, right].some(namesEdition) && ![left, right].some(isNoNumber);
}

function findComparisons({ path, text }) {
  if (path.endsWith(".ex"))
    return text.split("\n").flatMap((line, index) => {
      const rest = line.replace(/^ *#.*|:elixir_edition\.has_rule\?\(:\w+\)/g, "");
      return /\bedition|since_edition|elixir_edition/i.test(rest) ? `${path}:${index + 1}` : [];
    });
  const { program, lineAt } = readSource(path, text);
  return [...nodesOf(program)].filter(comparesEditions).map(({ start }) => `${path}:${lineAt(start)}`);
}

it("compares editions nowhere else", () => {
  expect(FILES.flatMap(findComparisons)).toEqual([]);
});

it.each([
  ["a.ts", "editionNamedIn(parameters) >= 5"],
  ["a.ts", "4 < (settings.edition ?? 1)"],
  ["a.ts", "Number(edition) !== FIRST_EDITION"],
  ["a.ts", "number >= EDITION_RULES.distribution"],
  ["a.ts", "switch (edition) {}"],
  ["a.ts", "const spec = { sinceEdition: 3 }"],
  ["a.ts", "const spec = { initialByEdition: { 4: false } }"],
  ["a.ex", "def run() when :elixir_net.since_edition?(5)"],
  ["a.ex", "if :elixir_edition.has_rule?(5), do: 1"],
])("refuses in %s: %s", (path, text) => {
  expect(findComparisons({ path, text })).toEqual([`${path}:1`]);
});

it("has exactly the rules that are asked for", () => {
  const inLibrary = FILES.flatMap(({ text }) =>
    [...text.matchAll(/has_rule\?\(:(\w+)\)/g)].map((one) => one[1]),
  );
  const isAsked = (rule) => inLibrary.includes(rule) || FILES.some(({ text }) => text.includes(`"${rule}"`));
  expect(inLibrary.length).toBeGreaterThan(0);
  expect(inLibrary.filter((rule) => !(rule in EDITION_RULES))).toEqual([]);
  expect(Object.keys(EDITION_RULES).filter((rule) => !isAsked(rule))).toEqual([]);
});

it("gives a run the rules of its edition and of earlier ones", () => {
  const editions = [undefined, 1, 4, 5, UNSTORED_EDITION];
  expect(editions.filter((edition) => hasRule(edition, "millisecondTimers"))).toEqual([
    4,
    5,
    UNSTORED_EDITION,
  ]);
  expect(editions.filter((edition) => hasRule(edition, "groupLeaders"))).toEqual([5, UNSTORED_EDITION]);
  expect(editions.filter((edition) => hasRule(edition, "directiveLists"))).toEqual([UNSTORED_EDITION]);
});
