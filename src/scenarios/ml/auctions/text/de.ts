/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "who-gets-the-gpu":
      "Sechs Agenten fragen doppelt so viel GPU-Zeit nach, wie es gibt. Vergleiche Auktionen mit einfachen Zuteilungsregeln, bei ehrlichen und strategischen Bietern.",
    "all-or-nothing":
      "Jedes Training braucht mehrere GPU-Stunden am Stück. Vergleiche den Einzelverkauf der Stunden mit einer kombinatorischen Auktion.",
    "open-all-hours":
      "Acht Agenten handeln GPU-Stunden über ein Orderbuch, die Hälfte zu zufälligen Preisen. Konvergiert der Preis zum Gleichgewicht?",
  },
  events: {
    "market.round_settled": {
      novice: "Die GPU-Zeit dieser Sekunde ist verteilt: {sold:Einheit|Einheiten}[, für {revenue} Credits].",
      operator: "Runde {round} ({rule}): {sold:Einheit|Einheiten} vergeben[, {revenue} Credits bezahlt].",
    },
    "market.round_void": {
      novice: "Diese Sekunde bekommt niemand GPU-Zeit, und niemand zahlt.",
      operator: "Runde {round} ist ungültig: Das Ledger hat sie nicht gebucht ({reason}).",
    },
    "market.rule_changed": {
      novice: {
        by: "rule",
        cases: {
          equal_share: "Ab jetzt bekommen alle gleich viel, umsonst.",
          first_come: "Ab jetzt bekommt, wer zuerst kommt, alles, was er will, umsonst.",
          pay_as_bid: "Ab jetzt zahlt jeder, was er geboten hat.",
          uniform_price: "Ab jetzt zahlen alle denselben Preis: das höchste Gebot, das leer ausgeht.",
          vcg: "Ab jetzt zahlt jeder, was die anderen durch ihn verlieren.",
          english: "Ab jetzt steigt der Preis, bis die Nachfrage dem Angebot entspricht (englische Auktion).",
          dutch: "Ab jetzt fällt der Preis, bis Bieter zugreifen (holländische Auktion).",
          hour_by_hour: "Ab jetzt wird jede Stunde einzeln verkauft.",
          together: "Ab jetzt bekommt ein Agent alle Stunden zusammen, die er braucht, oder keine.",
        },
        otherwise: "Ab jetzt gilt eine andere Regel.",
      },
      operator: "Der Markt verteilt ab der nächsten Runde nach {rule}.",
    },
    "market.agent_lies": {
      novice: {
        by: "percent",
        cases: { "0": "{agent} bietet wieder wahrheitsgemäß." },
        otherwise: "{agent} bietet jetzt {percent} % weniger, als ihm seine Aufgaben wert sind.",
      },
      operator: "{agent} bietet ab jetzt {percent} % unter seinen wahren Werten.",
    },
    "exchange.traded": {
      novice: "{buyer} kauft von {seller} {units:Stunde|Stunden} GPU-Zeit, für je {price} Credits.",
      operator: "Abschluss {trade}: {seller} verkauft {buyer} {units:Einheit|Einheiten} zu {price} Credits.",
    },
    "exchange.resumed": {
      novice: "Die Börse ist wieder da. Sie kennt alle Aufträge und Abschlüsse von vorher.",
      operator:
        "Eine andere Matching Engine hat übernommen: {orders:Auftrag wartet|Aufträge warten}, {trades:Abschluss|Abschlüsse} gebucht.",
    },
    "exchange.strategy_changed": {
      novice: {
        by: "strategy",
        cases: { zip: "{trader} lernt seine Preise ab jetzt aus dem, was andere zahlen." },
        otherwise: "{trader} nennt ab jetzt zufällige Preise, aber keinen, bei dem es verliert.",
      },
      operator: "{trader} handelt ab jetzt nach {strategy}.",
    },
  },
};
