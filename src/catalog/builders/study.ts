/** The built-in scenario that `defineObjective` builds on. */

export { type Problem, studyOf } from "../../scenarios/own/black-box/index.ts";
