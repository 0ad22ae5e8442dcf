/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    registers:
      "Clients lesen und schreiben Register auf fünf Raft-Knoten, über das Log oder aus der lokalen Kopie. Trenne das Netz: Welche Lesevorgänge sind veraltet?",
    "asymmetric-cut":
      "Der Leader kann senden, aber nicht empfangen. Seine Heartbeats halten die Follower von einer Wahl ab, doch committen kann er nichts.",
    "flapping-link":
      "Die Verbindung zwischen dem Leader und seinem wahrscheinlichsten Nachfolger fällt immer wieder aus. Erzwingt jeder Ausfall eine Wahl?",
    "gc-pause-leader":
      "Der Leader pausiert, wie bei einer langen Garbage Collection. Er läuft als veralteter Leader weiter und tritt zurück, sobald er den neueren Term sieht.",
    "torn-write":
      "Ein Schreibvorgang auf die Platte dauert 5 ms, und Knoten stürzen mitten darin ab. Geht ein bestätigter Schreibvorgang verloren?",
    "joint-consensus":
      "Fünf von sieben Knoten bilden den Cluster. Zwei davon, auch der Leader, werden durch die anderen zwei ersetzt, während die Clients weiterschreiben.",
    "figure-8":
      "Abbildung 8 des Raft-Papers: Ein Eintrag erreicht drei von fünf Servern, ohne committet zu sein, und ein späterer Leader überschreibt ihn.",
    "two-halves":
      "Fünf Server replizieren ein Log, auf jedem schreibt ein Client. Trenne den Leader mit einem Follower ab: Welche Seite kann committen?",
    "green-for-years":
      "Ein Raft-Test lässt drei von fünf Servern nacheinander abstürzen und besteht immer. Aktiviere einen eingebauten Bug und suche einen Seed, der ihn aufdeckt.",
    "seven-trainers":
      "Sieben Knoten ändern batch_size über Raft. Schlage einen neuen Wert vor und beende dann Knoten, bis das Quorum verloren ist.",
  },
  events: {
    "trainer.change_agreed": {
      novice: "Eine Mehrheit hat {variable} = {value} gespeichert. Alle wechseln zum vereinbarten Zeitpunkt.",
      operator: "{variable} = {value} ist committet und gilt ab {fromUs}.",
    },
    "trainer.change_refused": {
      novice: "Zu wenige antworten, um eine neue {variable} zu vereinbaren. Niemand ändert etwas.",
      operator: "{variable} = {value} wurde nicht committet: {reason}. {node} versucht es erneut.",
    },
    "trainer.switched": {
      novice: "{node} trainiert jetzt mit {variable} {value}.",
      operator: "{node} trainiert ab jetzt mit {variable} = {value}.",
    },
  },
};

export const GERMAN_TRAINER_OUTCOMES = {
  some_switched: "{some} von {count} Trainern benutzen {variable} {value}…",
  all_switched:
    "Alle {count} Trainer sind {together} auf {variable} {value} gewechselt, {after} nach dem Vorschlag.",
  at_once: "gleichzeitig",
  apart: "innerhalb von {time}",
  change_agreed: "Eine Mehrheit hat nach {after} zugestimmt. Alle wechseln zusammen, {later} später…",
  change_refused:
    "Die Änderung wurde bisher {times}-mal abgelehnt: Ohne Quorum bleibt {variable} unverändert.",
};
