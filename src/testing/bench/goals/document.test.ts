import { expect, test } from "vitest";
import { renewed } from "./document.mjs";

const TABLE = "| goal | measured | holds |\n| --- | --- | --- |\n| other | 0 | yes |\n";
const DOCUMENT = `# Benchmarks\n\n## The page\n\n${TABLE}\n## Lighthouse\n\n${TABLE}`;

test.each([
  ["Goals", "The page"],
  ["Pages", "Lighthouse"],
] as const)("a row of %s stands once under '%s', and a miss is marked", (table, heading) => {
  const rows = [
    { table, name: "probe", cells: ["1"], holds: true },
    { table, name: "probe", cells: ["2"], holds: false },
  ];
  const text = renewed(DOCUMENT, rows);
  const section = text.split("\n## ").find((part) => part.startsWith(heading));
  expect(section?.match(/^\| probe .*/gm)).toEqual(["| probe | 2 | **no** |"]);
});
