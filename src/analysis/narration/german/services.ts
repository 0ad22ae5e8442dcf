/** German sentences for the events of the services of one node: registry, event store, telemetry, circuit breakers and alerts. */

import type { Translation } from "../../../engine/world/messages.ts";

export const SERVICES_MESSAGES: Translation["events"] = {
  "registry.registered": {
    novice: "Auf {node} ist ein Prozess jetzt unter dem Namen {key} zu finden.",
    operator: "Auf {node} ist {pid} als {key} in {namespace} registriert.",
  },
  "registry.metadata_updated": {
    novice: "Auf {node} wurde ergänzt, was über {key} bekannt ist.",
    operator: "Auf {node} wurden die Metadaten von {key} in {namespace} ersetzt.",
  },
  "registry.unregistered": {
    novice: "Auf {node} ist der Name {key} wieder frei.",
    operator: "Auf {node} wurde {key} in {namespace} abgemeldet, Ursache {cause}[: {reason}].",
  },
  "registry.name_taken": {
    novice: "Auf {node} wollte jemand den Namen {key}, aber er gehört schon einem anderen Prozess.",
    operator: "Auf {node} konnte {pid} {key} in {namespace} nicht registrieren: {holder} hat den Namen.",
  },
  "registry.name_lost": {
    novice: "Auf {node} gibt ein Prozess den Namen {key} auf: Ein anderer hat ihn schon länger.",
    operator:
      "Auf {node} hat ein Prozess den Namen {key} in {namespace} an einen auf {winner:node} verloren.",
  },
  "registry.recovered": {
    novice: "Auf {node} wurde die Prozess-Registry neu gestartet und kennt noch alle Namen.",
    operator: "Auf {node} ist die Prozess-Registry zurück und hat ihre Einträge übernommen.",
  },
  "event_store.stored": {
    novice: "Auf {node} hat der Event Store {events:weiteres Ereignis|weitere Ereignisse} gespeichert.",
    operator: "Auf {node} nahm der Event Store {events:Ereignis|Ereignisse} auf, neueste Sequenz {newest}.",
  },
  "event_store.rejected": {
    novice: "Auf {node} hat der Event Store ein ungültiges Ereignis abgelehnt.",
    operator: "Auf {node} wies der Event Store ein Ereignis ab: {reason}[ (Id {id})].",
  },
  "event_store.evicted": {
    novice: "Auf {node} hat der Event Store die ältesten Ereignisse verworfen, um Platz zu schaffen.",
    operator:
      "Auf {node} verwarf der Event Store {events:Ereignis|Ereignisse}; das älteste ist jetzt {oldest}.",
  },
  "event_store.buffer_overflowed": {
    novice:
      "Auf {node} ging ein Ereignis verloren: Der Event Store war nicht erreichbar und der Puffer voll.",
    operator: "Auf {node} lief der Puffer von {source} über: {dropped} verworfen, Regel {policy}.",
  },
  "telemetry.metrics_reset": {
    novice: "Auf {node} beginnen alle Zähler wieder bei null.",
    operator: "Auf {node} wurden {series} Metriken auf Anforderung zurückgesetzt.",
  },
  "circuit.opened": {
    novice:
      "Zu viele Anfragen von {node} an {name} sind gescheitert: Er fragt eine Weile nicht und kommt ohne aus.",
    operator: "Der Circuit Breaker von {name} auf {node} hat geöffnet; er weist Aufrufe {openUs} lang ab.",
  },
  "circuit.half_opened": {
    novice: "{node} probiert mit einer Anfrage, ob {name} wieder da ist.",
    operator: "Der Circuit Breaker von {name} auf {node} ist halb offen: Ein Probeaufruf geht durch.",
  },
  "circuit.closed": {
    novice: "{name} antwortet wieder, und {node} fragt wie zuvor.",
    operator: "Der Circuit Breaker von {name} auf {node} hat geschlossen.",
  },
  "alerts.raised": {
    novice: {
      by: "when",
      cases: {
        below: "Ein Alarm wurde ausgelöst ({rule}): {value} {unit}, unter dem Schwellwert {threshold}.",
      },
      otherwise: "Ein Alarm wurde ausgelöst ({rule}): {value} {unit}, über dem Schwellwert {threshold}.",
    },
    operator: "Alarm {rule} für {subject}: {value} {unit}, Schwelle {threshold} {unit}[, seit {lastedUs}].",
  },
  "alerts.resolved": {
    novice: "Der Alarm ({rule}) ist nach {lastedUs} vorbei.",
    operator: "Alarm {rule} für {subject} ist nach {lastedUs} beendet.",
  },
  "alerts.silenced": {
    novice: "Dieser Alarm ist für {silentUs} stummgeschaltet: {rule} ({subject}).",
    operator: "Alarm {rule} für {subject} ist für {silentUs} stumm.",
  },
  "alerts.threshold_changed": {
    novice: "Der Alarm ({rule}) wird jetzt bei {threshold} {unit} ausgelöst.",
    operator: "Regel {rule} hat eine neue Schwelle: {threshold} {unit}.",
  },
};
