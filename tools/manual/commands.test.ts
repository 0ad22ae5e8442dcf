// Commands that are mentioned in prose, help texts and comments cannot all be run, so their words are compared with the help.
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SUBCOMMANDS } from "../../src/cli/subcommands.ts";
import { docsPages } from "./site.mjs";

const optionsIn = (text: string): string[] => text.match(/(?<![\w-])--[a-z][a-z-]*/g) ?? [];
const optionsByCommand = new Map<string, string[]>();
for (const { name, load } of SUBCOMMANDS)
  optionsByCommand.set(name, ["--help", ...optionsIn((await load()).usage)]);

/** The unknown subcommands and options of a text's commands, each after its command. */
function mistakesIn(text: string): string[] {
  const commands = text.matchAll(/(?<![\w./:-])mabeam ([a-z]+)((?:(?!mabeam )[^`"#|;\n])*)/g);
  return [...commands].flatMap(([, name = "", rest = ""]) => {
    const known = optionsByCommand.get(name);
    if (known === undefined) return [`mabeam ${name}`];
    return optionsIn(rest).flatMap((option) => (known.includes(option) ? [] : `mabeam ${name} ${option}`));
  });
}

test("the manual, help texts, chapters and examples name only subcommands and options that exist", () => {
  const filesIn = (folder: string, names: RegExp): string[] =>
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((name) => names.test(name))
      .map((name) => `${folder}/${name}`);
  const files = [
    ...["README.md", "CONTRIBUTING.md", ...docsPages(".")],
    ...filesIn("src", /\.md$/),
    ...filesIn("examples", /\.\w+$/),
  ];
  expect(
    files.flatMap((file) => mistakesIn(readFileSync(file, "utf8")).map((words) => `${file}: ${words}`)),
  ).toEqual([]);
});

test("an unknown subcommand and an option of another subcommand are found", () => {
  const text =
    "Use `mabeam walk`, or `mabeam run x --seed 1 --plant y` with `--other`.\nmabeam list --json # --z";
  expect(mistakesIn(text)).toEqual(["mabeam walk", "mabeam run --plant"]);
});
