/** `train` and `predict` on the made-up workbooks in recorded/workbooks/, which openpyxl wrote. */

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { runCommand } from "../../../dev/testkit/released.ts";
import { tableTextOf } from "../../../host/attachments/table-file.ts";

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
    expect(await summary("d.json cover.xlsx")).toEqual(plain);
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
    write("short.csv", "worked\n00:42:40\n00:15:30\n");
    expect((await summary("w.json short.csv")).notes).toContain(
      "worked had durations such as 42:40 in training, so 0:42:40 is read as 42:40.",
    );
    write(
      "long.csv",
      `worked,cost\n${Array.from({ length: 40 }, (_, i) => `${7 * i}:30,${70 * i + 5}\n`).join("")}`,
    );
    expect((await summary("w.json long.csv")).notes.join()).not.toContain("Unreadable");
    await trained("long.csv --target cost --out l.json");
    expect((await summary("l.json long.csv")).score.value).toBeGreaterThan(0.99);
  });
});
