// @module-tag slow
/** `train` and `predict` through `main`, on generated tables. */

import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { createPrng, NOT_TABLE_TEXT } from "#beam/base/index.ts";
import { main } from "#cli/main.ts";
import { captureOutput } from "#testing/testkit/capture-output.ts";
import { canMakeSymlinks } from "#testing/testkit/symlinks.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-train-"));
const FIXED = "--set tuningTrials=0,treeDepth=3,treeLearningRate=0.3,boostingRounds=12";

beforeEach(() => void vi.stubEnv("MABEAM_CALLER_DIR", folder));
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});
afterAll(() => rmSync(folder, { recursive: true }));

const cli = (command: string) => captureOutput(() => main(command.split(" ")));

const save = (name: string, content: string | Uint8Array): void => writeFileSync(join(folder, name), content);
const load = (name: string): string => readFileSync(join(folder, name), "utf8");
const refusal = (words: string) => ({ code: 2, stdout: "", stderr: expect.stringContaining(words) });

/** Inputs are uniform from 0 to 1. Each row is written `copies` times. */
function table(
  rows: number,
  targetOf: (a: number, b: number, noise: number) => string | number,
  copies = 1,
): string {
  const source = createPrng("train test", rows);
  const draw = (): number => Number(source.nextUnit().toFixed(4));
  const lines = Array.from({ length: rows }, () => {
    const [a, b] = [draw(), draw()];
    return `${a},${b},${targetOf(a, b, draw())}\n`.repeat(copies);
  });
  return `a,b,y\n${lines.join("")}`;
}

const band = (a: number): string => (a > 0.3 && a < 0.7 ? "in" : "out");
save("band.csv", table(200, band));

