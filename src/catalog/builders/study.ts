/** The built-in scenario that `defineObjective` builds on. */

export { type Problem, studyOf } from "#scenarios/black-box/index.ts";
