/** The names of the auction mechanisms, separate from their code so that a menu need not load it. */

/** In the order in which they are offered. */
export const RULES = [
  "equal_share",
  "first_come",
  "pay_as_bid",
  "uniform_price",
  "vcg",
  "english",
  "dutch",
] as const;

/** The rules for package auctions, in which agents want particular hours together. */
export const PACKAGE_RULES = ["hour_by_hour", "together"] as const;

export type UnitRule = (typeof RULES)[number];
export type PackageRule = (typeof PACKAGE_RULES)[number];
export type Rule = UnitRule | PackageRule;

/** The rules that a market using `rule` may switch to: those that sell the same kind of good. */
export function rulesLike(rule: Rule): readonly Rule[] {
  return isPackageRule(rule) ? PACKAGE_RULES : RULES;
}

export function isRule(name: unknown): name is Rule {
  return RULES.some((rule) => rule === name) || isPackageRule(name);
}

export function isPackageRule(name: unknown): name is PackageRule {
  return PACKAGE_RULES.some((rule) => rule === name);
}
