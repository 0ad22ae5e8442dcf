/** What a live class needs of the platform: agents that wait for their students' votes, and classify drawings. */

import { namedServer } from "#beam/otp/index.ts";
import type { PlatformFeature, PlatformParameters } from "#mabeam/platform/index.ts";
import { ACTIONS } from "./actions.ts";
import { studentsDecide } from "./checkers.ts";
import { manifest } from "./manifest.ts";
import { answerDrawing, classifierModule } from "./model/classifier.ts";
import { DIGIT_CLASSIFIER } from "./model/names.ts";
import { deferVote, onBallotMessage, voteAsStudents } from "./model/student-votes.ts";
import { nextHoldUs, summarizeClassroom } from "./readings.ts";
import { en } from "./text/en.ts";
import { outcome } from "./text/outcome.ts";

export const FEATURE: PlatformFeature<PlatformParameters> = {
  ...manifest.platformFeature,
  // Its role comes last, so that no other changes what the students decided.
  order: 100,
  campaignParameters: { deadlineMs: 2_000 },
  cluster: () => ({
    modules: [classifierModule],
    children: () => [namedServer(DIGIT_CLASSIFIER)],
    services: [{ name: DIGIT_CLASSIFIER, dependsOn: [] }],
    role: {
      deferVote,
      beforeVote: voteAsStudents,
      onMessage: (ctx, message, agent) =>
        onBallotMessage(ctx, message, agent) ?? answerDrawing(ctx, message, agent),
    },
  }),
  nextHoldUs,
  checkers: [studentsDecide],
  actions: ACTIONS,
  messages: en,
  outcome,
  summarize: (nodes) => ({ classroom: summarizeClassroom(nodes) }),
};
