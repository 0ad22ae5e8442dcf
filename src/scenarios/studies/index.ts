/** The study server, its invariants and its readers, for studies of other objectives. */

export { STUDY_CHECKERS } from "./checkers/index.ts";
export { STUDY } from "./model/names.ts";
export { type Assignment, studyModule, subjectModule } from "./model/study-server.ts";
export { bestTrial, type StudyTrial, type TrialLog } from "./model/trial-log.ts";
export { readStudy } from "./readings/study.ts";
export { readTrialRecords } from "./readings/trial-records.ts";
