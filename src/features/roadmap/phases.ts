/** The names of the roadmap's stages. Stage N is the platform after phase N. */

export const STAGE_TITLES: readonly string[] = [
  "All debt",
  "Foundation stability",
  "Performance",
  "Task supervision and reliable tests",
  "Advanced coordination",
];

/** What each stage has paid of the three debts. */
export const STAGE_DEBTS: readonly string[] = [
  "with the three debts",
  "registry debt paid",
  "two debts paid",
  "three debts paid",
  "debts paid, with failover",
];
