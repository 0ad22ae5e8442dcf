/** Which files of a class's folder are graded, and where the results go. */

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { strToU8, zipSync } from "fflate";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { LabFailure, LabInfo } from "#analysis/labs/results.ts";
import { canMakeSymlinks } from "#testing/testkit/symlinks.ts";
import { journalOfFailure } from "#worker/labs/lab-files.ts";
import { entryAt } from "./entry.ts";
import { fileStems, resultsFolder } from "./grade.ts";
import { findHandIns, RECORD_FILE } from "./hand-ins.ts";
import { reportOfProblem } from "./report.ts";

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

const zip = (files: Readonly<Record<string, string | Uint8Array>>): Uint8Array =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([name, data]) => [name, typeof data === "string" ? strToU8(data) : data]),
    ),
    { mtime: "2020-01-01" },
  );

const found = (path = "") => findHandIns(entryAt(join(folder, path)), LAB);

/** Each row's id, student, and its chosen file or its problem. */
const rows = async (path = "") =>
  (await found(path)).handIns.map(({ id, student, file, solution }) => [
    id,
    student,
    solution.ok ? file : solution.error.message,
  ]);

/** By name, the chosen file or the kind of problem. */
const outcomes = async () =>
  Object.fromEntries(
    (await found()).handIns.map(({ name, file, solution }) => [
      name,
      solution.ok ? file : solution.error.kind,
    ]),
  );

it("gives every file and sub-folder a row, or lists it as ignored", async () => {
  save({
    "a_1_2_echo.TS": solution("a"),
    "b.rar": "",
    "c_3_assignsubmission_file/lib/echo.ex": "defmodule Echo do",
    "d/report.pdf": "",
    "e.ts": "x".repeat(1_000_001),
    "__MACOSX/._a.ts": "",
    ".DS_Store": "",
    "echo.ts": "export default defineLab({});",
    [`grades/${RECORD_FILE}`]: "{}",
  });
  mkdirSync(join(folder, "f"));
  expect(await outcomes()).toEqual({
    "a_1_2_echo.TS": "a_1_2_echo.TS",
    "b.rar": "missing",
    c_3_assignsubmission_file: "c_3_assignsubmission_file/lib/echo.ex",
    d: "missing",
    "e.ts": "unreadable",
    f: "missing",
  });
  expect((await found()).ignored).toEqual(["__MACOSX", ".DS_Store", "echo.ts", "grades"]);
});

it("chooses the edited file that names the lab, and does not guess between two", async () => {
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
  expect(await outcomes()).toEqual({
    a: "a/copy of mine.ts",
    b: "ambiguous",
    c: "c/starter.ts",
    d: "missing",
  });
});

it("names the source files that it leaves out, apart from starters, copies and project files", async () => {
  save({
    "a/solution.ts": solution("a"),
    "a/copy.ts": solution("a"),
    "a/starter.ts": solution("starter"),
    "a/lib/helper.ts": "export const one = 1;",
    "a/mix.exs": "defmodule Project do end",
    "b/starter.ts": solution("starter"),
    "b/mine.ts": solution("b", "ecko"),
  });
  const unchecked = (await found()).handIns.map((handIn) => handIn.unchecked);
  expect(unchecked).toEqual([["a/lib/helper.ts"], ["b/mine.ts"]]);
});

const MOODLE = {
  "Ada Lovelace_101_assignsubmission_file/echo.ts": solution("a"),
  "Ada Lovelace_101_assignsubmission_onlinetext/onlinetext.html": "",
  "Ada Lovelace_102_assignsubmission_file_/work.zip": zip({
    "work/echo.ts": solution("b"),
    "__MACOSX/work/._echo.ts": "",
  }),
  "Bo_103_assignsubmission_file_echo.ts": solution("c"),
  "Bo_103_assignsubmission_file_report.pdf": "",
  "Cy_104_assignsubmission_onlinetext/onlinetext.html": "",
  "index.html": "",
};

