/** The colours of a field's values, shared by the three pictures and the chart. */

import type { CSSProperties } from "react";
import type { Fields } from "#mabeam/platform/index.ts";
import type { ChosenField } from "../../view/own-team/assigns.ts";

const [BLUE, GREEN, VIOLET, RED] = ["var(--series-1)", "var(--good)", "var(--series-4)", "var(--danger)"];
const [ORANGE, TEAL, PINK, BROWN, GREY] = [
  "light-dark(#d9640a, #f5a352)",
  "light-dark(#0b7f93, #4fcbe0)",
  "light-dark(#cf3a8c, #f58cc8)",
  "light-dark(#84522a, #bf9268)",
  "light-dark(#a3aac2, #6a7199)",
];
const YELLOW = "light-dark(#e2b400, #f2d441)";

/** For values that name no colour. Red is left out, because a category is not a problem. */
const PALETTE = [BLUE, ORANGE, GREEN, VIOLET, TEAL, PINK, BROWN, YELLOW];

const NAMED: ReadonlyMap<string, string> = new Map([
  ...Object.entries({
    red: RED,
    green: GREEN,
    blue: BLUE,
    orange: ORANGE,
    yellow: YELLOW,
    pink: PINK,
    brown: BROWN,
  }),
  ...Object.entries({ purple: VIOLET, violet: VIOLET, teal: TEAL, grey: GREY, gray: GREY }),
  // The other names of CSS that people use.
  ..."black white cyan magenta aqua fuchsia lime olive navy maroon silver gold indigo turquoise crimson coral salmon beige tan"
    .split(" ")
    .map((name) => [name, name] as const),
]);

/** Words of textbook models that mean trouble, a good outcome, or no value yet. */
const MEANINGS: readonly (readonly [RegExp, string])[] = [
  [/^(infected|infectious|sick|burning|abort|aborted|failed)$/, RED],
  [/^(recovered|resistant|immune|commit|committed|matched|satisfied|solved)$/, GREEN],
  [/^(false|nil|null|undefined|none|idle)$/, GREY],
];

const wordOf = (value: string): string => value.replace(/^:/, "").toLowerCase();

function findNamedColour(value: string): string | undefined {
  return /^#([\da-f]{3}|[\da-f]{6})$/i.test(value) ? value : NAMED.get(wordOf(value));
}

/**
 * A value that names a colour gets it. Of the others, no two get the same colour. The value that nearly all agents began with is
 * grey, so that a change stands out.
 */
function colourCategories(values: readonly string[], usual: string | null): ReadonlyMap<string, string> {
  const colours = new Map(values.map((value) => [value, findNamedColour(value)]));
  const isFree = (colour: string | undefined): boolean => ![...colours.values()].includes(colour);
  const rules: readonly ((value: string) => string | undefined)[] = [
    (value) => MEANINGS.find(([pattern]) => pattern.test(wordOf(value)))?.[1],
    (value) => (value === usual && value !== "true" ? GREY : undefined),
    () => PALETTE.find(isFree),
  ];
  for (const rule of rules)
    for (const value of values) {
      const colour = rule(value);
      if (colours.get(value) === undefined && isFree(colour)) colours.set(value, colour);
    }
  return new Map(values.map((value) => [value, colours.get(value) ?? GREY]));
}

const SERIES = 6;

/** The CSS colour of one of these kinds of message. A kind that names a colour gets it, as the agents that it stands for do. */
export function colourKind(kinds: readonly string[], kind: string): string {
  const namedBy = (one: string): string | undefined => one.split(" ").map(findNamedColour).find(Boolean);
  if (!kinds.some(namedBy)) return `var(--series-${(kinds.indexOf(kind) % SERIES) + 1})`;
  const free = PALETTE.filter((colour) => !kinds.map(namedBy).includes(colour));
  return namedBy(kind) ?? free[kinds.filter((one) => !namedBy(one)).indexOf(kind) % free.length] ?? GREY;
}

export type Colourer = (value: Fields[string] | undefined) => string;

/** Returns a function that gives the CSS colour of a value. Numbers go from pale to blue, and negative ones to orange. */
export function createColourer(field: ChosenField | null): Colourer {
  if (field?.type === "category") {
    const colours = colourCategories(
      field.lines.map(({ name }) => name),
      field.usual,
    );
    return (value) => colours.get(String(value)) ?? GREY;
  }
  if (field?.type !== "number") return (value) => findNamedColour(String(value)) ?? GREY;
  const [low, high] = field.extent;
  return (value) => {
    if (typeof value !== "number") return GREY;
    const isSigned = low < 0 && high > 0;
    const share = isSigned ? Math.abs(value) / Math.max(-low, high) : (value - low) / (high - low || 1);
    const percent = 15 + 5 * Math.round(17 * Math.max(0, Math.min(1, share)));
    return `color-mix(in srgb, ${isSigned && value < 0 ? ORANGE : BLUE} ${percent}%, var(--surface))`;
  };
}

/** The style that gives a part of a picture this colour in place of its tone. */
export function paint(colour: string): CSSProperties {
  return { "--tone": colour } as CSSProperties;
}
