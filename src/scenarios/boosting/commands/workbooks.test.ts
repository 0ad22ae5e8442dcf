/** `train` and `predict` on the made-up workbooks in recorded/workbooks/, which openpyxl wrote. Release 0.4.0 wrote the files `*.0.4.0.*`. */

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { runCommand } from "#testing/testkit/released.ts";
import { tableTextOf } from "#worker/attachments/table-file.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-workbooks-"));
cpSync(new URL("recorded/workbooks", import.meta.url), folder, { recursive: true });
afterAll(() => rmSync(folder, { recursive: true }));

const QUICK = "--set nodes=1,agentsPerNode=1,tuningTrials=0,boostingRounds=20";
const cli = (command: string) => runCommand(folder, command.split(" "));
const read = (name: string): Buffer => readFileSync(join(folder, name));
const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
const trained = async (options: string) => JSON.parse((await cli(`train ${options} ${QUICK} --json`)).stdout);
const summary = async (files: string) => JSON.parse((await cli(`predict ${files} --json`)).stdout);
const predictions = async (files: string): Promise<readonly number[]> =>
  (await cli(`predict ${files}`)).stdout
    .trim()
    .split("\n")
    .slice(1)
    .map((line) => Number(line.split(",").at(-1)));
const textOf = async (name: string, target?: string): Promise<string> =>
  (await tableTextOf(read(name), { target })).value.text.replace("\n\n", "\n");

describe("workbooks", { timeout: 60_000 }, () => {
  it.each([
    ["merged.xlsx", "unmerged.xlsx"],
    ["percent.xlsx", "percent.csv"],
    ...["date-compact", "num-pad", "units", "cover"].map((name) => [`${name}.xlsx`, "dates.xlsx"]),
  ])("%s is the table of %s, with or without a target", async (name, plain) => {
    const expected = (await textOf(plain)).replaceAll("\r", "");
    expect([await textOf(name), await textOf(name, "sold")]).toEqual([expected, expected]);
  });

  it("predicts alike from percentages and from fractions, and as before with a model that has no ranges", async () => {
    await trained("percent.xlsx --target sold --out p.json");
    const expected = await predictions("p.json percent.xlsx");
    expect(expected[0]).toBeCloseTo(76, 0);
    write(
      "fractions.csv",
      String(read("percent.csv")).replace(/(\d+)%/g, (_, whole) => String(whole / 100)),
    );
    for (const file of ["percent.csv", "fractions.csv"])
      expect(await predictions(`p.json ${file}`)).toEqual(expected);

    await trained("fractions.csv --target sold --out f.json");
    const ofFractions = await predictions("f.json fractions.csv");
    expect(await predictions("f.json percent.csv")).toEqual(ofFractions);
    write("old.json", JSON.stringify({ ...JSON.parse(String(read("f.json"))), ranges: undefined }));
    expect(await predictions("old.json percent.xlsx")).toEqual(ofFractions);
    expect((await predictions("old.json percent.csv"))[0]).toBeCloseTo(284, 0);
  });

  it("predicts only for the rows of the table, and warns of a column in another unit", async () => {
    expect((await trained("cover.xlsx --target sold --out d.json")).test).toBeCloseTo(0.93, 2);
    const plain = await summary("d.json dates.xlsx");
    expect(plain).toMatchObject({ rows: 70, notes: [], outOfRange: [] });
    expect(await summary("d.json cover.xlsx")).toEqual({
      ...plain,
      notes: [expect.stringContaining("read the sheet")],
    });
    const notes = ['Skipped as a row of units: line 2, with "°C", "pieces".'];
    expect(await summary("d.json units.xlsx")).toEqual({ ...plain, notes });
    write("new.csv", "day,temp\n2024-09-01,68\n2024-09-02,77\n2024-09-03,32\n");
    expect((await summary("d.json new.csv")).outOfRange).toMatchObject([
      { column: "temp", farRows: 2, rows: 3 },
    ]);
    expect((await cli("predict d.json new.csv")).stderr).toContain(
      "temp lies far outside its training range in 2 of 3 rows: 32 to 77 here",
    );
  });

  it("joins a header of two rows", async () => {
    expect(await textOf("twohead.xlsx")).toMatch(
      /^site,Morning adults,Morning children,Evening adults,Evening children,sold\n/,
    );
  });

  it("reads durations of any length", async () => {
    await trained("duration.xlsx --target cost --out w.json");
    expect((await cli("predict w.json duration.xlsx")).stdout).toContain("\n76:15:00,1,");
    write("short.csv", "worked,crew\n00:42:40,1\n00:15:30,2\n");
    expect((await summary("w.json short.csv")).notes).toContain(
      "worked had durations such as 42:40 in training, so 0:42:40 is read as 42:40.",
    );
    write(
      "long.csv",
      `worked,crew,cost\n${Array.from({ length: 40 }, (_, i) => `${7 * i}:30,1,${70 * i + 5}\n`).join("")}`,
    );
    expect((await summary("w.json long.csv")).notes.join()).not.toContain("Unreadable");
    await trained("long.csv --target cost --out l.json");
    expect((await summary("l.json long.csv")).score.value).toBeGreaterThan(0.99);
  });
});

