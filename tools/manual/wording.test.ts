// @module-tag slow
// What the gallery lists is called a scenario. The former word "topic" stays off the screen, the help texts and the manual.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root } from "../project.mjs";

/** The word by itself, and not as part of an identifier, a class, a path or an address. */
const WORD = /(?<![\w./#-])topics?(?![\w/-]|\.\w)/i;
/** A topic of publish and subscribe is another thing. */
const PUB_SUB = /pub\W?sub|publish|subscri|broadcast|dispatch|NATS/i;

function filesIn(folder: string, pattern: RegExp): readonly string[] {
  const names = readdirSync(join(root, folder), { recursive: true, encoding: "utf8" });
  return names.filter((name) => pattern.test(name)).map((name) => join(folder, name));
}

/** Markdown without its code. The help texts are code in the reference, and count as source. */
function proseOf(markdown: string): readonly string[] {
  return markdown.replace(/^```[\s\S]*?^```|`[^`\n]*`/gm, "").split("\n");
}

/** The text of strings and of JSX. A single word in lower case is a key or a class. */
function wordingOf(source: string): readonly string[] {
  const tokens = source.matchAll(
    /\/\*[\s\S]*?\*\/|\/\/.*|className="[^"]*"|"((?:\\.|[^"\\\n])*)"|`((?:\\.|[^`\\])*)`|(?<![= ])>([^<>{}=;()`]+)(?=<\/|\{)/g,
  );
  return [...tokens]
    .flatMap(([, quoted, template, jsx]) => (quoted ?? template ?? jsx ?? "").split("\n"))
    .map((text) => text.replace(/\$\{[^}]*\}|"\w+"/g, ""))
    .filter((text) => !/^[a-z]+$/.test(text));
}

function findWord(files: readonly string[], read: (text: string) => readonly string[]): readonly string[] {
  return files.flatMap((file) => {
    const text = readFileSync(join(root, file), "utf8");
    const lines = WORD.test(text) ? read(text) : [];
    return lines.filter((line) => WORD.test(line) && !PUB_SUB.test(line)).map((line) => `${file}: ${line}`);
  });
}

test("the word is found in a label, a sentence and JSX, but not in code or a comment", () => {
  const source = `// A topic.
    const topic = column("topic", "Topic", <p className="card topic">Choose a topic</p>, \`\${topic} has topics.\`);`;
  expect(wordingOf(source).filter((text) => WORD.test(text))).toEqual([
    "Topic",
    "Choose a topic",
    " has topics.",
  ]);
});

test("the manual and the course do not say topic", () => {
  const pages = [...filesIn("docs", /\.md$/), ...filesIn("src/course/chapters/content", /\.md$/)];
  expect(findWord(["README.md", "CONTRIBUTING.md", "CHANGELOG.md", ...pages], proseOf)).toEqual([]);
});

test("the screen and the help texts do not say topic", () => {
  const sources = filesIn("src", /(?<!\.test)\.tsx?$/).filter((file) => !file.includes("testkit"));
  expect(findWord(sources, wordingOf)).toEqual([]);
});