describe("train", { timeout: 60_000 }, () => {
  it("tunes, reports, refits on all rows and writes a model that predicts new rows", async () => {
    const { code, stdout, stderr } = await cli(
      "train band.csv --target Y --out band.json --set boostingRounds=12,treeDepth=3,tuningTrials=1 --json",
    );
    expect([code, stderr]).toEqual([0, expect.stringMatching(/tuning.*fitting.*refitting.*wrote/s)]);
    const result = JSON.parse(stdout);
    expect(Object.keys(result).slice(0, 7).join()).toBe(
      "task,metric,validation,test,baselines,columns,notes",
    );
    expect(result).toMatchObject({ task: "classification", model: "boosted-trees", columns: ["a", "b"] });
    expect(result.test - Math.max(result.baselines.linear, result.baselines.dummy)).toBeGreaterThan(0.2);
    const { training, model } = JSON.parse(load("band.json"));
    expect([training.rows, model.trees[0].rows[0] > 140]).toEqual([200, true]);
    save("new.csv.gz", gzipSync("b,a\n0.5,0.1\n0.5,0.5\n0.5,0.9\n"));
    const predicted = await cli("predict band.json new.csv.gz");
    expect(predicted.stdout.match(/,(in|out),/g)).toEqual([",out,", ",in,", ",out,"]);
    expect((await cli("predict band.json band.csv --out all.csv")).stderr).toMatch(
      /accuracy (1|0\.9).*200 rows/,
    );
    expect(load("all.csv").split("\n")).toHaveLength(202);
  });

  it("keeps the linear model on a linear table, unless told otherwise", async () => {
    save(
      "line.csv",
      table(100, (a, b, noise) => 3 * a - b + noise / 5),
    );
    const { stdout } = await cli(`train line.csv --target y --out line.json --onnx line.onnx ${FIXED}`);
    expect(load("line.onnx")).toContain("the linear model, fitted on 100 rows");
    expect(stdout).toMatch(
      /^R² 0\.9.*is the linear baseline, beats.*simpler model is kept.*linearFallback=false/s,
    );
    expect(stdout).toMatch(/^Trees that were tried, and not kept: rounds /m);
    expect(stdout).toMatch(/^ +model +dummy$/m);
    expect(JSON.parse(load("line.json")).model).toMatchObject({ kind: "linear", rows: 100 });
    const forced = await cli(`train line.csv --target y ${FIXED},linearFallback=false --json`);
    expect(JSON.parse(forced.stdout).model).toBe("boosted-trees");
  });

  it("keeps the trees where rows recur, although they do not help on unseen rows", async () => {
    save(
      "copies.csv",
      table(60, (_a, _b, noise) => (noise < 0.5 ? "no" : "yes"), 4),
    );
    const { stdout } = await cli(`train copies.csv --target y ${FIXED},treeDepth=3,patience=0 --json`);
    expect(JSON.parse(stdout)).toMatchObject({
      model: "boosted-trees",
      test: expect.toSatisfy((one) => one < 0.9),
    });
  });

  it("writes the same bytes with other agents and under faults that heal, as export does", async () => {
    save("heals.txt", "at 600 ms: crash n1 for 1 s\nat 2 s: cut off n2 for 1 s\nat 1 h: crash n3\n");
    await cli(`train band.csv --target y --out one.json ${FIXED},nodes=1`);
    const faulty = await cli(
      `train band.csv --target y --out six.json ${FIXED},agentsPerNode=2,levelMs=50 --faults heals.txt`,
    );
    expect(faulty.stdout).toMatch(/^Trees: rounds .* shard takeovers [1-9]/m);
    expect(faulty.stderr).toContain("before 1 of the plan's");
    expect(load("six.json")).toBe(load("one.json"));
    const exporting =
      "export boosting --data band.csv --target y --format model --set nodes=1,boostingRounds=3";
    expect(await cli(`${exporting} --until 1ms`)).toMatchObject({ code: 2, stdout: "" });
    await cli(`${exporting} --until 5s --out exported.json`);
    expect((await cli("predict exported.json band.csv")).code).toBe(0);
  });

  it.each([
    ["--faults fatal.txt", "cannot finish"],
    ["--defect boosting_stops_on_test_rows", "the invariant boosting_matches_one_learner was violated"],
  ])("fails with %s, and leaves an earlier model alone", async (options, words) => {
    save("fatal.txt", "at 100 ms: crash n1\nat 100 ms: crash n2\n");
    save("kept.json", "earlier");
    const failed = await cli(`train band.csv --target y --out kept.json ${FIXED} ${options}`);
    expect(failed).toEqual({ code: 1, stdout: "", stderr: expect.stringContaining(words) });
    expect(load("kept.json")).toBe("earlier");
  });

  it.runIf(canMakeSymlinks())("refuses to overwrite its input through a link", async () => {
    symlinkSync("band.csv", join(folder, "link.csv"));
    expect(await cli("train band.csv --target y --out link.csv")).toEqual(
      refusal("would overwrite band.csv"),
    );
  });

  it("refuses before it starts", async () => {
    expect(await cli("train band.csv --target y --out model.onnx")).toEqual(refusal("use --onnx"));
    expect(await cli("train band.csv --target nope")).toEqual(refusal("nope"));
    expect(await cli("train absent.csv --target y")).toEqual(refusal("absent.csv: cannot read"));
    expect(await cli("train band.csv --target y --set treeDepth=99")).toEqual(refusal("treeDepth"));
  });
});

