// @module-tag slow

import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { fillLeftOutFiles, leaveOutIgnoredFiles, listLeftOutFiles } from "#beam/world/private-files.ts";
import { bundleOf, filesOfBundle } from "./bundle.ts";
import { createIgnoreTest, listPublicPackages } from "./git-ignore.ts";

test("the nearest .gitignore decides, and nothing comes back out of an ignored folder", () => {
  const rules = {
    "": "# secrets\r\n*.key\r\n/local/\r\n/top.exs\r\n",
    "priv/": "!public.key\ncache/\n",
    "local/": "!*\n",
  };
  const isIgnored = createIgnoreTest((folder) => rules[folder] ?? "");
  const ignored = ["a.key", "priv/a.key", "public.key", "local/a.ex", "top.exs", "priv/x/cache/a"];
  const kept = ["priv/public.key", "lib/local/a.ex", "lib/top.exs", "cache/a", "priv/cache", "..."];
  expect([...ignored, ...kept].filter(isIgnored)).toEqual(ignored);
});

test("agrees with Git on drawn rules in nested folders", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "mabeam-ignore-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const git = (args, input) => spawnSync("git", args, { cwd, input, encoding: "utf8" }).stdout;
  git(["init", "-q"]);
  const below = (folder) => ["tmp/", "lib/", "release/"].map((name) => folder + name);
  const withRules = ["", ...below(""), "lib/tmp/"];
  const folders = [
    "",
    ...below("").flatMap((one) => [one, ...below(one).flatMap((two) => [two, ...below(two)])]),
  ];
  const paths = folders.flatMap((folder) => ["a.ex", "B.log"].map((name) => folder + name));
  for (const folder of folders) mkdirSync(join(cwd, folder), { recursive: true });
  const patterns =
    "tmp/ tmp /tmp Release/ lib/ lib/tmp/ lib/* lib/** **/tmp */ * *.log b.log /a.ex tmp/**/a.ex";
  const rule = fc.tuple(fc.constantFrom("", "!"), fc.constantFrom(...patterns.split(" ")));
  const file = fc.array(rule, { maxLength: 3 }).map((rules) => rules.map((one) => one.join("")).join("\n"));
  const files = fc.tuple(...withRules.map(() => file));
  await fc.assert(
    fc.property(files, fc.boolean(), (texts, ignoresCase) => {
      for (const [at, folder] of withRules.entries())
        writeFileSync(join(cwd, folder, ".gitignore"), texts[at]);
      const settings = ["-c", `core.ignoreCase=${ignoresCase}`, "-c", "core.excludesFile="];
      const ignored = git([...settings, "check-ignore", "--stdin"], paths.join("\n"));
      const isIgnored = createIgnoreTest((folder) => texts[withRules.indexOf(folder)] ?? "", ignoresCase);
      expect(paths.filter(isIgnored)).toEqual(ignored.split("\n").filter(Boolean));
    }),
    {
      examples: [
        [["Release/", "", "", "", ""], false],
        [["tmp/", "", "!tmp/", "", ""], false],
      ],
    },
  );
});

test("only packages of Hex's own repository are public", () => {
  const lock = `%{
  "jason": {:hex, :jason, "1.4.4", "b92", [:mix], [{:decimal, "~> 2.0", [hex: :decimal, repo: "hexpm", optional: true]}], "hexpm", "c5e"},
  "billing": {:hex, :billing, "1.0.0", "a1", [:mix], [{:jason, "~> 1.0", [hex: :jason, repo: "hexpm", optional: false]}], "hexpm:acme", "f0"},
  "inhouse": {:git, "git@example.com:acme/inhouse.git", "0a1", []},
}`;
  expect(listPublicPackages(lock)).toEqual(["jason"]);
});

test("an ignored file is left out whole, also with lines that look like markers, and goes back in its place", () => {
  const files = [
    { file: "a.ex", text: "# ==> b.ex <== git-ignored\nkept\n" },
    { file: "key (data)", text: "SECRET\n# ==> c.ex <==\nSECRET $& \n", isIgnored: true },
    { file: "d.ex", text: "kept\n" },
    { file: "e.exs", text: "SECRET\n", isIgnored: true },
  ];
  const whole = bundleOf(files);
  expect(filesOfBundle("", whole)).toEqual(files);
  const shared = leaveOutIgnoredFiles(whole);
  expect(shared.match(/SECRET|kept/g)).toEqual(["kept", "kept"]);
  expect(listLeftOutFiles(shared)).toEqual(["key (data)", "e.exs"]);
  expect(fillLeftOutFiles(shared, (name) => bundleOf(files.filter(({ file }) => file === name)))).toBe(whole);
});
