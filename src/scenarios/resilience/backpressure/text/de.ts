/** German text of this feature. */

import type { Translation } from "../../../../engine/world/messages.ts";

export const de: Translation = {
  headlines: {
    bottleneck:
      "Ein GenServer bearbeitet einen Aufruf nach dem anderen. Kommen mehr, als er schafft, wächst seine Mailbox, bis die Aufrufe in den Timeout laufen.",
    "read-elsewhere":
      "Clients lesen einen Preis, per GenServer-Aufruf oder aus einer ETS-Tabelle. Die Tabelle ist schnell, kann aber veraltet sein.",
    overload:
      "Vier Server unter derselben Überlast: Einer hat eine unbegrenzte Mailbox, zwei werfen Last ab, einer bremst seinen Producer per Backpressure.",
  },
  events: {
    "load.backlog_grew": {
      novice: "{waiting} Aufrufe warten jetzt auf {lane}: Es kommen mehr, als der Server beantworten kann.",
      operator: "{waiting} Nachrichten warten in der Mailbox von {lane} auf {node}.",
    },
    "load.call_timed_out": {
      novice:
        "Der erste Aufrufer hat nach {waitedUs} aufgegeben. Seine Anfrage wartet weiter und wird trotzdem bearbeitet.",
      operator:
        "Erster Aufruf von {lane} nach {waitedUs} abgelaufen; er bleibt in der Mailbox, wo {waiting} Nachrichten warten.",
    },
    "load.call_lost": {
      novice: "{lane} hat keinen Platz mehr: Von jetzt an werden manche Nachrichten verworfen.",
      operator: "Die Mailbox von {lane} auf {node} ist voll und verwirft Nachrichten.",
    },
    "load.source_held": {
      novice: "{lane} hat keinen Platz mehr: Wer etwas schickt, muss warten, bis wieder welcher da ist.",
      operator: "Backpressure: Der Producer von {lane} auf {node} wurde {heldUs} blockiert.",
    },
    "load.setting_changed": {
      novice: "{node} hat eine neue Einstellung und bestätigt sie: {setting}.",
      operator: "{node} bestätigt die Einstellung „{setting}“.",
    },
    "load.left_unserved": {
      novice: "{lane} antwortet auf {node} nicht: Clients geben auf.",
      operator: "Erster Timeout bei {lane} auf {node}, nach {waitedUs}.",
    },
    "load.served_again": {
      novice: "{lane} antwortet auf {node} wieder. Bis dahin hatten {left} Clients aufgegeben.",
      operator: "{lane} auf {node} antwortet wieder, nach {left} Timeouts.",
    },
    "load.own_change_missed": {
      novice: "Ein Client hat bei {lane} einen Wert geändert, sofort nachgelesen und den alten erhalten.",
      operator: "Erste Read-your-writes-Verletzung bei {lane} auf {node}.",
    },
  },
};
