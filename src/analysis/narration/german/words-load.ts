/** Work that piles up, fails and is shared, in German. */

import type { GermanWords } from "./german-words.ts";

export const LOAD: GermanWords = {
  "load.backlog_grew": [
    "{waiting} Anrufe warten jetzt auf {lane}: Es kommen mehr, als der Server beantworten kann.",
    "{waiting} Nachrichten warten im Postfach von {lane} auf {node}.",
  ],
  "load.call_timed_out": [
    "Der erste Anrufer hat nach {waitedUs} aufgegeben. Sein Anruf steht noch in der Schlange und wird für niemanden beantwortet.",
    "Erster Aufruf von {lane} nach {waitedUs} abgelaufen; er bleibt im Postfach, wo {waiting} Nachrichten warten.",
  ],
  "load.call_lost": [
    "{lane} hat keinen Platz mehr: Von jetzt an werden manche Anrufe weggeworfen.",
    "Das Postfach von {lane} auf {node} ist voll: Seine Grenze verwirft von jetzt an Nachrichten.",
  ],
  "load.source_held": [
    "{lane} hat keinen Platz mehr: Wer etwas schickt, muss warten, bis wieder welcher da ist.",
    "Gegendruck: Der Absender von {lane} auf {node} wurde {heldUs} aufgehalten.",
  ],
  "load.setting_changed": [
    "{node} hat eine neue Einstellung und bestätigt sie: {setting}.",
    "{node} bestätigt die Einstellung „{setting}“.",
  ],
  "load.left_unserved": [
    "{lane} gibt auf {node} keine Antwort: Leute gehen mit leeren Händen.",
    "Erster Anrufer von {lane} auf {node} ging nach {waitedUs} unbedient.",
  ],
  "load.served_again": [
    "{lane} antwortet auf {node} wieder. Mit leeren Händen gegangen waren bis dahin {left}.",
    "{lane} auf {node} bedient wieder; {left} Anrufer waren unbedient gegangen.",
  ],
  "load.own_change_missed": [
    "Jemand hat bei {lane} etwas geändert, sieht gleich nach und findet es nicht.",
    "Erster Lesezugriff nach eigenem Schreiben bei {lane} auf {node}, der das Geschriebene nicht sah.",
  ],
  "circuit.opened": [
    "Zu viele Anfragen von {node} an {name} sind gescheitert: Er fragt eine Weile nicht und kommt ohne aus.",
    "Der Circuit Breaker von {name} auf {node} hat geöffnet; er weist Aufrufe {openUs} lang ab.",
  ],
  "circuit.half_opened": [
    "{node} probiert mit einer Anfrage, ob {name} wieder da ist.",
    "Der Circuit Breaker von {name} auf {node} ist halb offen: Ein Probeaufruf geht durch.",
  ],
  "circuit.closed": [
    "{name} antwortet wieder, und {node} fragt wie zuvor.",
    "Der Circuit Breaker von {name} auf {node} hat geschlossen.",
  ],
  "training.measured": [
    "Das Modell auf {node} wurde geprüft: Es liest {accuracy:percent} neuer Ziffern richtig.",
    "Das Modell auf {node} nach {updates} Schritten ({way}): Verlust {loss}, Genauigkeit {accuracy:percent}[, Rückstand {staleness}].",
  ],
};
