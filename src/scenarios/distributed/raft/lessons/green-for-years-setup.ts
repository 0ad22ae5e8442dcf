/** Values that the text of lesson 16 and its measurement share. */

import type { LessonSeedSearch } from "../../../../teaching/lessons/model/lesson.ts";

export const SEEDED_BUG = "raft_small_quorum";
const hunt = { seededBug: SEEDED_BUG, checker: "raft_commit_durable" } as const;
export const CALM: LessonSeedSearch = { ...hunt, strikes: "none", count: 100 };
export const A_FEW_FAULTS: LessonSeedSearch = { ...hunt, strikes: "few", count: 100 };
export const MANY_FAULTS: LessonSeedSearch = { ...hunt, strikes: "many", count: 100 };

export const CUT_US = 1_000_000;
