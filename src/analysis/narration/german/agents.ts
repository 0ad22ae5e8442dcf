/** German sentences for the events of agents and their shared variables. */

import type { Translation } from "../../../engine/world/messages.ts";

export const AGENTS_MESSAGES: Translation["events"] = {
  "agent.started": {
    novice: "{agent} auf {node} ist bereit zum Training.",
    operator:
      "{agent} auf {node} gestartet, Inkarnation {incarnation}[, nach {restarts:Neustart|Neustarts}].",
  },
  "agent.failed": {
    novice: "{agent} auf {node} ist abgestürzt.",
    operator: "{agent} auf {node} ist ausgefallen: {reason}.",
  },
  "agent.stopped": {
    novice: "{agent} auf {node} wurde normal beendet.",
    operator: "{agent} auf {node} endete mit {reason}.",
  },
  "agent.restored": {
    novice: "{agent} auf {node} wurde neu gestartet; sein trainiertes Modell ist erhalten.",
    operator: "{agent} auf {node} wurde aus dem gespeicherten Zustand neu gestartet.",
  },
  "agent.task_finished": {
    novice: "{agent} hat eine weitere Trainingsrunde beendet.",
    operator:
      "{agent} hat Task {tasks} beendet: {steps:Schritt|Schritte}[, Loss {loss}] bei Lernrate {learningRate}.",
  },
  "agent.diverged": {
    novice:
      "Das Training von {agent} ist wegen zu großer Schritte divergiert; das bisherige Modell bleibt erhalten.",
    operator: "{agent} divergierte in Schritt {step} mit Lernrate {learningRate}; das Modell blieb erhalten.",
  },
  "agent.evaluated": {
    novice: "{agent} hat {accuracy:percent} der unbekannten Ziffern richtig erkannt.",
    operator: "{agent} erreicht {accuracy:percent} auf den Validierungsdaten.",
  },
  "agent.tried": {
    novice: "{agent} hat getestet, ob eine andere Lernrate besser funktioniert.",
    operator: "{agent} hat Lernrate {candidate} ausprobiert: {score:nats} besser, Urteil {verdict}.",
  },
  "agent.applied": {
    novice: "{agent} benutzt jetzt den vereinbarten Wert von {variable}, {value}.",
    operator: "{agent} ist auf Version {version} von {variable} gewechselt, {value} (Token {token}).",
  },
  "agent.save_refused": {
    novice: "{agent} wollte etwas Veraltetes speichern; der Speicher behielt das Neuere.",
    operator: "Ein Schreibzugriff von {agent} wurde abgelehnt: Seine Inkarnation {incarnation} ist veraltet.",
  },
  "variables.proposal_opened": {
    novice: {
      by: "proposer",
      cases: { person: "Jemand schlägt {settings} vor; alle Agenten probieren es an ihren Daten aus." },
      otherwise: "{proposer} schlägt {settings} vor; alle Agenten probieren es an ihren Daten aus.",
    },
    operator: {
      by: "proposer",
      cases: { person: "Vorschlag {number}, von einem Benutzer: {settings}. Die Agenten evaluieren ihn." },
      otherwise: "Vorschlag {number}, von {proposer}: {settings}. Die Agenten evaluieren ihn.",
    },
  },
  "variables.vote_cast": {
    novice: {
      by: "decision",
      cases: {
        accept: "{agent} ist dafür: Die Messungen sprechen dafür.",
        reject: "{agent} ist dagegen: Die Messungen zeigen keinen Gewinn.",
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
          "Die Agenten lehnen {settings} ab ({accepts} dafür, {rejects} dagegen): Nichts ändert sich.",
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
      "{agent} meldet einen Loss {metric:nats} über seinem Bestwert, mit dem neuen Wert von {variable} (Bericht {report}).",
  },
  "variables.rolled_back": {
    novice: {
      by: "reason",
      cases: {
        guard:
          "Der neue Wert hat geschadet: {complaints:Agent lernte|Agenten lernten} damit deutlich schlechter, darum ist {variable} wieder {value}.",
        probation: "Der neue Wert hat geschadet und wurde zurückgenommen: {variable} ist wieder {value}.",
      },
      otherwise: "Jemand hat die letzte Änderung zurückgenommen: {variable} ist wieder {value}.",
    },
    operator: {
      by: "reason",
      cases: {
        guard:
          "Automatischer Rollback von {variable}: {complaints:Agent|Agenten} über dem Grenzwert; Version {version} stellt {value} aus Version {restored} wieder her.",
        probation:
          "{variable} wurde in der Probezeit zurückgerollt: Version {version} stellt {value} wieder her.",
      },
      otherwise:
        "{variable} wurde von Hand zurückgerollt: Version {version} stellt {value} aus Version {restored} wieder her.",
    },
  },
  "variables.frozen": {
    novice: {
      by: "state",
      cases: { frozen: "{variable} bleibt vorerst, wie es ist: Niemand darf etwas anderes vorschlagen." },
      otherwise: "Für {variable} sind wieder Vorschläge möglich.",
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
    novice: "Alle erreichbaren Agenten benutzen, was vereinbart ist: {settings}.",
    operator: "Alle erreichbaren Agenten sind auf {settings} gewechselt (Vorschlag {number}).",
  },
  "variables.proposal_refused": {
    novice: "Der Vorschlag {settings} wurde ohne Abstimmung abgewiesen.",
    operator: "Der Vorschlag {settings} kam nicht zur Abstimmung: {reason}.",
  },
};
