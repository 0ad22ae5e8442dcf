import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { renewed } from "./document.mjs";

test.each([
  ["Goals", "The page"],
  ["Pages", "Lighthouse"],
] as const)("a row of %s stands once under '%s', and a miss is marked", (table, heading) => {
  const rows = [
    { table, name: "probe", cells: ["1"], holds: true },
    { table, name: "probe", cells: ["2"], holds: false },
  ];
  const text = renewed(readFileSync("docs/benchmarks.md", "utf8"), rows, "an abacus");
  const section = text.split("\n## ").find((part) => part.startsWith(heading));
  expect(section?.match(/^\| probe .*/gm)).toEqual(["| probe | 2 | **no** |"]);
  expect(text).toContain("Last run on an abacus.");
});
