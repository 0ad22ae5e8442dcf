/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    registers:
      "Zehn Clients lesen und schreiben Register auf fünf Knoten. Trenne das Netz oder lass den Anführer abstürzen: Sieht jemand die Zeit rückwärts gehen?",
    "asymmetric-cut":
      "Bei 3 s spricht der Anführer n1 und hört niemanden; bei 10 s hört n5 und kann nicht sprechen. Wer führt, und wer wird gestört?",
    "flapping-link":
      "Die Verbindung zwischen dem Anführer und seinem wahrscheinlichsten Nachfolger kommt und geht. Wechselt der Cluster jedes Mal den Anführer?",
    "gc-pause-leader":
      "Bei 3 s steht der Anführer n1 zwei Sekunden still und wacht auf, als wäre keine Zeit vergangen. Zwei glauben zu führen: Wem glauben die anderen?",
    "torn-write":
      "Jeder Schreibvorgang braucht 5 ms bis auf die Platte, und ab 3 s stürzen Knoten mitten darin ab. Geht etwas verloren, das einem Client zugesagt war?",
    "joint-consensus":
      "Fünf von sieben Knoten führen das Log. Während die Clients weitermachen, werden zwei der fünf gegen die anderen zwei getauscht, auch der Anführer.",
    "figure-8":
      "Abbildung 8 des Raft-Papiers: Ein Eintrag erreicht drei von fünf Servern, und ein späterer Anführer löscht ihn. Warum war niemandem etwas zugesagt?",
    "two-halves":
      "Fünf Server führen ein Log, und auf jedem schreibt ein Client hinein. Trenne den Anführer mit einem anderen ab: Wer darf schreiben?",
    "green-for-years":
      "Drei von fünf Servern stürzen nacheinander ab, und das Log besteht diesen Test immer. Pflanze einen Fehler und such einen Seed, der ihn zeigt.",
    "seven-trainers":
      "Sieben Knoten trainieren ein Modell und wollen die Batch-Größe gemeinsam ändern. Schlag eine andere vor, dann töte Knoten, bis sie sich weigern.",
  },
  events: {
    "trainer.change_agreed": {
      novice:
        "Die meisten kennen die neue {variable}, {value}: Ab einem vereinbarten Augenblick benutzen sie alle.",
      operator: "Eine Mehrheit hat {variable} = {value} in ihrem Log; es gilt ab {fromUs}.",
    },
    "trainer.change_refused": {
      novice: "Zu wenige antworten, um eine neue {variable} zu vereinbaren. Niemand ändert etwas.",
      operator: "{variable} = {value} wurde nicht vereinbart: {reason}. {node} fragt noch einmal.",
    },
    "trainer.switched": {
      novice: "{node} lernt jetzt mit einer {variable} von {value}.",
      operator: "{node} trainiert von hier an mit {variable} = {value}.",
    },
  },
};

export const GERMAN_TRAINER_OUTCOMES = {
  some_switched: "{some} von {count} Trainern benutzen {variable} {value}…",
  all_switched:
    "Alle {count} Trainer sind auf {variable} {value} gewechselt, {together}, {after} nach der Bitte darum.",
  at_once: "im selben Augenblick",
  apart: "der letzte {time} nach dem ersten",
  change_agreed: "Eine Mehrheit hat nach {after} zugestimmt. Alle wechseln zusammen, {later} später…",
  change_refused:
    "Die Änderung wurde abgewiesen, bisher {times}-mal: Ohne Mehrheit bleibt {variable}, wie es ist.",
};
