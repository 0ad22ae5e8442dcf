/** The names of the roadmap's stages. Stage N is the platform after phase N. */

export const STAGE_TITLES: readonly string[] = [
  "All debt",
  "Foundation stability",
  "Performance",
  "Task supervision and reliable tests",
  "Advanced coordination",
];
