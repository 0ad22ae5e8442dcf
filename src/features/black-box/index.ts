/** A distributed study of any objective function. */

export type { Problem } from "./model/problem.ts";
export { studyOf } from "./scenarios/study.ts";
