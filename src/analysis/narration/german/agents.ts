/** German sentences for the events of agents and their shared variables. */

import type { Translation } from "../../../engine/world/messages.ts";

export const AGENTS_MESSAGES: Translation["events"] = {
  "agent.started": {
    novice: "{agent} auf {node} ist bereit zu lernen.",
    operator:
      "{agent} auf {node} gestartet, Inkarnation {incarnation}[, nach {restarts:Neustart|Neustarts}].",
  },
  "agent.failed": {
    novice: "{agent} auf {node} ist abgestürzt.",
    operator: "{agent} auf {node} ist ausgefallen: {reason}.",
  },
  "agent.stopped": {
    novice: "{agent} auf {node} hat ordentlich aufgehört.",
    operator: "{agent} auf {node} endete mit {reason}.",
  },
  "agent.restored": {
    novice: "{agent} auf {node} ist zurück und hat nichts Gelerntes vergessen.",
    operator: "{agent} auf {node} ist zurück und macht mit dem gespeicherten Zustand weiter.",
  },
  "agent.task_finished": {
    novice: "{agent} hat wieder ein wenig geübt.",
    operator:
      "{agent} hat Aufgabe {tasks} beendet: {steps:Schritt|Schritte}[, Verlust {loss}] bei Lernrate {learningRate}.",
  },
  "agent.diverged": {
    novice: "{agent} lernte in zu großen Schritten und kam vom Weg ab; was er vorher konnte, behält er.",
    operator: "{agent} divergierte in Schritt {step} mit Lernrate {learningRate}; das Modell blieb erhalten.",
  },
  "agent.evaluated": {
    novice:
      "{agent} wurde geprüft: Von Ziffern, die er nie gesehen hatte, las er {accuracy:percent} richtig.",
    operator: "{agent} liest {accuracy:percent} der zurückgelegten Ziffern richtig.",
  },
  "agent.tried": {
    novice: "{agent} hat ausprobiert, ob eine andere Art zu lernen besser ist.",
    operator: "{agent} hat Lernrate {candidate} ausprobiert: {score:nats} besser, Urteil {verdict}.",
  },
  "agent.applied": {
    novice: "{agent} benutzt jetzt den vereinbarten Wert von {variable}, {value}.",
    operator: "{agent} ist auf Version {version} von {variable} gewechselt, {value} (Token {token}).",
  },
  "agent.save_refused": {
    novice: "{agent} wollte etwas Veraltetes speichern; der Speicher behielt das Neuere.",
    operator: "Ein Stand von {agent} wurde abgelehnt: Seine Inkarnation {incarnation} ist veraltet.",
  },
  "variables.proposal_opened": {
    novice: {
      by: "proposer",
      cases: { person: "Jemand schlägt {settings} vor; alle Agenten probieren es an ihren Daten aus." },
      otherwise: "{proposer} schlägt {settings} vor; alle Agenten probieren es an ihren Daten aus.",
    },
    operator: {
      by: "proposer",
      cases: { person: "Vorschlag {number}, von außen: {settings}. Die Agenten messen es." },
      otherwise: "Vorschlag {number}, von {proposer}: {settings}. Die Agenten messen es.",
    },
  },
  "variables.vote_cast": {
    novice: {
      by: "decision",
      cases: {
        accept: "{agent} ist dafür: An seinen Daten funktioniert es.",
        reject: "{agent} ist dagegen: An seinen Daten hilft es nicht.",
      },
      otherwise: "{agent} enthält sich.",
    },
    operator: {
      by: "decision",
      cases: {
        accept: "{agent} stimmt für Vorschlag {number}.",
        reject: "{agent} stimmt gegen Vorschlag {number}.",
      },
      otherwise: "{agent} enthält sich bei Vorschlag {number}.",
    },
  },
  "variables.proposal_decided": {
    novice: {
      by: "state",
      cases: {
        accepted: "Die Agenten einigen sich auf {settings} ({accepts} dafür, {rejects} dagegen).",
        rejected:
          "Die Agenten sagen nein zu {settings} ({accepts} dafür, {rejects} dagegen): Alles bleibt, wie es war.",
      },
      otherwise: "Die Abstimmung über {settings} endete ohne Entscheidung: Alles bleibt, wie es war.",
    },
    operator: {
      by: "state",
      cases: {
        accepted: "Vorschlag {number} ist angenommen: {settings} ({accepts} dafür, {rejects} dagegen).",
        rejected: "Vorschlag {number} ist abgelehnt: {settings} ({accepts} dafür, {rejects} dagegen).",
      },
      otherwise:
        "Vorschlag {number} endete ohne Entscheidung: {settings} ({accepts} dafür, {rejects} dagegen).",
    },
  },
  "variables.activated": {
    novice: "{variable} ist jetzt {value}; alle Agenten übernehmen es.",
    operator: "{variable} ist ab Version {version} {value}.",
  },
  "variables.health_reported": {
    novice: "{agent} berichtet, wie er mit dem neuen Wert von {variable} zurechtkommt.",
    operator:
      "{agent} meldet einen Verlust {metric:nats} über seinem besten, mit dem neuen Wert von {variable} (Bericht {report}).",
  },
  "variables.rolled_back": {
    novice: {
      by: "reason",
      cases: {
        guard:
          "Der neue Wert hat geschadet: {complaints:Agent lernte|Agenten lernten} damit deutlich schlechter, darum ist {variable} wieder {value}.",
      },
      otherwise: "Jemand hat die letzte Änderung zurückgenommen: {variable} ist wieder {value}.",
    },
    operator: {
      by: "reason",
      cases: {
        guard:
          "Der Wächter hat {variable} zurückgerollt: {complaints:Agent|Agenten} über der Grenze; Version {version} stellt {value} aus Version {restored} wieder her.",
      },
      otherwise:
        "{variable} wurde von Hand zurückgerollt: Version {version} stellt {value} aus Version {restored} wieder her.",
    },
  },
  "variables.frozen": {
    novice: {
      by: "state",
      cases: { frozen: "{variable} bleibt vorerst, wie es ist: Niemand darf etwas anderes vorschlagen." },
      otherwise: "Vorschläge für {variable} sind wieder willkommen.",
    },
    operator: {
      by: "state",
      cases: { frozen: "{variable} ist eingefroren: Neue Vorschläge werden abgewiesen." },
      otherwise: "{variable} ist freigegeben: Vorschläge werden wieder angenommen.",
    },
  },
  "variables.order_refused": {
    novice: "Das ging nicht: {reason}.",
    operator: "Die Anweisung {order} für {variable} wurde abgewiesen: {reason}.",
  },
  "variables.settled": {
    novice: "Alle Agenten benutzen, was vereinbart ist: {settings}.",
    operator: "Alle Agenten sind auf {settings} gewechselt (Vorschlag {number}).",
  },
  "variables.proposal_refused": {
    novice: "Der Vorschlag {settings} wurde abgewiesen, bevor jemand gefragt wurde.",
    operator: "Der Vorschlag {settings} kam nicht zur Abstimmung: {reason}.",
  },
};
