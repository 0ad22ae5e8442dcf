/** Agents, variables and the town in German. */

import type { GermanWords } from "./german-words.ts";

export const PLATFORM: GermanWords = {
  "agent.started": [
    "{agent} auf {node} ist bereit zu lernen.",
    "{agent} auf {node} gestartet, Inkarnation {incarnation}[, nach {restarts:Neustart|Neustarts}].",
  ],
  "agent.failed": ["{agent} auf {node} ist abgestürzt.", "{agent} auf {node} ist ausgefallen: {reason}."],
  "agent.stopped": [
    "{agent} auf {node} hat ordentlich aufgehört.",
    "{agent} auf {node} endete mit {reason}.",
  ],
  "agent.restored": [
    "{agent} auf {node} ist zurück und hat nichts Gelerntes vergessen.",
    "{agent} auf {node} ist zurück und macht mit dem gespeicherten Zustand weiter.",
  ],
  "agent.task_finished": [
    "{agent} hat wieder ein wenig geübt.",
    "{agent} hat Aufgabe {tasks} beendet: {steps:Schritt|Schritte}[, Verlust {loss}] bei Lernrate {learningRate}.",
  ],
  "agent.diverged": [
    "{agent} lernte in zu großen Schritten und kam vom Weg ab; was er vorher konnte, behält er.",
    "{agent} divergierte in Schritt {step} mit Lernrate {learningRate}; das Modell blieb erhalten.",
  ],
  "agent.evaluated": [
    "{agent} wurde geprüft: Von Ziffern, die er nie gesehen hatte, las er {accuracy:percent} richtig.",
    "{agent} liest {accuracy:percent} der zurückgelegten Ziffern richtig.",
  ],
  "agent.tried": [
    "{agent} hat ausprobiert, ob eine andere Art zu lernen besser ist.",
    "{agent} hat Lernrate {candidate} ausprobiert: {score:nats} besser, Urteil {verdict}.",
  ],
  "agent.applied": [
    "{agent} benutzt jetzt den vereinbarten Wert von {variable}, {value}.",
    "{agent} ist auf Version {version} von {variable} gewechselt, {value} (Token {token}).",
  ],
  "agent.save_refused": [
    "{agent} wollte etwas Veraltetes speichern; der Speicher behielt das Neuere.",
    "Ein Stand von {agent} wurde abgelehnt: Seine Inkarnation {incarnation} ist veraltet.",
  ],
  "variables.proposal_opened": [
    {
      by: "proposer",
      cases: { person: "Jemand schlägt {settings} vor; alle Agenten probieren es an ihren Daten aus." },
      otherwise: "{proposer} schlägt {settings} vor; alle Agenten probieren es an ihren Daten aus.",
    },
    {
      by: "proposer",
      cases: { person: "Vorschlag {number}, von außen: {settings}. Die Agenten messen es." },
      otherwise: "Vorschlag {number}, von {proposer}: {settings}. Die Agenten messen es.",
    },
  ],
  "variables.vote_cast": [
    {
      by: "decision",
      cases: {
        accept: "{agent} ist dafür: An seinen Daten funktioniert es.",
        reject: "{agent} ist dagegen: An seinen Daten hilft es nicht.",
      },
      otherwise: "{agent} enthält sich.",
    },
    {
      by: "decision",
      cases: {
        accept: "{agent} stimmt für Vorschlag {number}.",
        reject: "{agent} stimmt gegen Vorschlag {number}.",
      },
      otherwise: "{agent} enthält sich bei Vorschlag {number}.",
    },
  ],
  "variables.proposal_decided": [
    {
      by: "state",
      cases: {
        accepted: "Die Agenten einigen sich auf {settings} ({accepts} dafür, {rejects} dagegen).",
        rejected:
          "Die Agenten sagen nein zu {settings} ({accepts} dafür, {rejects} dagegen): Alles bleibt, wie es war.",
      },
      otherwise: "Die Abstimmung über {settings} endete ohne Entscheidung: Alles bleibt, wie es war.",
    },
    {
      by: "state",
      cases: {
        accepted: "Vorschlag {number} ist angenommen: {settings} ({accepts} dafür, {rejects} dagegen).",
        rejected: "Vorschlag {number} ist abgelehnt: {settings} ({accepts} dafür, {rejects} dagegen).",
      },
      otherwise:
        "Vorschlag {number} endete ohne Entscheidung: {settings} ({accepts} dafür, {rejects} dagegen).",
    },
  ],
  "variables.activated": [
    "{variable} ist jetzt {value}; alle Agenten übernehmen es.",
    "{variable} ist ab Version {version} {value}.",
  ],
  "variables.settled": [
    "Alle Agenten benutzen, was vereinbart ist: {settings}.",
    "Alle Agenten sind auf {settings} gewechselt (Vorschlag {number}).",
  ],
  "variables.proposal_refused": [
    "Der Vorschlag {settings} wurde abgewiesen, bevor jemand gefragt wurde.",
    "Der Vorschlag {settings} kam nicht zur Abstimmung: {reason}.",
  ],
  "variables.health_reported": [
    "{agent} berichtet, wie er mit dem neuen Wert von {variable} zurechtkommt.",
    "{agent} meldet einen Verlust {metric:nats} über seinem besten, mit dem neuen Wert von {variable} (Bericht {report}).",
  ],
  "variables.rolled_back": [
    {
      by: "reason",
      cases: {
        guard:
          "Der neue Wert hat geschadet: {complaints:Agent lernte|Agenten lernten} damit deutlich schlechter, darum ist {variable} wieder {value}.",
      },
      otherwise: "Jemand hat die letzte Änderung zurückgenommen: {variable} ist wieder {value}.",
    },
    {
      by: "reason",
      cases: {
        guard:
          "Der Wächter hat {variable} zurückgerollt: {complaints:Agent|Agenten} über der Grenze; Version {version} stellt {value} aus Version {restored} wieder her.",
      },
      otherwise:
        "{variable} wurde von Hand zurückgerollt: Version {version} stellt {value} aus Version {restored} wieder her.",
    },
  ],
  "variables.frozen": [
    {
      by: "state",
      cases: { frozen: "{variable} bleibt vorerst, wie es ist: Niemand darf etwas anderes vorschlagen." },
      otherwise: "Vorschläge für {variable} sind wieder willkommen.",
    },
    {
      by: "state",
      cases: { frozen: "{variable} ist eingefroren: Neue Vorschläge werden abgewiesen." },
      otherwise: "{variable} ist freigegeben: Vorschläge werden wieder angenommen.",
    },
  ],
  "variables.order_refused": [
    "Das ging nicht: {reason}.",
    "Die Anweisung {order} für {variable} wurde abgewiesen: {reason}.",
  ],
  "search.improved": [
    {
      by: "lossPercent",
      cases: { 0: "Das Team „{team}“ hat einen Wert gefunden, der so gut ist wie der beste." },
      otherwise:
        "Das Team „{team}“ hat einen besseren Wert gefunden; er ist noch {lossPercent} % schlechter als der beste.",
    },
    "Team {team} ist nach {trials:Versuch|Versuchen} noch {lossPercent} % vom Optimum entfernt.",
  ],
  "trainer.change_agreed": [
    "Die meisten kennen die neue {variable}, {value}: Ab einem vereinbarten Augenblick benutzen sie alle.",
    "Eine Mehrheit hat {variable} = {value} in ihrem Log; es gilt ab {fromUs}.",
  ],
  "trainer.change_refused": [
    "Zu wenige antworten, um eine neue {variable} zu vereinbaren. Niemand ändert etwas.",
    "{variable} = {value} wurde nicht vereinbart: {reason}. {node} fragt noch einmal.",
  ],
  "trainer.switched": [
    "{node} lernt jetzt mit einer {variable} von {value}.",
    "{node} trainiert von hier an mit {variable} = {value}.",
  ],
  "letter.sent": [
    "{node} schreibt an {peer}.",
    "{node} schickt Brief {letter} an {peer}; seine Uhr zeigt {wall} µs.",
  ],
  "letter.read": [
    "{node} liest, was {peer} geschrieben hat.",
    "{node} liest Brief {letter} von {peer}; seine Uhr zeigt {wall} µs.",
  ],
  "town.built": [
    "Die Stadt auf {node} ist gebaut: {residents} Leute wohnen darin.",
    "Die Stadt auf {node} ist gebaut: {districts} Bezirke, {residents} Bewohner.",
  ],
  "town.rumour_started": [
    "Jemand in der Stadt auf {node} setzt ein Gerücht in die Welt.",
    "Auf {node} beginnt Gerücht {rumour} in {houses:Haus|Häusern}.",
  ],
  "market.round_settled": [
    "Die GPU-Zeit dieser Sekunde ist verteilt: {sold:Einheit|Einheiten}[, für {revenue} Credits].",
    "Runde {round} ({rule}): {sold:Einheit|Einheiten} vergeben[, {revenue} Credits bezahlt].",
  ],
  "market.round_void": [
    "Diese Sekunde bekommt niemand GPU-Zeit, und niemand zahlt.",
    "Runde {round} ist ungültig: Das Kassenbuch hat sie nicht gebucht ({reason}).",
  ],
  "market.rule_changed": [
    {
      by: "rule",
      cases: {
        equal_share: "Ab jetzt bekommen alle gleich viel, umsonst.",
        first_come: "Ab jetzt bekommt, wer zuerst kommt, alles, was er will, umsonst.",
        pay_as_bid: "Ab jetzt zahlt jeder, was er geboten hat.",
        uniform_price: "Ab jetzt zahlen alle denselben Preis: das höchste Gebot, das leer ausgeht.",
        vcg: "Ab jetzt zahlt jeder, was die anderen durch ihn verlieren.",
        english: "Ab jetzt steigt der Preis, bis nicht mehr gewollt wird, als da ist.",
        dutch: "Ab jetzt fällt der Preis, und wer zuerst zugreift, bekommt.",
        hour_by_hour: "Ab jetzt wird jede Stunde einzeln verkauft.",
        together: "Ab jetzt bekommt ein Agent alle Stunden zusammen, die er braucht, oder keine.",
      },
      otherwise: "Ab jetzt gilt eine andere Regel.",
    },
    "Der Markt verteilt ab der nächsten Runde nach {rule}.",
  ],
  "market.agent_lies": [
    {
      by: "percent",
      cases: { 0: "{agent} sagt wieder die Wahrheit." },
      otherwise: "{agent} lügt: Es bietet {percent} % weniger, als ihm seine Aufgaben wert sind.",
    },
    "{agent} bietet ab jetzt {percent} % unter der Wahrheit.",
  ],
  "exchange.traded": [
    "{buyer} kauft von {seller} {units:Stunde|Stunden} GPU-Zeit, für je {price} Credits.",
    "Abschluss {trade}: {seller} verkauft {buyer} {units:Einheit|Einheiten} zu {price} Credits.",
  ],
  "exchange.resumed": [
    "Die Börse ist wieder da. Sie kennt alle Aufträge und Abschlüsse von vorher.",
    "Eine andere Matching Engine hat übernommen: {orders:Auftrag wartet|Aufträge warten}, {trades:Abschluss|Abschlüsse} gebucht.",
  ],
  "exchange.strategy_changed": [
    {
      by: "strategy",
      cases: { zip: "{trader} lernt seine Preise ab jetzt aus dem, was andere zahlen." },
      otherwise: "{trader} nennt ab jetzt zufällige Preise, aber keinen, bei dem es verliert.",
    },
    "{trader} handelt ab jetzt nach {strategy}.",
  ],
  "alerts.raised": [
    {
      by: "when",
      cases: {
        below: "Jemand wird geweckt ({rule}): nur {value} {unit}, und {threshold} wäre das Mindeste.",
      },
      otherwise: "Jemand wird geweckt ({rule}): {value} {unit}, und {threshold} wäre das Höchste.",
    },
    "Alarm {rule} für {subject}: {value} {unit}, Schwelle {threshold} {unit}[, seit {lastedUs}].",
  ],
  "alerts.resolved": [
    "Weswegen jemand geweckt wurde ({rule}), ist nach {lastedUs} vorbei.",
    "Alarm {rule} für {subject} ist nach {lastedUs} beendet.",
  ],
  "alerts.silenced": [
    "Für {silentUs} wird deswegen niemand geweckt: {rule} ({subject}).",
    "Alarm {rule} für {subject} ist für {silentUs} stumm.",
  ],
  "alerts.threshold_changed": [
    "Ab jetzt wird bei einem anderen Wert geweckt ({rule}): {threshold} {unit}.",
    "Regel {rule} hat eine neue Schwelle: {threshold} {unit}.",
  ],
  "drill.cured": [
    "Gut gemacht: {server} war der kranke. Er war {afterUs} lang krank und fängt neu an.",
    "{server} war {afterUs} lang krank und wurde beendet; sein Nachfolger ist gesund.",
  ],
};
