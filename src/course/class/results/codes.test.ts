// Tests that class links and result codes round-trip, and that damage is located and reported.
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Answer } from "../../questions/model/question.ts";
import { barsOf, readClass } from "./class-list.ts";
import { GROUP_LENGTH, isWholeGroup, LETTERS, toGroups } from "./letters.ts";
import { codeBeginning, readCode, writeCode } from "./result-code.ts";
import { readSheet, type Sheet, type SheetQuestion, wholeSheet, writeSheet } from "./sheet.ts";

const atUs = fc.integer({ min: 0, max: 900_000_000 });
const text = fc.string({ maxLength: 24, unit: "grapheme" });
const options = fc.array(text, { minLength: 1, maxLength: 10 });

const choice = fc
  .record({ kind: fc.constantFrom("one" as const, "some" as const), atUs, text, options })
  .chain((question) =>
    fc.subarray(question.options.map((_, i) => i)).map((right): SheetQuestion => ({ ...question, right })),
  );
const number = fc
  .record({
    kind: fc.constant("number" as const),
    atUs,
    text,
    min: fc.integer({ min: -500, max: 500 }),
    steps: fc.integer({ min: 1, max: 5_000 }),
    step: fc.constantFrom(0.1, 0.25, 1, 10),
    unit: fc.constantFrom("", "ms", "%", "€/h"),
    right: fc.option(fc.record({ value: fc.integer(), tolerance: fc.nat(9) })),
  })
  .map(({ steps, ...rest }): SheetQuestion => ({ ...rest, max: rest.min + steps * rest.step }));
const explained = fc
  .tuple(fc.oneof(choice, number), text, fc.nat(9_000_000))
  .map(([one, words, laterUs]) => ({ ...one, explanation: `${words}.`, explainAtUs: one.atUs + laterUs }));
const sheet: fc.Arbitrary<Sheet> = fc.record({
  title: text,
  questions: fc.array(fc.oneof(choice, number, explained), { minLength: 1, maxLength: 8 }),
});

function anAnswer(question: SheetQuestion): fc.Arbitrary<Answer> {
  const places = question.kind === "number" ? [] : question.options.map((_, i) => i);
  const given: fc.Arbitrary<Answer> =
    question.kind === "number"
      ? fc
          .nat(Math.round((question.max - question.min) / question.step))
          .map((i) => Number((question.min + i * question.step).toPrecision(12)))
      : question.kind === "one"
        ? fc.constantFrom(...places)
        : fc.subarray(places);
  return fc.oneof(given, fc.constant(null));
}
const taken = sheet.chain((one) =>
  fc.record({ sheet: fc.constant(one), answers: fc.tuple(...one.questions.map(anAnswer)) }),
);

