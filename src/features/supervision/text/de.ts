/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "supervision-basics":
      "Ein Knoten, drei Supervisoren mit verschiedenen Strategien über denselben Workern. Lass überall b abstürzen und vergleiche.",
    "supervision-strategies":
      "Alle Strategien, Neustart-Arten und Wege aufzugeben. Rate, wer mit b untergeht, dann lass es abstürzen.",
    "who-noticed":
      "Neunzehn Worker stürzen ab und zu ab. Auf n1 sieht niemand nach ihnen, auf n2 ein Supervisor. Wie viele sind nach fünf Minuten übrig?",
    "let-it-crash":
      "Dieselben a, b und c unter drei Strategien, und ein Worker, dem kein Neustart hilft. Lass b abstürzen: Wer geht mit?",
  },
};