const rowsOf = (rowAt: (row: number) => string): string =>
  Array.from({ length: 80 }, (_, row) => `${rowAt((row * 37) % 80)}\n`).join("");

describe("a format never discards a value", () => {
  it.each([
    ["hidden-time", "load", 0.95, "format hides"],
    ["over-24h", "kwh", 0.99, "format hides"],
    ["part-percent", "y", 0.99, "formats differ"],
  ])("%s.xlsx is learnt, with a note", async (name, target, score, words) => {
    const options = `--target ${target} --out m.json --json ${QUICK.replace("=20", "=40")}`;
    const { test, notes } = JSON.parse((await cli(`train ${name}.xlsx ${options}`)).stdout);
    expect(test).toBeGreaterThan(score);
    expect(notes.join()).toContain(words);
    const predicted = await summary(`m.json ${name}.xlsx`);
    expect(predicted.score.value).toBeGreaterThan(score);
    expect(predicted.notes.join()).not.toContain("lacks");
  });

  it("reads a sheet of seconds as its CSV", async () => {
    const { test } = await trained("sprints.xlsx --target points");
    expect(test).toBeGreaterThan(0.98);
    expect((await trained("sprints.csv --target points")).test).toBe(test);
  });

  it.each(["hidden-time", "over-24h", "part-percent", "sprints"])(
    "a model of release 0.4.0 predicts for %s.xlsx as it did",
    async (name) => {
      expect((await cli(`predict ${name}.0.4.0.model ${name}.xlsx`)).stdout).toBe(
        String(read(`${name}.0.4.0.csv`)),
      );
    },
  );

  it("a model from a stored run reads new files as that run read its own", async () => {
    const readerOf = async (run: string) =>
      JSON.parse((await cli(`export ${run} --format model`)).stdout).reader;
    expect(await readerOf("--input over-24h.0.4.0.journal")).toBe(2);
    expect(await readerOf("--input over-24h.0.4.0.journal --data over-24h.xlsx")).toBe(2);
    await cli(
      `export boosting --data over-24h.xlsx --target kwh ${QUICK} --until 10s --format journal --out new.json`,
    );
    expect(await readerOf("--input new.json")).toBe(3);
  });

  it("a model of a shipped table has the newest reader", async () => {
    const run = `boosting --data penguins.csv --target species ${QUICK} --until 6s`;
    expect(JSON.parse((await cli(`export ${run} --format model`)).stdout).reader).toBe(3);
  });

  it.each([
    "campaign --scenario platform --seeds 1 --threads 1 --faults 1s --healthy 1s",
    "alerts --rules rules.yml --until 1s",
  ])("%s has the guesses in its JSON", async (command) => {
    write("rules.yml", "groups:\n- name: a\n  rules:\n  - alert: A\n    expr: vector(1)\n");
    const { stdout } = await cli(`${command} --data over-24h.xlsx --target kwh --set nodes=1 --json`);
    expect(JSON.parse(stdout.trim().split("\n").at(-1)).tableNotes.join()).toContain("format hides");
  });

  it.each(["1:23.#", "00:00:10.#", "14:05:10.#", "2:05:10.# PM", "2024-03-09T14:05:10.#Z", "120:05:10.#"])(
    "learns from the fractions of %s in CSV",
    async (form) => {
      write("t.csv", `t,y\n${rowsOf((row) => `${form.replace("#", String(row + 10))},${row}`)}`);
      expect((await trained("t.csv --target y --out t.json")).test).toBeGreaterThan(0.99);
      expect((await summary("t.json t.csv")).score.value).toBeGreaterThan(0.99);
    },
  );

  const stamp = (row: number): string => `2024-03-1${row % 7} ${row % 24}:00:${10 + (row % 50)}`;
  it.each([
    ["a time of day", stamp, "2024-03-12"],
    ["a date", stamp, "12:00:10"],
    ["seconds", stamp, "2024-03-12 12:00"],
    ["hours beyond 24", (row: number) => `${row}:30`, "3:30"],
    ["fractions of a second", (row: number) => `0:00:10.${row + 10}`, "0:00:10"],
  ])("predict warns of rows without %s", async (part, cellAt, cell) => {
    write("t.csv", `t,y\n${rowsOf((row) => `${cellAt(row)},${row}`)}`);
    write("new.csv", `t\n${rowsOf(() => cell)}`);
    await trained("t.csv --target y --out t.json");
    expect((await summary("t.json new.csv")).notes.join()).toContain(
      `t lacks ${part}, which the model uses, in 80 of 80`,
    );
    expect((await summary("t.json t.csv")).notes).toEqual([]);
  });

  it("predicts alike with and without a date that never varied", async () => {
    const table = (date: string): string => `t,y\n${rowsOf((row) => `${date}${row % 24}:30,${row % 24}`)}`;
    write("full.csv", table("2024-03-09 "));
    write("shown.csv", table(""));
    for (const file of ["full.csv", "shown.csv"]) {
      await trained(`${file} --target y --out t.json`);
      expect(await predictions("t.json shown.csv")).toEqual(await predictions("t.json full.csv"));
    }
  });
});

