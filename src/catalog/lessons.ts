/** The lessons, in the order of the curriculum. A new one is added to this list and is then in catalogue, player and test. */

import type { Lesson } from "../analysis/lessons/lesson.ts";
import { wakeMeLesson } from "../features/alerts/lessons/wake-me.ts";
import { failFastLesson } from "../features/circuit-breaker/lessons/fail-fast.ts";
import { stragglerLesson } from "../features/data-parallel/lessons/straggler.ts";
import { trueTestsLesson } from "../features/flaky-tests/lessons/true-tests.ts";
import { bottleneckLesson } from "../features/load/lessons/bottleneck.ts";
import { overloadLesson } from "../features/load/lessons/overload.ts";
import { readElsewhereLesson } from "../features/load/lessons/read-elsewhere.ts";
import { lettersLesson } from "../features/logical-clocks/lessons/letters.ts";
import { whoGetsTheGpuLesson } from "../features/market/lessons/who-gets-the-gpu.ts";
import { eightAgentsLesson } from "../features/parallel-search/lessons/eight-agents.ts";
import { greenForYearsLesson } from "../features/raft/lessons/green-for-years.ts";
import { sevenTrainersLesson } from "../features/raft/lessons/seven-trainers.ts";
import { twoHalvesLesson } from "../features/raft/lessons/two-halves.ts";
import { unusedSettingLesson } from "../features/registry/lessons/unused-setting.ts";
import { tuneDigitsLesson } from "../features/studies/lessons/tune-digits.ts";
import { letItCrashLesson } from "../features/supervision/lessons/let-it-crash.ts";
import { whoNoticedLesson } from "../features/supervision/lessons/who-noticed.ts";

export const LESSONS: readonly Lesson[] = [
  whoNoticedLesson,
  unusedSettingLesson,
  bottleneckLesson,
  readElsewhereLesson,
  overloadLesson,
  letItCrashLesson,
  twoHalvesLesson,
  lettersLesson,
  sevenTrainersLesson,
  eightAgentsLesson,
  whoGetsTheGpuLesson,
  stragglerLesson,
  failFastLesson,
  wakeMeLesson,
  trueTestsLesson,
  greenForYearsLesson,
  tuneDigitsLesson,
];
