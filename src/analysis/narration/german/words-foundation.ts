/** Behaviours, consensus, registry, event store and telemetry in German. */

import type { GermanWords } from "./german-words.ts";

export const FOUNDATION: GermanWords = {
  "otp.child_started": [
    "Auf {node} startet {supervisor} {id} und passt von jetzt an darauf auf.",
    "Auf {node} hat Supervisor {supervisor} das Kind {id} gestartet.",
  ],
  "otp.child_start_failed": [
    "Auf {node} ließ sich {id} nicht starten.",
    "Auf {node} ließ sich {id} nicht starten: {reason}.",
  ],
  "otp.child_terminated": [
    "Auf {node} ist {id} zu Ende; {supervisor} passt darauf auf und entscheidet, was geschieht.",
    "Auf {node} endete Kind {id} von Supervisor {supervisor} mit {reason}.",
  ],
  "otp.child_restarted": [
    "{id} auf {node} war zu Ende; {supervisor} passt darauf auf und hat ihn neu gestartet.",
    "Auf {node} endete {id} mit {reason}; Supervisor {supervisor} hat ihn neu gestartet.",
  ],
  "otp.restart_delayed": [
    "{id} auf {node} scheitert immer wieder, darum wartet {supervisor} {delayUs} bis zum nächsten Versuch.",
    "Auf {node} wartet Supervisor {supervisor} {delayUs}, bevor er {id} neu startet[, nach {failures:Fehler|Fehlern} in Folge].",
  ],
  "otp.restart_intensity_reached": [
    "Auf {node} geht öfter etwas kaputt, als {supervisor} neu starten darf: Er gibt auf.",
    "Auf {node} sah Supervisor {supervisor} mehr als {intensity} Neustarts in {period} s und gibt auf.",
  ],
  "otp.auto_shutdown": [
    "Auf {node} ist {id} fertig, und damit hat {supervisor} nichts mehr zu tun: Auch er endet.",
    "Auf {node} beendet das Ende des wichtigen Kindes {id} Supervisor {supervisor} (auto_shutdown).",
  ],
  "otp.supervisor_gave_up": [
    "Auf {node} hat {supervisor} mit allem, worauf er aufpasste, aufgehört; der über ihm entscheidet jetzt.",
    "Auf {node} endete Supervisor {supervisor}; jetzt entscheidet sein eigener Supervisor.",
  ],
  "otp.application_stopped": [
    "Auf {node} hat die ganze Anwendung {name} aufgehört.",
    "Auf {node} endete Anwendung {name}: {reason}.",
  ],
  "raft.pre_vote_started": [
    "{node} hat eine Weile nichts von einem Anführer gehört und fragt, ob er selbst einer werden könnte.",
    "{node} beginnt eine Vorwahl in Amtszeit {term}: Ein Wahl-Timeout lang war kein Anführer zu hören.",
  ],
  "raft.election_started": [
    "{node} will anführen und bittet die anderen um ihre Stimme.",
    "{node} stellt sich in Amtszeit {term} zur Wahl.",
  ],
  "raft.leader_elected": [
    "{node} führt jetzt: Die meisten haben dafür gestimmt, und Entscheidungen laufen über diesen Knoten.",
    "{node} ist Anführer der Amtszeit {term}, gewählt mit {votes:Stimme|Stimmen}[ nach {waitedUs} ohne ein Wort von einem Anführer].",
  ],
  "raft.stepped_down": [
    {
      by: "reason",
      cases: {
        no_quorum_contact:
          "{node} führt nicht mehr: Von den meisten Knoten ist nichts mehr zu hören, also darf er nichts entscheiden.",
        higher_term: "{node} führt nicht mehr: Er hat von einer neueren Wahl gehört.",
        newer_leader: "{node} führt nicht mehr: Er hat von einem neueren Anführer gehört.",
        removed: "{node} führt nicht mehr: Er gehört nicht mehr zur Gruppe.",
      },
      otherwise: "{node} führt nicht mehr.",
    },
    {
      by: "reason",
      cases: {
        no_quorum_contact: "{node} ist nicht mehr Anführer: Er hört keine Mehrheit mehr.",
        higher_term: "{node} ist nicht mehr Anführer: Er ist einer neueren Amtszeit begegnet.",
        newer_leader: "{node} ist nicht mehr Anführer: Er hat von einem neueren gehört.",
        removed: "{node} ist nicht mehr Anführer: Die Konfiguration enthält ihn nicht mehr.",
      },
      otherwise: "{node} ist nicht mehr Anführer: {reason}.",
    },
  ],
  "raft.committed": [
    "{node} weiß, dass die meisten {entries:weiteren Eintrag|weitere Einträge} aufgeschrieben haben: Was darin steht, bleibt.",
    "{node} hat erfahren, dass sein Log bis Index {index} in Amtszeit {term} festgeschrieben ist.",
  ],
  "raft.entry_applied": [
    "{node} führt einen der vereinbarten Einträge aus.",
    "{node} hat Log-Eintrag {index} der Amtszeit {term} angewendet.",
  ],
  "raft.snapshot_taken": [
    "{node} behält das Ergebnis von allem, was er ausgeführt hat, und kann die alten Einträge vergessen.",
    "{node} hat einen Snapshot bis Log-Eintrag {index} gemacht und sein Log gekürzt.",
  ],
  "raft.snapshot_installed": [
    "{node} macht mit einem gespeicherten Ergebnis weiter, statt alle alten Einträge noch einmal auszuführen.",
    "{node} macht mit einem Snapshot bis Log-Eintrag {index} der Amtszeit {term} weiter.",
  ],
  "registry.name_lost": [
    "Auf {node} gibt ein Prozess den Namen {key} auf: Ein anderer hat ihn schon länger.",
    "Auf {node} hat ein Prozess den Namen {key} in {namespace} an einen auf {winner:node} verloren.",
  ],
  "registry.registered": [
    "Auf {node} ist ein Prozess jetzt unter dem Namen {key} zu finden.",
    "Auf {node} ist {pid} als {key} in {namespace} registriert.",
  ],
  "registry.metadata_updated": [
    "Auf {node} wurde ergänzt, was über {key} bekannt ist.",
    "Auf {node} wurden die Metadaten von {key} in {namespace} ersetzt.",
  ],
  "registry.unregistered": [
    "Auf {node} ist der Name {key} wieder frei.",
    "Auf {node} wurde {key} in {namespace} abgemeldet, Ursache {cause}[: {reason}].",
  ],
  "registry.name_taken": [
    "Auf {node} wollte jemand den Namen {key}, aber er gehört schon einem anderen Prozess.",
    "Auf {node} konnte {pid} {key} in {namespace} nicht registrieren: {holder} hat den Namen.",
  ],
  "registry.recovered": [
    "Auf {node} ist das Verzeichnis der Namen wieder da und kennt noch alle.",
    "Auf {node} ist die Prozess-Registry zurück und hat ihre Einträge übernommen.",
  ],
  "event_store.stored": [
    "Auf {node} kamen {events:weiteres Ereignis|weitere Ereignisse} in die Geschichte.",
    "Auf {node} nahm der Event Store {events:Ereignis|Ereignisse} auf, neueste Sequenz {newest}.",
  ],
  "event_store.rejected": [
    "Auf {node} hat die Geschichte ein Ereignis abgelehnt, das nicht in Ordnung war.",
    "Auf {node} wies der Event Store ein Ereignis ab: {reason}[ (Id {id})].",
  ],
  "event_store.evicted": [
    "Auf {node} mussten die ältesten Ereignisse der Geschichte Platz machen.",
    "Auf {node} verwarf der Event Store {events:Ereignis|Ereignisse}; das älteste ist jetzt {oldest}.",
  ],
  "event_store.buffer_overflowed": [
    "Auf {node} ging ein Ereignis verloren: Die Geschichte war nicht zu erreichen und das Wartezimmer voll.",
    "Auf {node} lief der Puffer von {source} über: {dropped} verworfen, Regel {policy}.",
  ],
  "telemetry.metrics_reset": [
    "Auf {node} beginnen alle Zähler wieder bei null.",
    "Auf {node} wurden {series} Messreihen auf Wunsch geleert.",
  ],
};
