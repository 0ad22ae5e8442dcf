/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "supervision-basics":
      "Drei Supervisoren führen dieselben Worker unter one_for_one, one_for_all und rest_for_one aus. Lass überall b abstürzen und vergleiche.",
    "supervision-strategies":
      "Alle Neustartstrategien, Restart-Typen und Shutdown-Optionen in einem Baum. Sag voraus, welche Kinder mit b neu starten, dann lass es abstürzen.",
    "who-noticed":
      "Neunzehn Worker stürzen zufällig ab, auf n1 ohne Supervisor, auf n2 mit. Wie viele leben nach fünf Minuten?",
    "let-it-crash":
      "Ein Supervisor erlaubt drei Neustarts in fünf Sekunden. Beim vierten Absturz gibt er auf und reicht den Fehler an seinen eigenen Supervisor weiter.",
  },
};
