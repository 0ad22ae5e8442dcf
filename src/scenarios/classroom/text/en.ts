/** English sentences for the events of this feature. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { CLASSROOM_EVENTS } from "../model/events.ts";

export const en = {
  "classroom.students_decided": {
    importance: 2,
    operator: {
      by: "decision",
      cases: {
        accept: "The students of {agent} voted for proposal {proposal}, {accept} to {reject}.",
        reject: "The students of {agent} voted against proposal {proposal}, {reject} to {accept}.",
      },
      otherwise: "The students of {agent} tied on proposal {proposal}, so it voted by its own measurement.",
    },
  },
  "classroom.digit_classified":
    "The agents read the drawing[ of student {student}] as {digit}; {agreed} of {answered} agree.",
  "classroom.digit_unanswered": "No agent answered in time for the drawing[ of student {student}].",
} satisfies MessagesFor<typeof CLASSROOM_EVENTS>;