describe("predict", () => {
  save("linear.json", readFileSync(new URL("../model-file/recorded/version-1-linear.json", import.meta.url)));
  const rows = `area,plan\n${"20,gold\n".repeat(30_000)}`;

  it("leaves no file behind when a late line is broken", async () => {
    save("broken.csv", `${rows}1,2,3\n`);
    const before = readdirSync(folder);
    expect(await cli("predict linear.json broken.csv --out partial.csv")).toEqual(refusal("line 30002"));
    expect([readdirSync(folder), existsSync(join(folder, "partial.csv"))]).toEqual([before, false]);
    save("cut.csv.gz", gzipSync(rows).subarray(0, 100));
    expect(await cli("predict linear.json cut.csv.gz --out partial.csv")).toEqual(
      refusal("gzip data is damaged"),
    );
  });

  it.each([
    ["renamed", rows.replace("area", "size"), 'lacks the column "area"'],
    ["wholly unreadable", rows.replaceAll("20", "large"), '"area", but no cell there is a readable number'],
  ])("prints no row of a file in which a column is %s", async (_how, text, words) => {
    save("lacking.csv", text);
    expect(await cli("predict linear.json lacking.csv")).toEqual(refusal(words));
  });

  it("copies signed cells unchanged, and keeps formulas as text", async () => {
    save("cells.csv", "area,plan,note\n20,gold,+49 30 12340\n20,gold,-2 kg\n20,gold,=A1\n20,gold,-2+A1\n");
    expect((await cli("predict linear.json cells.csv")).stdout).toBe(
      "area,plan,note,prediction\n20,gold,+49 30 12340,13\n20,gold,-2 kg,13\n20,gold,'=A1,13\n20,gold,'-2+A1,13\n",
    );
  });

  it("waits for its reader, and stops quietly when the pipe closes", async () => {
    save("long.csv", rows);
    const errors = vi.spyOn(process.stderr, "write");
    const write = vi.spyOn(process.stdout, "write").mockImplementation((text, done?: unknown) => {
      const error = text === "" ? undefined : Object.assign(new Error("closed"), { code: "EPIPE" });
      setTimeout(done as (error?: Error) => void, 20, error);
      return false;
    });
    expect(await main(["predict", "linear.json", "long.csv"])).toBe(141);
    expect([write.mock.calls.filter(([text]) => text !== "").length, errors.mock.calls]).toEqual([1, []]);
  });
});

describe("a table that is not UTF-8", { timeout: 60_000 }, () => {
  const text = `Отчет\n\nгород;вес;ответ\n${Array.from({ length: 60 }, (_, row) =>
    row % 2 === 0 ? `Москва;${(row * 7) % 31},5;да\n` : `Казань;${(row * 7) % 31},5;нет\n`,
  ).join("")}`;
  // Windows-1251 has the letters from А to я in Unicode's order.
  save(
    "ru.csv",
    Uint8Array.from(text, (letter) => letter.charCodeAt(0) - (letter < "А" ? 0 : 0x350)),
  );
  save("ru-utf8.csv", text);

  it("is refused until its encoding is named, and then reads like the same table in UTF-8", async () => {
    const train = `--target ответ ${FIXED} --out`;
    expect(await cli(`train ru.csv ${train} ru.json`)).toEqual(refusal(`ru.csv: line 1: ${NOT_TABLE_TEXT}`));
    await cli(`train ru.csv --encoding cp1251 ${train} ru.json`);
    await cli(`train ru-utf8.csv ${train} ru-utf8.json`);
    expect(load("ru.json")).toBe(load("ru-utf8.json"));
    expect(await cli("predict ru.json ru.csv")).toEqual(refusal(`ru.csv: line 1: ${NOT_TABLE_TEXT}`));
    const { stdout } = await cli("predict ru.json ru.csv --encoding windows-1251");
    expect(stdout).toMatch(/^город,вес,ответ,prediction,.*\nМосква,"0,5",да,да,.*\nКазань,"7,5",нет,нет,/);
    expect(await cli("predict ru.json ru.csv --encoding ansi")).toEqual(refusal("--encoding takes a name"));
  });

  it("is refused with the line of its one stray byte, also by a run", async () => {
    save("stray.csv", Buffer.concat([Buffer.from(text), Buffer.from("Zürich;1;да\n", "latin1")]));
    for (const command of ["train", "run boosting --data"])
      expect(await cli(`${command} stray.csv --target ответ`)).toEqual(refusal(`line 64: ${NOT_TABLE_TEXT}`));
  });
});
