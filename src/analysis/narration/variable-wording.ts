/** Variables in plain words, from the titles that their features declare. A variable without a title keeps its name. */

import { listed } from "#beam/base/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import type { RangeChange } from "#mabeam/platform/index.ts";

export interface VariableWords {
  readonly name: string;
  readonly title?: string | undefined;
  readonly fullTitle?: string | undefined;
  readonly unit?: string | undefined;
  readonly isLabel?: boolean | undefined;
  /** Present for the bound of a pre-approved range, whose title is such as "pre-approved batch size". */
  readonly bound?: "up to" | "at least" | undefined;
}

type Declared = Pick<Scenario, "variables" | "features">;

export function variableWords({ variables = [], features = [] }: Declared, name: string): VariableWords {
  const own = variables.find((one) => one.name === name);
  const [, ranged, end] = (own ? null : /^(\w+)\.(up|down)_to$/.exec(name)) ?? [];
  const base = variables.find((one) => one.name === ranged);
  if (base !== undefined) {
    const title = `pre-approved ${base.isLabel ? `“${base.title}”` : variableTitle(base)}`;
    return { name, title, bound: end === "up" ? "up to" : "at least", ...(base.unit && { unit: base.unit }) };
  }
  const [label] = own ? [] : features.flatMap(({ variableLabels }) => variableLabels?.get(name) ?? []);
  if (label !== undefined) return { name, title: label, isLabel: true };
  const { title, fullTitle, unit, isLabel } = own ?? {};
  return {
    name,
    ...(title && { title }),
    ...(fullTitle && { fullTitle }),
    ...(unit && { unit }),
    ...(isLabel && { isLabel }),
  };
}

export function variableTitle({ name, title = name }: VariableWords): string {
  return title;
}

/** For a label or a list, in which other variables can appear too. */
export function labelVariable(words: VariableWords): string {
  return words.fullTitle ?? variableTitle(words);
}

/** For sentences among which other variables can appear too. */
export function withFullTitle<Words extends Pick<VariableWords, "title" | "fullTitle">>(words: Words): Words {
  return words.fullTitle === undefined ? words : { ...words, title: words.fullTitle };
}

/** "a timeout of 250 ms", "timeouts of 100 and 250 ms", "the adam optimiser", "a pre-approved timeout of up to 250 ms", or without a title "size = 8". */
export function settingText(
  { name, title, unit, isLabel, bound }: VariableWords,
  ...values: readonly string[]
): string {
  const list = listed(values);
  if (title === undefined || isLabel) return `${title ?? name} = ${list}`;
  const noun = values.length > 1 ? `${title}s` : title;
  if (values.some((value) => Number.isNaN(Number(value.replaceAll("\u00a0", "")))))
    return `the ${list} ${noun}`;
  const article = values.length > 1 ? "" : /^[aeio]/.test(title) ? "an " : "a ";
  return `${article}${noun} of ${bound ? `${bound} ` : ""}${list}${unit === undefined ? "" : ` ${unit}`}`;
}

/** "let the controller raise the batch size up to 16". `words` are those of the variable that the controller moves. */
export function describeRange(words: VariableWords, { kind, sign, bound }: RangeChange): string {
  const subject = variableSubject(words);
  if (kind === "withdraw") return `withdraw the controller's range for ${subject}`;
  const [verb, way] = sign > 0 ? ["raise", "up"] : ["lower", "down"];
  const value = words.unit === undefined ? bound : `${bound} ${words.unit}`;
  return `let the controller ${verb} ${subject} ${kind === "narrow" ? "only " : ""}${way} to ${value}`;
}

function variableSubject({ name, title, isLabel }: VariableWords): string {
  if (title === undefined) return name;
  return isLabel ? `the setting “${title}”` : `the ${title}`;
}

/** Capitalises the article of a `settingText` that begins a sentence. A variable's name keeps its case. */
export function withCapitalArticle(text: string): string {
  return text.replace(/^(an?|the) (?!=)/, (article) => article.charAt(0).toUpperCase() + article.slice(1));
}

/** A user's variable by the title of its setting. Any other keeps its name. */
export function variableLabel(scenario: Declared, name: string): string {
  const { title = name, isLabel } = variableWords(scenario, name);
  return isLabel ? title : name;
}

/**
 * Replaces the dotted names of users' metrics and settings by their titles, and so the variable in "size = 8".
 * Recorded text keeps the names, because a title must not change a run.
 */
export function withTitles(scenario: Declared, text: string): string {
  const { features = [] } = scenario;
  return text
    .replace(/("?)(\w+(?:\.\w+)+)\1/g, (written, _quote, name: string) => {
      const [title] = features.flatMap(({ titles }) => titles?.get(name) ?? []);
      return title && title !== name ? `“${title}”` : written;
    })
    .replace(/(?<![\w.])\w+(?= = )/g, (name) => variableLabel(scenario, name));
}

/** How a sentence mentions variables. */
export interface VariableNames {
  /** "batch size". */
  readonly title: (name: string) => string;
  /** "the batch size". */
  readonly subject: (name: string) => string;
  /** The title of a user's setting in quotation marks, or else its path. */
  readonly setting: (path: string) => string;
  /** "a batch size of 8 and a timeout of 250 ms". */
  readonly settings: (settings: readonly { readonly variable: string; readonly value: unknown }[]) => string;
}

/** The wording for a list in which all variables appear. */
export function nameVariablesInFull(scenario: Declared): VariableNames {
  return variableNames({ ...scenario, variables: scenario.variables?.map(withFullTitle) ?? [] });
}

/** The wording of a scenario's variables. Without a scenario, variables are written as in a plan. */
export function variableNames(scenario: Declared = {}): VariableNames {
  const wordsOf = (name: string): VariableWords => variableWords(scenario, name);
  return {
    title: (name) => variableTitle(wordsOf(name)),
    subject: (name) => variableSubject(wordsOf(name)),
    setting: (path) => withTitles(scenario, path),
    settings(settings) {
      const texts = settings.map(({ variable, value }) => settingText(wordsOf(variable), String(value)));
      return settings.some(({ variable }) => wordsOf(variable).title) ? listed(texts) : texts.join(", ");
    },
  };
}
