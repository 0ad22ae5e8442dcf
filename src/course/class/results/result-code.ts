/**
 * The short code that a student hands in: `1K7Q-3D0R-9XB2`. It holds only the answers; a name may precede it as plain text.
 *
 * The first group identifies the code version and the question sheet, and is the same for the whole class. The others
 * hold the answers as one number and end with a checksum (the seal) over questions and answers.
 *
 * Invariants
 * - read(write(answers)) equals the answers, for every sheet.
 * - A wrong letter, a transposition or a misplaced group is detected, and the group is identified.
 */

import type { Parsed } from "#dashboard/state/input-codec.ts";
import type { Answer } from "../../questions/model/question.ts";
import {
  fromLetters,
  GROUP_DATA,
  GROUP_LENGTH,
  isWholeGroup,
  LETTERS,
  meantLetters,
  toGroups,
  toLetters,
} from "./letters.ts";
import { type Sheet, type SheetQuestion, sheetSeal, valuesOf } from "./sheet.ts";

const CODE_VERSION = 1;
const SEAL_LETTERS = 2;

export function writeCode(sheet: Sheet, answers: readonly Answer[]): string {
  let value = 0n;
  sheet.questions.forEach((question, i) => {
    value = value * BigInt(choicesOf(question)) + BigInt(toChoice(question, answers[i] ?? null));
  });
  const { answerLetters, sealLetters } = shapeOf(sheet);
  const written = toLetters(value, answerLetters);
  const [head = "", ...rest] = toGroups(headOf(sheet) + written + sheetSeal(sheet, sealLetters, written));
  return [head, ...rest].join("-");
}

/** The group with which every code of this sheet begins. */
export function codeBeginning(sheet: Sheet): string {
  return toGroups(headOf(sheet))[0] ?? "";
}

/** How many groups a code of this sheet has. */
export function groupsOf(sheet: Sheet): number {
  const { answerLetters, sealLetters } = shapeOf(sheet);
  return 1 + (answerLetters + sealLetters) / GROUP_DATA;
}

/** Decodes the answers from a code's groups, accepting either case and look-alike letters. */
export function readCode(sheet: Sheet, typed: readonly string[]): Parsed<readonly Answer[]> {
  const groups = typed.map(meantLetters);
  const damage = damageOf(sheet, groups, typed);
  if (damage !== undefined) return { ok: false, error: damage };
  const { answerLetters } = shapeOf(sheet);
  const data = groups.map((group) => group.slice(0, GROUP_DATA)).join("");
  const written = data.slice(GROUP_DATA, GROUP_DATA + answerLetters);
  const isOurs =
    data.slice(GROUP_DATA + answerLetters) === sheetSeal(sheet, shapeOf(sheet).sealLetters, written);
  if (!isOurs) return { ok: false, error: foreignOr(sheet, groups[0] ?? "", "its checksum does not match") };
  let value = fromLetters(written);
  const answers = sheet.questions.toReversed().map((question) => {
    const choices = BigInt(choicesOf(question));
    const answer = fromChoice(question, Number(value % choices));
    value /= choices;
    return answer;
  });
  return { ok: true, value: answers.toReversed() };
}

/** Describes the first error in the groups. A typo in the first group is tolerated, because its value is known. */
function damageOf(sheet: Sheet, groups: readonly string[], typed: readonly string[]): string | undefined {
  const wanted = groupsOf(sheet);
  for (let i = 1; i < Math.min(groups.length, wanted); i++) {
    const [group = "", as = ""] = [groups[i], typed[i]];
    if (group.length !== GROUP_LENGTH)
      return `group ${i + 1} (${as}) has ${group.length} letters instead of ${GROUP_LENGTH}`;
    if (!isWholeGroup(group, i))
      return foreignOr(sheet, groups[0] ?? "", `group ${i + 1} (${as}) has a typo`);
  }
  if (groups.length === wanted) return undefined;
  const count = `it has ${groups.length} of ${wanted} groups`;
  return foreignOr(sheet, groups[0] ?? "", groups.length < wanted ? `${count}; the end is missing` : count);
}

/** A valid but different first group means that the code is for another sheet, which explains any other error. */
function foreignOr(sheet: Sheet, head: string, otherwise: string): string {
  const ours = codeBeginning(sheet);
  if (head === ours || !isWholeGroup(head, 0)) return otherwise;
  if (LETTERS.indexOf(head[0] ?? "") > CODE_VERSION)
    return "it was made by a newer version of this page; reload the page";
  return `it belongs to a different question set: it begins with ${head}, but codes for this set begin with ${ours}`;
}

function headOf(sheet: Sheet): string {
  return toLetters(BigInt(CODE_VERSION), 1) + sheetSeal(sheet, GROUP_DATA - 1);
}

/** The seal takes what is left of the last group. */
function shapeOf({ questions }: Sheet): { readonly answerLetters: number; readonly sealLetters: number } {
  const values = questions.reduce((product, question) => product * BigInt(choicesOf(question)), 1n);
  let answerLetters = 0;
  for (let rest = values - 1n; rest > 0n; rest >>= 5n) answerLetters++;
  const over = (answerLetters + SEAL_LETTERS) % GROUP_DATA;
  return { answerLetters, sealLetters: SEAL_LETTERS + (over === 0 ? 0 : GROUP_DATA - over) };
}

/** The number of possible answers, including no answer. */
function choicesOf(question: SheetQuestion): number {
  if (question.kind === "number") return valuesOf(question) + 1;
  return question.kind === "one" ? question.options.length + 1 : 2 ** question.options.length + 1;
}

function toChoice(question: SheetQuestion, answer: Answer): number {
  if (answer === null) return 0;
  if (typeof answer !== "number") return 1 + answer.reduce((sum, place) => sum + 2 ** place, 0);
  if (question.kind !== "number") return 1 + answer;
  const at = Math.round((answer - question.min) / question.step);
  return 1 + Math.min(valuesOf(question) - 1, Math.max(0, at));
}

function fromChoice(question: SheetQuestion, choice: number): Answer {
  if (choice === 0) return null;
  // Steps such as 0.1 are inexact in floating point, so round the result.
  if (question.kind === "number")
    return Number((question.min + (choice - 1) * question.step).toPrecision(12));
  if (question.kind === "one") return choice - 1;
  return question.options.flatMap((_, i) => ((((choice - 1) >> i) & 1) === 1 ? i : []));
}