describe("questions in a link", () => {
  test("come back as they were, also when the whole link was encoded once more", async () => {
    await fc.assert(
      fc.property(sheet, (one) => {
        const written = writeSheet(one);
        expect(written).toMatch(/^[\w.;~:/*?,%-]*$/);
        for (const arrived of [written, encodeURIComponent(written)]) {
          const read = readSheet(arrived);
          expect(read.ok && wholeSheet(read.value)).toEqual({ ok: true, value: one });
        }
      }),
    );
  });

  test("cut off anywhere, they say which are missing and keep the others", async () => {
    await fc.assert(
      fc.property(sheet, fc.nat(), (one, n) => {
        const written = writeSheet(one);
        const start = written.indexOf(";");
        const cut = written.slice(0, start + 1 + (n % (written.length - start - 1)));
        const read = readSheet(cut);
        if (!read.ok) throw new Error(read.error);
        const whole = cut.split(";").length - 3;
        expect(read.value.questions.slice(0, Math.max(0, whole))).toEqual(
          one.questions.slice(0, Math.max(0, whole)),
        );
        expect(wholeSheet(read.value)).toMatchObject({ ok: false, error: expect.stringMatching(/damaged/) });
      }),
    );
  });
});

describe("codes of students", () => {
  test("come back as the answers that were given, in small letters and with letters that look alike", async () => {
    await fc.assert(
      fc.property(taken, ({ sheet: one, answers }) => {
        const code = writeCode(one, answers);
        expect(code.startsWith(codeBeginning(one))).toBe(true);
        const typed = code.toLowerCase().replaceAll("0", "o").replaceAll("1", "l");
        expect(readCode(one, typed.split("-"))).toEqual({ ok: true, value: answers });
      }),
    );
  });

  test("one wrong letter, or two that changed places, are found in their group", async () => {
    await fc.assert(
      fc.property(
        taken,
        fc.nat(),
        fc.nat(GROUP_LENGTH - 1),
        fc.constantFrom(...LETTERS),
        (given, n, at, letter) => {
          const groups = writeCode(given.sheet, given.answers).split("-");
          const place = 1 + (n % (groups.length - 1));
          const group = groups[place] ?? "";
          const swapped =
            group.slice(0, at) + (group[at + 1] ?? "") + (group[at] ?? "") + group.slice(at + 2);
          for (const wrong of [group.slice(0, at) + letter + group.slice(at + 1), swapped]) {
            if (wrong === group) continue;
            const read = readCode(given.sheet, groups.with(place, wrong));
            expect(read).toEqual({ ok: false, error: `group ${place + 1} (${wrong}) has a typo` });
          }
        },
      ),
    );
  });

  test("a group knows its place: groups that changed places are found", () => {
    const [one, other] = toGroups("ABCABC");
    expect(one).not.toBe(other);
    expect([isWholeGroup(one ?? "", 0), isWholeGroup(one ?? "", 1)]).toEqual([true, false]);
  });
});

const CLASS: Sheet = {
  title: "Who leads?",
  questions: [
    { kind: "one", atUs: 3e6, text: "Who leads next?", options: ["n1", "n2", "n3"], right: [1] },
    {
      kind: "number",
      atUs: 5e6,
      text: "After how long?",
      min: 0,
      max: 500,
      step: 10,
      unit: "ms",
      right: null,
    },
  ],
};

describe("a pasted class", () => {
  const code = (one: Answer, other: Answer): string => writeCode(CLASS, [one, other]);

  test("is read out of a chat: names, codes in any dress, and what cannot be read is named with its line", () => {
    const good = code(1, 180);
    const bad = `${good.slice(0, 5)}${good[5] === "0" ? "2" : "0"}${good.slice(6)}`;
    const other = writeCode({ ...CLASS, title: "Another" }, [0, 0]);
    const pasted = [
      `[10:31] Ana-Lena: ${good}`,
      `ben ${code(1, 200).toLowerCase().replaceAll("-", " ")} :-)`,
      code(2, null).replaceAll("-", ""),
      "",
      "see you tomorrow",
      `Cem: ${bad}`,
      `Dana: ${good.slice(0, -5)}`,
      `Eda ${other}`,
      `[10:31] Ana-Lena: ${good}`,
    ].join("\n");
    const { students, misread, repeated } = readClass(CLASS, pasted);
    expect(students).toEqual([
      { line: 1, name: "Ana-Lena", answers: [1, 180] },
      { line: 2, name: "ben", answers: [1, 200] },
      { line: 3, name: "", answers: [2, null] },
    ]);
    expect(repeated).toBe(1);
    expect(misread.map(({ line, why }) => `${line}: ${why}`)).toEqual([
      "5: it contains no code",
      expect.stringMatching(/^6: group 2 \(.{4}\) has a typo$/),
      expect.stringMatching(/^7: it has \d of \d groups; the end is missing$/),
      expect.stringMatching(/^8: it belongs to a different question set: it begins with/),
    ]);
  });

  test("is counted by answer, numbers in ranges", () => {
    const [who, long] = CLASS.questions as [SheetQuestion, SheetQuestion];
    expect(barsOf(who, [1, 1, 2, null])).toEqual([
      { label: "n1", count: 0, isRight: false },
      { label: "n2", count: 2, isRight: true },
      { label: "n3", count: 1, isRight: false },
    ]);
    const bars = barsOf(long, [0, 180, 190, 500, null]);
    expect(bars.length).toBeLessThanOrEqual(10);
    expect(bars.reduce((sum, { count }) => sum + count, 0)).toBe(4);
    expect(bars[0]).toEqual({ label: "0 – 50", count: 1, isRight: null });
  });
});
