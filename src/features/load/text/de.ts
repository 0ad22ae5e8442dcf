/** German text of this feature. */

import type { Translation } from "../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    bottleneck:
      "Ein Server schafft 500 Aufrufe in der Sekunde, und 600 kommen. Wann gibt der erste Anrufer auf, und wann war sein Aufruf verloren?",
    "read-elsewhere":
      "Ein Server führt einen Preis, und 600 Leute in der Sekunde wollen ihn wissen. Lass sie ihn fragen oder eine Tabelle lesen, die er führt: Was kostet das?",
    overload:
      "Vier Server bekommen mehr, als sie schaffen: Einer behält alles, zwei werfen etwas weg, einer lässt seine Quelle warten. Wer zahlt?",
  },
  events: {
    "load.backlog_grew": {
      novice: "{waiting} Anrufe warten jetzt auf {lane}: Es kommen mehr, als der Server beantworten kann.",
      operator: "{waiting} Nachrichten warten im Postfach von {lane} auf {node}.",
    },
    "load.call_timed_out": {
      novice:
        "Der erste Anrufer hat nach {waitedUs} aufgegeben. Sein Anruf steht noch in der Schlange und wird für niemanden beantwortet.",
      operator:
        "Erster Aufruf von {lane} nach {waitedUs} abgelaufen; er bleibt im Postfach, wo {waiting} Nachrichten warten.",
    },
    "load.call_lost": {
      novice: "{lane} hat keinen Platz mehr: Von jetzt an werden manche Anrufe weggeworfen.",
      operator:
        "Das Postfach von {lane} auf {node} ist voll: Seine Grenze verwirft von jetzt an Nachrichten.",
    },
    "load.source_held": {
      novice: "{lane} hat keinen Platz mehr: Wer etwas schickt, muss warten, bis wieder welcher da ist.",
      operator: "Gegendruck: Der Absender von {lane} auf {node} wurde {heldUs} aufgehalten.",
    },
    "load.setting_changed": {
      novice: "{node} hat eine neue Einstellung und bestätigt sie: {setting}.",
      operator: "{node} bestätigt die Einstellung „{setting}“.",
    },
    "load.left_unserved": {
      novice: "{lane} gibt auf {node} keine Antwort: Leute gehen mit leeren Händen.",
      operator: "Erster Anrufer von {lane} auf {node} ging nach {waitedUs} unbedient.",
    },
    "load.served_again": {
      novice: "{lane} antwortet auf {node} wieder. Mit leeren Händen gegangen waren bis dahin {left}.",
      operator: "{lane} auf {node} bedient wieder; {left} Anrufer waren unbedient gegangen.",
    },
    "load.own_change_missed": {
      novice: "Jemand hat bei {lane} etwas geändert, sieht gleich nach und findet es nicht.",
      operator:
        "Erster Lesezugriff nach eigenem Schreiben bei {lane} auf {node}, der das Geschriebene nicht sah.",
    },
  },
};
