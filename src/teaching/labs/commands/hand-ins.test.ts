/** Which files of a class's folder are graded, and where the results go. */

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { canMakeSymlinks } from "../../../dev/testkit/symlinks.ts";
import type { LabInfo } from "../model/results.ts";
import { findHandIns, RECORD_FILE } from "./hand-ins.ts";
import { fileStems, resultsFolder } from "./results-folder.ts";

const solution = (comment: string, id = "echo") =>
  `// ${comment}\nexport default defineSolution("${id}", {});\n`;
const LAB = { id: "echo", starters: { typescript: solution("starter") } } as LabInfo;

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "mabeam-hand-ins-"));
  vi.stubEnv("MABEAM_CALLER_DIR", folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

function save(files: Readonly<Record<string, string | Uint8Array>>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}

/** By name, the chosen file or the kind of problem. */
const outcomes = () =>
  Object.fromEntries(
    findHandIns(folder, LAB).handIns.map(({ name, file, solution }) => [
      name,
      solution.ok ? file : solution.error.kind,
    ]),
  );

it("gives every file and sub-folder a row, or lists it as ignored", () => {
  save({
    "a_1_2_echo.TS": solution("a"),
    "b.zip": "",
    "c_3_assignsubmission_file/lib/echo.ex": "defmodule Echo do",
    "d/report.pdf": "",
    "e.ts": "x".repeat(1_000_001),
    "__MACOSX/._a.ts": "",
    ".DS_Store": "",
    "echo.ts": "export default defineLab({});",
    [`grades/${RECORD_FILE}`]: "{}",
  });
  mkdirSync(join(folder, "f"));
  expect(outcomes()).toEqual({
    "a_1_2_echo.TS": "a_1_2_echo.TS",
    "b.zip": "missing",
    c_3_assignsubmission_file: "c_3_assignsubmission_file/lib/echo.ex",
    d: "missing",
    "e.ts": "unreadable",
    f: "missing",
  });
  expect(findHandIns(folder, LAB).ignored).toEqual(["__MACOSX", ".DS_Store", "echo.ts", "grades"]);
});

it("chooses the edited file that names the lab, and does not guess between two", () => {
  save({
    "a/mine.ts": solution("a"),
    "a/copy of mine.ts": solution("a"),
    "a/a-starter.ts": solution("starter").replaceAll("\n", "\r\n"),
    "a/last-week.ts": solution("a", "other"),
    "a/mix.exs": "",
    "a/._mine.ts": solution("resource fork"),
    "a/node_modules/x/index.ts": solution("dependency"),
    "b/first.ts": solution("first"),
    "b/final.ts": solution("final"),
    "c/starter.ts": solution("starter"),
    "c/notes.ts": "",
    "d/one.ts": "1",
    "d/two.ts": "2",
  });
  expect(outcomes()).toEqual({ a: "a/copy of mine.ts", b: "ambiguous", c: "c/starter.ts", d: "missing" });
});

it("names the source files that it leaves out, apart from starters, copies and project files", () => {
  save({
    "a/solution.ts": solution("a"),
    "a/copy.ts": solution("a"),
    "a/starter.ts": solution("starter"),
    "a/lib/helper.ts": "export const one = 1;",
    "a/mix.exs": "defmodule Project do end",
    "b/starter.ts": solution("starter"),
    "b/mine.ts": solution("b", "ecko"),
  });
  const unchecked = findHandIns(folder, LAB).handIns.map((handIn) => handIn.unchecked);
  expect(unchecked).toEqual([["a/lib/helper.ts"], ["b/mine.ts"]]);
});

it.runIf(canMakeSymlinks())("follows no symbolic link", () => {
  save({ "a/echo.ts": solution("a"), "d/notes.txt": "" });
  symlinkSync(join(folder, "a"), join(folder, "b"));
  symlinkSync(join(folder, "a/echo.ts"), join(folder, "c.ts"));
  symlinkSync(join(folder, "a/echo.ts"), join(folder, "d/echo.ts"));
  symlinkSync(folder, join(folder, "a/loop"));
  expect(outcomes()).toEqual({ a: "a/echo.ts", b: "unreadable", "c.ts": "unreadable", d: "unreadable" });
});

it("reads UTF-16 with CRLF like a clean file, and never names it as a lab", () => {
  save({ "my echo.lab.ts": Buffer.from(`\uFEFF${solution("é").replaceAll("\n", "\r\n")}`, "utf16le") });
  expect(findHandIns(folder, LAB).handIns[0]?.solution).toEqual({
    ok: true,
    value: { fileName: "my_echo_lab.ts", text: solution("é") },
  });
});

it.runIf(process.platform === "linux")(
  "reads names that are not UTF-8, and disarms control characters",
  () => {
    writeFileSync(Buffer.concat([Buffer.from(folder), Buffer.from("/\xfc.ts", "latin1")]), solution("a"));
    save({ "a\u001b[2J\n\u202eb.ts": solution("b") });
    expect(Object.values(outcomes())).toEqual(["a\uFFFD[2J \uFFFDb.ts", "ü.ts"]);
  },
);

it("gives each hand-in file names of its own", () => {
  expect(fileStems(["a b", "A-B", "../a/b", "$()", "李"])).toEqual([
    "a-b",
    "A-B-2",
    "a-b-3",
    "hand-in",
    "李",
  ]);
});

it("chooses a new place for results, and refuses one that is in use", () => {
  save({ "echo-grades/grades.csv": "", "marks.csv": "", "old-journals/a.json": "" });
  expect(resultsFolder(undefined, "echo")).toMatchObject({
    value: { folder: join(folder, "echo-grades-2") },
  });
  expect(resultsFolder("new.csv", "echo")).toMatchObject({
    value: { csv: join(folder, "new.csv"), folder: join(folder, "new-journals") },
  });
  for (const out of ["echo-grades", "marks.csv", "old.csv", "."])
    expect(resultsFolder(out, "echo")).toEqual({
      ok: false,
      error: expect.stringContaining("not overwritten"),
    });
});
