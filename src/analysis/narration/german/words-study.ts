/** Studies, and what becomes of their result, in German. */

import type { GermanWords } from "./german-words.ts";

export const STUDIES: GermanWords = {
  "study.trial_complete": [
    "{agent} hat Versuch {trial} zu Ende trainiert: {errorPercent} % neuer Ziffern werden falsch gelesen.",
    "Versuch {trial} auf {agent} ist fertig: Fehler {errorPercent} %.",
  ],
  "study.trial_pruned": [
    "Versuch {trial} von {agent} wird früh abgebrochen: Andere waren bis dahin besser.",
    "Versuch {trial} auf {agent} nach {reports:Meldung|Meldungen} abgebrochen: Fehler {errorPercent} %.",
  ],
  "study.trial_failed": [
    "{agent} ist fort und Versuch {trial} mit ihm. Wer als Nächstes fragt, versucht dieselben Einstellungen noch einmal.",
    "Versuch {trial} ist mit {agent} gescheitert; seine Einstellungen werden noch einmal versucht.",
  ],
  "study.improved": [
    "Besser als alle zuvor: Mit den Einstellungen von Versuch {trial} werden nur {errorPercent} % neuer Ziffern falsch gelesen.",
    "Versuch {trial} auf {agent} ist der bisher beste: Fehler {errorPercent} %.",
  ],
  "study.ended": [
    "Die Suche ist vorbei: Die Einstellungen von Versuch {trial} sind die besten. Nun werden die gefragt, die damit lernen würden[; bisher lesen sie {accuracyPercent} % neuer Ziffern].",
    "Die Studie ist zu Ende: Versuch {trial} kommt zur Abstimmung[; die Agenten sind bei {accuracyPercent} %].",
  ],
  "study.answered": [
    {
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
    "Der Vorschlag der Studie endete als {state}[ ({reason})][: Die Agenten waren bei {beforePercent} %][, jetzt bei {accuracyPercent} %].",
  ],
};