describe("where a table is", { timeout: 60_000 }, () => {
  const ROWS = rowsOf((row) => `${row / 4},${row % 7},${3 * row}`);
  write("plain.csv", `a,b,y\n${ROWS}`);
  write("survey.csv", `a,b,y\n"How old,\nin years?",How many?,How much?\n"{""id"":1}",q2,q3\n${ROWS}`);
  write(
    "logger.csv",
    `TOA5,"stray,1,2,3,4\n${"gain;1\n".repeat(300)}\na,b,y\n1,1,1\n${ROWS}`.replaceAll("\n", "\r\n"),
  );

  it("reads a short first sheet, and keeps a first row of data", async () => {
    expect((await trained("two-years.xlsx --target sales")).notes.join()).toContain('read the sheet "2025"');
    expect((await tableTextOf(read("two-years.xlsx"))).value.workbook?.sheet).toBe("2025");
    for (const name of ["first-value-2000.csv", "text-labels.csv"])
      expect(await textOf(name)).toBe(String(read(name)));
    expect((await cli("train control-first.csv --target growth")).stderr).toMatch(
      /line 2, column "dose".*--data-line/,
    );
  });

  it.each(["survey.csv --data-line 5", "logger.csv --header-line 303 --data-line 305"])(
    "%s is the plain table in train, predict and run",
    async (file) => {
      const { test, notes } = await trained(`${file} --target y --out c.json`);
      expect(test).toBe((await trained("plain.csv --target y")).test);
      expect(notes.join()).toContain("Read the names in line");
      expect(await predictions(`c.json ${file}`)).toEqual(await predictions("c.json plain.csv"));
      const { stdout } = await cli(`run --data ${file} --target y --set nodes=1 --until 1ms --json`);
      expect(JSON.parse(stdout).tableNotes.join()).toContain("Read the names in line");
    },
  );

  it("takes numbers for names, or no names", async () => {
    write("numbers.csv", `Spectra\n400,550,700\n${ROWS}`);
    expect((await trained("numbers.csv --header-line 2 --target 700")).columns).toEqual(["400", "550"]);
    expect((await trained("survey.csv --no-header --data-line 5 --target column_3")).columns).toEqual([
      "column_1",
      "column_2",
    ]);
  });

  it.each([
    ["plain.csv --header-line 0", "--header-line must be a whole number from 1"],
    ["plain.csv --data-line two", "--data-line must be a whole number"],
    ["plain.csv --header-line 2 --data-line 2", "must start below the names"],
    ["plain.csv --header-line 99", "the file ends with line 81"],
    ["plain.csv --data-line 82", "the file ends with line 81"],
    ["plain.csv --header-line 1 --no-header", "either --header-line or --no-header"],
    ["survey.csv --data-line 3", "continues a quoted cell"],
    ["logger.csv --header-line 302", "line 302 is empty"],
    ["logger.csv --header-line 2 --data-line 305", "names only 1 of the 3 columns"],
  ])("train %s is refused", async (options, words) => {
    expect(await cli(`train ${options} --target y`)).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining(words),
    });
  });
});
