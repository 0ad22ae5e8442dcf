/** A distributed study of any objective function. */

export { type Evaluation, evaluationOf, reportOf } from "./model/evaluation.ts";
export type { Problem } from "./model/problem.ts";
export { createStudyReader } from "./model/trials.ts";
export type { StudyParameters } from "./scenarios/study.ts";
export { studyOf } from "./scenarios/study.ts";