it.each(["class", "class.zip", "zipped-folder.zip", "downloads"])(
  "gives each student of Moodle one row, in %s",
  async (path) => {
    const inFolder = Object.fromEntries(
      Object.entries(MOODLE).map(([name, data]) => [`class/${name}`, data]),
    );
    save({
      ...inFolder,
      "class.zip": zip(MOODLE),
      "zipped-folder.zip": zip(inFolder),
      "downloads/class.zip": zip(MOODLE),
    });
    expect(await rows(path)).toEqual([
      ["101", "Ada Lovelace", "Ada Lovelace_101_assignsubmission_file/echo.ts"],
      ["102", "Ada Lovelace", "Ada Lovelace_102_assignsubmission_file_/work.zip/work/echo.ts"],
      ["103", "Bo", "Bo_103_assignsubmission_file_echo.ts"],
      ["104", "Cy", "no .ts, .js, .ex or .exs file, only onlinetext.html"],
    ]);
  },
);

it("gives each student of Canvas one row, and joins their uploads", async () => {
  save({
    "anon_aB3x9_9005_echo.ts": solution("c"),
    "lovelaceada_LATE_202_9000_notes_1_2_3.txt": "",
    "lovelaceada_LATE_202_9001_echo-1.ts": `import { a } from "./log";\n${solution("a")}`,
    "lovelaceada_LATE_202_9002_log-1.ts": "export const a = 1;",
    "van_damjo_203_9003_work.zip": zip({ "echo.ts": solution("b") }),
    "zed_204_text.html": "",
  });
  expect(await rows()).toEqual([
    ["aB3x9", "", "anon_aB3x9_9005_echo.ts"],
    ["202", "lovelaceada", "lovelaceada_LATE_202_9001_echo-1.ts"],
    ["203", "van_damjo", "van_damjo_203_9003_work.zip/echo.ts"],
    ["204", "zed", "no .ts, .js, .ex or .exs file, only zed_204_text.html"],
  ]);
  const { name, solution: joined, unchecked } = (await found()).handIns[1] ?? {};
  expect([name, unchecked]).toEqual(["lovelaceada_LATE_202_9001_echo-1.ts", []]);
  expect(joined?.ok && joined.value.text).toContain("// ==> log-1.ts <==\nexport const a");
});

it.each(["week-1-submissions", "renamed"])(
  "takes the usernames of GitHub Classroom from %s",
  async (name) => {
    for (const user of ["ada-l", "bo"])
      save({
        [`${name}/week-1-${user}/.git/HEAD`]: "",
        [`${name}/week-1-${user}/src/echo.ts`]: solution(user),
        [`${name}/week-1-${user}/dist/echo.js`]: solution("compiled"),
        [`${name}/week-1-${user}/.history/echo_1.ts`]: solution("older"),
      });
    const expected = ["ada-l", "bo"].map((user) => [user, user, `week-1-${user}/src/echo.ts`]);
    expect([await rows(name), await rows()]).toEqual([expected, expected]);
  },
);

it("grades hidden folders that hold a solution, and compiled files that have no source", async () => {
  save({
    ".ada/echo.ts": solution("a"),
    ".git/echo.ts": solution("tool"),
    ".settings/a.json": "",
    "bo/.work/echo.ts": solution("b"),
    "bo.pdf": "",
    "cy/dist/echo.js": solution("c"),
  });
  expect(await outcomes()).toEqual({ ".ada": ".ada/echo.ts", bo: "bo/.work/echo.ts", cy: "cy/dist/echo.js" });
});

