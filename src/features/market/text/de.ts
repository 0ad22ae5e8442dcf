/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "who-gets-the-gpu":
      "Sechs Agenten wollen doppelt so viel GPU-Zeit, wie es gibt. Teilen, verkaufen, oder wer zuerst kommt? Und was, wenn einer lügt?",
    "all-or-nothing":
      "Ein Training braucht mehrere Stunden am Stück oder keine. Verkauft man sie besser einzeln oder zusammen?",
    "open-all-hours":
      "Acht Agenten handeln mit GPU-Stunden, die Hälfte zu zufälligen Preisen. Findet der Markt den richtigen?",
  },
  events: {
    "market.round_settled": {
      novice: "Die GPU-Zeit dieser Sekunde ist verteilt: {sold:Einheit|Einheiten}[, für {revenue} Credits].",
      operator: "Runde {round} ({rule}): {sold:Einheit|Einheiten} vergeben[, {revenue} Credits bezahlt].",
    },
    "market.round_void": {
      novice: "Diese Sekunde bekommt niemand GPU-Zeit, und niemand zahlt.",
      operator: "Runde {round} ist ungültig: Das Kassenbuch hat sie nicht gebucht ({reason}).",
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
          english: "Ab jetzt steigt der Preis, bis nicht mehr gewollt wird, als da ist.",
          dutch: "Ab jetzt fällt der Preis, und wer zuerst zugreift, bekommt.",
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
        cases: { "0": "{agent} sagt wieder die Wahrheit." },
        otherwise: "{agent} lügt: Es bietet {percent} % weniger, als ihm seine Aufgaben wert sind.",
      },
      operator: "{agent} bietet ab jetzt {percent} % unter der Wahrheit.",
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
