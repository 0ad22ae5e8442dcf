/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    "tune-digits":
      "Sechs Agenten führen die Trials einer Studie an einem Ziffernklassifikator aus. Ein Sampler schlägt Hyperparameter vor, ein Pruner bricht schwache Trials früh ab.",
    "tune-together":
      "Zehn Agenten trainieren mit zu kleiner Lernrate, vier andere führen eine Studie aus. Über die Hyperparameter des besten Trials wird abgestimmt.",
  },
  events: {
    "study.trial_complete": {
      novice:
        "{agent} hat Trial {trial} abgeschlossen: {errorPercent} % der Validierungsziffern werden falsch erkannt.",
      operator: "Trial {trial} auf {agent} abgeschlossen: Validierungsfehler {errorPercent} %.",
    },
    "study.trial_pruned": {
      novice: "Trial {trial} von {agent} wird früh abgebrochen: Andere waren an dieser Stelle besser.",
      operator:
        "Trial {trial} auf {agent} nach {reports:Auswertung|Auswertungen} abgebrochen: Validierungsfehler {errorPercent} %.",
    },
    "study.trial_failed": {
      novice: "{agent} ist ausgefallen, Trial {trial} ist verloren. Der nächste freie Agent wiederholt ihn.",
      operator: "Trial {trial} auf {agent} ist fehlgeschlagen; seine Hyperparameter werden erneut versucht.",
    },
    "study.improved": {
      novice: "Neuer Bestwert: Trial {trial} erkennt nur {errorPercent} % der Validierungsziffern falsch.",
      operator: "Trial {trial} auf {agent} ist der bisher beste: Validierungsfehler {errorPercent} %.",
    },
    "study.ended": {
      novice:
        "Die Suche ist beendet, Trial {trial} war der beste. Die trainierenden Agenten stimmen nun über seine Hyperparameter ab[; ihre Genauigkeit liegt bei {accuracyPercent} %].",
      operator:
        "Studie beendet: Trial {trial} kommt zur Abstimmung[; Genauigkeit der Agenten {accuracyPercent} %].",
    },
    "study.answered": {
      novice: {
        by: "state",
        cases: {
          settled:
            "Alle Agenten nutzen die neuen Hyperparameter: Ihre Genauigkeit liegt bei {accuracyPercent} %[, vorher bei {beforePercent} %].",
          refused: "Über die neuen Hyperparameter kann nicht abgestimmt werden: {reason}.",
          rolled_back: "Die neuen Hyperparameter wurden ausprobiert und zurückgerollt.",
        },
        otherwise: "Die Agenten haben die neuen Hyperparameter abgelehnt; nichts ändert sich.",
      },
      operator:
        "Der Vorschlag der Studie endete als {state}[ ({reason})][: Genauigkeit vorher {beforePercent} %][, jetzt {accuracyPercent} %].",
    },
  },
};
