/** The seeded bugs that criteria must catch, each with what goes wrong. The faulty code asks for its name with `ctx.hasDefect`. */

export const CRITERION_DEFECTS: Readonly<Record<string, string>> = {
  // Registry
  // Supervision
  // Blocking calls
  // Testing
  // Operations
};