it("takes the Elixir files that a solution uses, and the project's settings only for its environment", async () => {
  const project = (name: string, body: string) => ({
    [`${name}/app/mix.exs`]: "defmodule Echo.MixProject do end",
    [`${name}/app/config/config.exs`]: "",
    [`${name}/app/lib/echo.ex`]: `defmodule Echo do\n use MABEAM.Lab, id: "echo"\n alias Echo.{Log}\n ${body} end`,
    [`${name}/app/lib/echo/log.ex`]: "defmodule Echo.Log do\n Entry.new() end",
    [`${name}/app/lib/echo/entry.ex`]: "defmodule Entry do end",
    [`${name}/app/lib/draft.ex`]: "defmodule Draft do",
    [`${name}/app/deps/x/lib/log.ex`]: "defmodule Log do end",
    [`${name}/old/log.ex`]: "defmodule Echo.Log do end",
  });
  save({ ...project("a", ""), ...project("b", "Application.get_env(:echo, :size)") });
  const files = (await found()).handIns.map(
    ({ solution }) => solution.ok && solution.value.text.match(/(?<=^# ==> )\S+/gm),
  );
  expect(files).toEqual([
    ["echo.ex", "echo/entry.ex", "echo/log.ex"],
    ["config/config.exs", "lib/echo.ex", "lib/echo/entry.ex", "lib/echo/log.ex", "mix.exs"],
  ]);
});

it("checks a solution with its git-ignored files, and leaves them out of its journals unless asked", async () => {
  const project = {
    "app/.gitignore": "*.secret.exs\n",
    "app/mix.exs": "defmodule Echo.MixProject do end",
    "app/config/dev.secret.exs": "TOKEN",
    "app/lib/echo.ex": 'defmodule Echo do\n use MABEAM.Lab, id: "echo"\n Application.get_env(:echo, :a) end',
  };
  save({ ...project, "b.zip": zip(project), "c/echo.ts": solution("c") });
  const failure = { run: { scenario: "lab-echo" } } as LabFailure;
  const { handIns } = await found();
  const embedsToken = (includesPrivate: boolean) =>
    handIns.map(({ solution }) => {
      const files = solution.ok && { lab: { fileName: "", text: "" }, solution: solution.value };
      return files && JSON.stringify(journalOfFailure(failure, files, includesPrivate)).includes("TOKEN");
    });
  expect(embedsToken(true)).toEqual([true, true, false]);
  expect(embedsToken(false)).toEqual([false, false, false]);
  expect(handIns.flatMap(({ privateFile }) => privateFile ?? [])).toEqual([]);
});

it("names the private file that a hand-in's journal would embed", async () => {
  const importing = { "echo.ts": `import "./key.ts";\n${solution("a")}`, "key.ts": "// TOKEN" };
  save({
    ".gitignore": "c/\nd.zip\n",
    "a.zip": zip({ ...importing, ".gitignore": "key.ts\n" }),
    "b.zip": zip({ ".old/echo.ts": solution("b") }),
    "c/echo.ts": solution("c"),
    "d.zip": zip(importing),
    "e.zip": zip(importing),
  });
  const { handIns } = await found();
  expect(handIns.map(({ privateFile }) => privateFile)).toEqual([
    "a.zip/key.ts",
    "b.zip/.old/echo.ts",
    "c/echo.ts",
    "d.zip/echo.ts",
    undefined,
  ]);
});

it("a student's bad archive costs only that student's row, and a damaged export stops the grading", async () => {
  const own = zip({ "echo.ts": solution("a") });
  const huge = Buffer.from(own);
  huge.writeUInt32LE(150e6, huge.indexOf("PK\x01\x02", 0, "latin1") + 24);
  const files = {
    "a.zip": zip({ "inner.zip": own }),
    "b.zip": zip({ "inner.zip": zip({ "innermost.zip": own }) }),
    "c.zip": zip({ "../a/echo.ts": solution("c") }),
    "d.zip": zip({ "one.zip": huge, "two.zip": huge }),
    "e.zip": "not an archive",
  };
  const damaged = Buffer.from(zip(files));
  damaged.writeUInt32LE(1, damaged.lastIndexOf("PK\x01\x02", undefined, "latin1") + 16);
  save({ "class.zip": zip(files), "damaged.zip": damaged });
  expect((await rows("class.zip")).map((row) => row[2])).toEqual([
    "a.zip/inner.zip/echo.ts",
    "b.zip/inner.zip/innermost.zip is nested deeper than the limit of 2 archives",
    "c.zip has an entry outside its folder: ../a/echo.ts",
    "two.zip unpacks to more than the limit of 200 MB",
    "e.zip is damaged or is not a zip archive",
  ]);
  await expect(found("damaged.zip")).rejects.toThrow("damaged.zip is damaged: e.zip");
});

it("does not blame a student for a file that the disk cannot read", async () => {
  const read = (): never => {
    throw Object.assign(new Error("i/o error"), { code: "EIO" });
  };
  const list = () => [{ kind: "file", name: "a.ts", size: 1, read } as const];
  expect((await findHandIns({ kind: "folder", name: "class", list }, LAB)).handIns).toMatchObject([
    { solution: { error: { kind: "grader-error", message: "cannot read a.ts: EIO" } } },
  ]);
});

it.runIf(canMakeSymlinks())("follows no symbolic link", async () => {
  save({ "a/echo.ts": solution("a"), "d/notes.txt": "" });
  symlinkSync(join(folder, "a"), join(folder, "b"));
  symlinkSync(join(folder, "a/echo.ts"), join(folder, "c.ts"));
  symlinkSync(join(folder, "a/echo.ts"), join(folder, "d/echo.ts"));
  symlinkSync(folder, join(folder, "a/loop"));
  expect(await outcomes()).toEqual({
    a: "a/echo.ts",
    b: "unreadable",
    "c.ts": "unreadable",
    d: "unreadable",
  });
});

it("cannot read a hand-in with a source file that is not UTF-8, and gives it no score", async () => {
  const latin = Buffer.from(solution("é"), "latin1");
  save({ "a.ts": latin, "b.ts": Buffer.from(solution("b"), "utf16le"), "c.zip": zip({ "echo.ts": latin }) });
  save({ "d/echo.ts": `import "./log";\n${solution("d")}`, "d/log.ts": Buffer.from("// é", "latin1") });
  save({ "e/echo.ts": solution("e"), "e/echo.test.ts": latin });
  expect(await outcomes()).toEqual({
    "a.ts": "unreadable",
    "b.ts": "unreadable",
    "c.zip": "unreadable",
    d: "unreadable",
    e: "e/echo.ts",
  });
  const { error } = (await found()).handIns[0].solution;
  expect(error.message).toMatch(/^a\.ts: line 1: .*Save the file as UTF-8/);
  expect(reportOfProblem(LAB, { seed: 1 }, error)).toEqual({ score: null, stages: [], error });
});

it("reads a byte order mark and CRLF like a clean file, and never names it as a lab", async () => {
  save({ "my echo.lab.ts": Buffer.from(`\uFEFF${solution("é").replaceAll("\n", "\r\n")}`) });
  expect((await found()).handIns[0]?.solution).toEqual({
    ok: true,
    value: { fileName: "my_echo_lab.ts", text: solution("é") },
  });
});

it("reads a file with an added .txt like a clean one, unless that is there too", async () => {
  save({
    "ada.ex.txt": "defmodule Echo do end",
    "bo/echo.ts": solution("starter"),
    "bo/echo.ts (1).TXT": `import "./log";\n${solution("b")}`,
    "bo/log.ts.txt": "",
    "cy/echo.ts": solution("c"),
    "cy/echo.ts.txt": solution("older"),
    "di/echo.txt": solution("d"),
  });
  expect((await found()).handIns).toMatchObject([
    { id: "ada", file: "ada.ex.txt", solution: { value: { fileName: "ada.ex" } } },
    { file: "bo/echo.ts (1).TXT", solution: { value: { fileName: "echo.ts" } }, unchecked: [] },
    { file: "cy/echo.ts", unchecked: ["cy/echo.ts.txt"] },
    { solution: { error: { kind: "missing" } } },
  ]);
});

it.runIf(process.platform === "linux")(
  "reads names that are not UTF-8, and disarms control characters",
  async () => {
    writeFileSync(Buffer.concat([Buffer.from(folder), Buffer.from("/\xfc.ts", "latin1")]), solution("a"));
    save({ "a\u001b[2J\n\u202eb.ts": solution("b") });
    expect(Object.values(await outcomes())).toEqual(["%FC.ts", "a\uFFFD[2J \uFFFDb.ts"]);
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
