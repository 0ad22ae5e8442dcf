/**
 * Answers the questions that code asks of unknown values. Each question is answered once in an evaluation, so that two tests of
 * one setting agree. A setting is taken as not set, and any other call as successful, unless the question is flipped.
 */

import type { Term } from "#beam/kernel/index.ts";
import { binary } from "../terms/binaries.ts";
import { isEmptyList, isTruthy } from "../terms/kinds.ts";
import { same } from "../terms/order.ts";
import { describe, isUnknown, type Place, type Unknown, unknown } from "./unknown.ts";

export interface Question {
  /** Needs no quotes in a shell, and has no comma. */
  readonly id: string;
  readonly place: Place;
  readonly subject: string;
  /** What was assumed of the subject: "is not set". */
  readonly claim: string;
  readonly opposite: string;
  readonly answer: boolean;
}

const OPERATOR_NAMES: Readonly<Record<string, string>> = { "<": "lt", "<=": "le", ">": "gt", ">=": "ge" };

/** `Application.get_env(:shop, :mail)[:enabled]` gives `shop.mail.enabled`. */
function slugOf(text: string): string {
  const bare = text
    .replace(/\b(Application|System)\.(get|fetch|compile)_env!?/g, "")
    .replace(/(?<= )[<>]=?(?= )/g, (operator) => OPERATOR_NAMES[operator] ?? "");
  return (bare.match(/[\p{L}\p{N}_]+/gu) ?? ["empty"]).join(".");
}

export class Assumptions {
  /** In the order of their last use. */
  readonly asked = new Map<string, Question>();
  private readonly values = new Map<string, Term>();
  /** For the operands of a comparison, which of `<`, `=` and `>` may still hold between them. */
  private readonly orders = new Map<string, readonly string[]>();
  private readonly flips: ReadonlySet<string>;
  private readonly here: () => Place;

  constructor(flips: ReadonlySet<string>, here: () => Place) {
    this.flips = flips;
    this.here = here;
  }

  /** `test` tells the questions about one subject apart. */
  ask(
    subject: string,
    test: string | undefined,
    initial: boolean,
    [yes, no]: readonly [string, string],
  ): boolean {
    const id = test === undefined ? slugOf(subject) : `${slugOf(subject)}=${slugOf(test)}`;
    const answer = initial !== this.flips.has(id);
    const question = this.asked.get(id) ?? {
      id,
      place: this.here(),
      subject,
      claim: answer ? yes : no,
      opposite: answer ? no : yes,
      answer,
    };
    this.asked.delete(id);
    this.asked.set(id, question);
    return question.answer;
  }

  /** One of several values, of which each but the first is a question. */
  choose(subject: string, [initial, ...others]: readonly [string, ...string[]]): string {
    const flipped = others.filter((one) => this.flips.has(`${slugOf(subject)}=${one}`));
    const isChosen = (one: string): boolean =>
      this.ask(subject, one, false, [`is ${one}`, `is ${initial}, not ${one}`]);
    return [...flipped, ...others].find(isChosen) ?? initial;
  }

  /** The value that an unknown was assumed to equal, or else the term itself. */
  resolved(term: Term): Term {
    return isUnknown(term) && this.values.has(term.label) ? this.values.get(term.label) : term;
  }

  /** Whether the value is nil unless a question about it is flipped. */
  isUnset({ isSetting, label }: Unknown): boolean {
    return isSetting === true && this.asked.get(slugOf(label))?.answer !== true;
  }

  /** `preferred` is the answer that keeps the code from raising, where that is evident. */
  isTruthy(term: Term, preferred?: boolean): boolean {
    const value = this.resolved(term);
    if (!isUnknown(value)) return isTruthy(value);
    if (value.isEmptyByDefault) return true;
    if (value.comparison !== undefined) return this.compares(value.label, value.comparison, preferred);
    const [yes, no] = value.isSetting ? ["is set", "is not set"] : ["is truthy", "is nil or false"];
    return this.ask(value.label, undefined, preferred ?? value.isSetting !== true, [yes, no]);
  }

  /** Comparisons of the same operands agree: once `n > 1` is assumed, `n <= 1` is false. */
  private compares(
    label: string,
    { operator, operands }: NonNullable<Unknown["comparison"]>,
    preferred = true,
  ): boolean {
    const possible = this.orders.get(operands) ?? ["<", "=", ">"];
    const ifTrue = possible.filter((order) => operator.includes(order));
    const ifFalse = possible.filter((order) => !operator.includes(order));
    if (ifTrue.length === 0 || ifFalse.length === 0) return ifTrue.length > 0;
    const isTrue = this.ask(label, undefined, preferred, ["is true", "is false"]);
    this.orders.set(operands, isTrue ? ifTrue : ifFalse);
    return isTrue;
  }

  equals(term: Term, other: Term, preferred?: boolean): boolean {
    const [value, known] = [this.resolved(term), this.resolved(other)];
    if (!isUnknown(value))
      return isUnknown(known) ? this.equals(known, value, preferred) : same(value, known);
    if (same(value, known)) return true;
    if (known === null) return !this.isTruthy(value, preferred === undefined ? undefined : !preferred);
    const truthiness = this.asked.get(slugOf(value.label))?.answer;
    if (truthiness !== undefined && truthiness !== isTruthy(known)) return false;
    const text = describe(known);
    const isSuccess = !this.isUnset(value) && (known === true || known === "ok");
    const initial = preferred ?? (value.isEmptyByDefault ? isEmptyList(known) : isSuccess);
    const isEqual = this.ask(value.label, text, initial, [`is ${text}`, `is not ${text}`]);
    if (isEqual && !isUnknown(known)) this.values.set(value.label, known);
    return isEqual;
  }

  /**
   * Takes an unknown to equal the constant of the only clause that is left, unless an earlier answer excludes that. It is no question,
   * because the opposite raises, so the questions that ruled out the other clauses state it.
   */
  mustEqual(term: Term, known: Term): boolean {
    const value = this.resolved(term);
    if (isUnknown(known) || known === null) return true;
    if (!isUnknown(value)) return same(value, known);
    const [slug, text] = [slugOf(value.label), describe(known)];
    const isExcluded =
      this.asked.get(slug)?.answer === !isTruthy(known) ||
      this.asked.get(`${slug}=${slugOf(text)}`)?.claim === `is not ${text}`;
    if (isExcluded) return false;
    this.values.set(value.label, known);
    for (const [id, question] of this.asked)
      if (id.startsWith(`${slug}=`) && !question.answer)
        this.asked.set(id, {
          ...question,
          claim: question.claim.replace(/^(is not|does not match) /, () => `is ${text}, not `),
        });
    return true;
  }

  /** The value of a setting that the source does not give, read with a default. */
  setting(label: string, otherwise: Term = null): Term {
    if (otherwise === null) return this.resolved(unknown(label, this.here(), { isSetting: true }));
    if (isEmptyList(otherwise)) return this.resolved(unknown(label, this.here(), { isEmptyByDefault: true }));
    if (typeof otherwise === "boolean")
      return (
        this.ask(label, String(!otherwise), false, [`is ${!otherwise}`, `is ${otherwise}`]) !== otherwise
      );
    const text = describe(otherwise);
    if (!this.ask(label, undefined, false, [`is not ${text}`, `has its default, ${text}`])) return otherwise;
    // As an environment variable spells it.
    const opposite = new Map([
      ['"true"', "false"],
      ['"false"', "true"],
      ['"1"', "0"],
      ['"0"', "1"],
    ]).get(text);
    return opposite === undefined ? unknown(label, this.here()) : binary(opposite);
  }
}
