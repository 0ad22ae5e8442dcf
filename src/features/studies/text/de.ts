/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "tune-digits":
      "Sechs Agenten trainieren kleine Netze mit verschiedenen Einstellungen, und eine Studie sagt, was als Nächstes dran ist. Wie schnell ist eine gute gefunden, und was, wenn ein Agent stirbt?",
    "tune-together":
      "Zehn Agenten lernen in zu kleinen Schritten, und vier andere suchen bessere Einstellungen. Stimmen die zehn für die besten, die gefunden werden, und hilft es?",
  },
  events: {
    "study.trial_complete": {
      novice:
        "{agent} hat Versuch {trial} zu Ende trainiert: {errorPercent} % neuer Ziffern werden falsch gelesen.",
      operator: "Versuch {trial} auf {agent} ist fertig: Fehler {errorPercent} %.",
    },
    "study.trial_pruned": {
      novice: "Versuch {trial} von {agent} wird früh abgebrochen: Andere waren bis dahin besser.",
      operator:
        "Versuch {trial} auf {agent} nach {reports:Meldung|Meldungen} abgebrochen: Fehler {errorPercent} %.",
    },
    "study.trial_failed": {
      novice:
        "{agent} ist fort und Versuch {trial} mit ihm. Wer als Nächstes fragt, versucht dieselben Einstellungen noch einmal.",
      operator:
        "Versuch {trial} ist mit {agent} gescheitert; seine Einstellungen werden noch einmal versucht.",
    },
    "study.improved": {
      novice:
        "Besser als alle zuvor: Mit den Einstellungen von Versuch {trial} werden nur {errorPercent} % neuer Ziffern falsch gelesen.",
      operator: "Versuch {trial} auf {agent} ist der bisher beste: Fehler {errorPercent} %.",
    },
    "study.ended": {
      novice:
        "Die Suche ist vorbei: Die Einstellungen von Versuch {trial} sind die besten. Nun werden die gefragt, die damit lernen würden[; bisher lesen sie {accuracyPercent} % neuer Ziffern].",
      operator:
        "Die Studie ist zu Ende: Versuch {trial} kommt zur Abstimmung[; die Agenten sind bei {accuracyPercent} %].",
    },
    "study.answered": {
      novice: {
        by: "state",
        cases: {
          settled:
            "Alle lernen mit den gefundenen Einstellungen: Die Agenten lesen {accuracyPercent} % neuer Ziffern[, vorher waren es {beforePercent} %].",
          refused: "Über die gefundenen Einstellungen kann niemand abstimmen: {reason}.",
          rolled_back:
            "Die gefundenen Einstellungen wurden ausprobiert und zurückgenommen: Die alten gelten wieder.",
        },
        otherwise: "Die Agenten wollen die gefundenen Einstellungen nicht: Alles bleibt, wie es war.",
      },
      operator:
        "Der Vorschlag der Studie endete als {state}[ ({reason})][: Die Agenten waren bei {beforePercent} %][, jetzt bei {accuracyPercent} %].",
    },
  },
};
