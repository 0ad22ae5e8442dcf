/** Hyperparameter studies: the tuning agents, and the server that keeps their trials. */

export { spaceOf } from "./digits-space.ts";
export { STUDY } from "./names.ts";
export { PRUNERS, type PrunerName } from "./pruners.ts";
export { studyOwnerModule } from "./study-owner.ts";
export type { StudyPlan, StudyState } from "./study-server.ts";
export { readStudy, resultOf } from "./study-server.ts";
export { STUDY_MODULES, STUDY_OWNER_CHILD, STUDY_ROOM, TUNER_ROOM } from "./tree.ts";
export { bestTrial, type StudyTrial, type TrialLog } from "./trial-log.ts";
export { TRIAL_REPORTS_MAX, type TunerPlan } from "./tuner.ts";
