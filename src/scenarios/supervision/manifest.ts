/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "supervision",
  title: "Supervision",
  scenarios: [
    {
      id: "supervision-basics",
      title: "Supervision basics",
      chapter: "supervision",
      summary:
        "Three supervisors run the same workers under one_for_one, one_for_all and rest_for_one. Crash b in each and compare.",
      question: "When worker b crashes, which workers does each kind of supervisor restart?",
      keywords: ["supervisor", "supervision tree", "restart", "OTP"],
      position: 30,
      defaultSpeed: 1,
      opensWith: "restarts",
      preset: { poisonPerMille: 0 },
    },
    {
      id: "supervision-strategies",
      title: "Supervision strategies",
      variantOf: "supervision-basics",
      listedOnlyIn: "search",
      summary:
        "Every restart strategy, restart type and shutdown option in one tree. Predict which children restart with b, then crash it.",
      keywords: [
        "one_for_one",
        "one_for_all",
        "rest_for_one",
        "DynamicSupervisor",
        "permanent",
        "transient",
        "temporary",
        "child spec",
      ],
      position: 40,
      defaultSpeed: 1,
      opensWith: "restarts",
    },
    {
      id: "who-noticed",
      title: "Supervised and unsupervised processes",
      subtitle: "Who noticed?",
      variantOf: "supervision-basics",
      summary:
        "Nineteen workers crash at random, unsupervised on n1 and supervised on n2. How many are alive after five minutes?",
      question: "What becomes of a worker that crashes, with a supervisor and without one?",
      keywords: ["spawn", "link", "silent failure", "supervisor", "supervision gaps", "task supervision"],
      position: 50,
      defaultSpeed: 10,
      opensWith: "restarts",
    },
    {
      id: "let-it-crash",
      title: "Let it crash: restart intensity",
      chapter: "supervision",
      summary:
        "A supervisor allows three restarts in five seconds. See it give up at the fourth crash, and pass the failure to its own supervisor.",
      question: "What does a supervisor do when its worker crashes again and again?",
      keywords: ["max_restarts", "escalation", "crash loop", "supervisor"],
      position: 60,
      defaultSpeed: 0.5,
      opensWith: "restarts",
      preset: { crashLoop: false },
    },
  ],
  pages: [{ id: "restarts", title: "Restarts", hint: "What crashed, and what its supervisor did about it" }],
} as const satisfies FolderManifest;
