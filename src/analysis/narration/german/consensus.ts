/** German sentences for the events of Raft. */

import type { Translation } from "../../../engine/world/messages.ts";

export const CONSENSUS_MESSAGES: Translation["events"] = {
  "raft.pre_vote_started": {
    novice:
      "{node} hat eine Weile nichts von einem Leader gehört und fragt, ob er selbst einer werden könnte.",
    operator: "{node} startet ein Pre-Vote in Term {term}: Sein Election-Timeout ist abgelaufen.",
  },
  "raft.election_started": {
    novice: "{node} startet eine Wahl und bittet die anderen um ihre Stimme.",
    operator: "{node} wird Kandidat in Term {term}.",
  },
  "raft.leader_elected": {
    novice:
      "{node} ist jetzt Leader: Eine Mehrheit hat dafür gestimmt, und alle Schreibzugriffe laufen über diesen Knoten.",
    operator:
      "{node} wurde Leader in Term {term}, gewählt mit {votes:Stimme|Stimmen}[ nach {waitedUs} ohne Heartbeat].",
  },
  "raft.stepped_down": {
    novice: {
      by: "reason",
      cases: {
        no_quorum_contact:
          "{node} führt nicht mehr: Von den meisten Knoten ist nichts mehr zu hören, also darf er nichts entscheiden.",
        higher_term: "{node} führt nicht mehr: Er hat von einer neueren Wahl gehört.",
        newer_leader: "{node} führt nicht mehr: Er hat von einem neueren Leader gehört.",
        removed: "{node} führt nicht mehr: Er gehört nicht mehr zur Gruppe.",
        disk_refused: "{node} führt nicht mehr: Er kann nicht auf seine Festplatte schreiben.",
      },
      otherwise: "{node} führt nicht mehr.",
    },
    operator: {
      by: "reason",
      cases: {
        no_quorum_contact: "{node} ist nicht mehr Leader: Er erreicht kein Quorum mehr.",
        higher_term: "{node} ist nicht mehr Leader: Er hat einen höheren Term gesehen.",
        newer_leader: "{node} ist nicht mehr Leader: Er hat von einem neueren gehört.",
        removed: "{node} ist nicht mehr Leader: Die Konfiguration enthält ihn nicht mehr.",
        disk_refused: "{node} ist nicht mehr Leader: Seine Festplatte verweigert das Schreiben.",
      },
      otherwise: "{node} ist nicht mehr Leader: {reason}.",
    },
  },
  "raft.committed": {
    novice:
      "{node} erfährt, dass eine Mehrheit {entries:weiteren Eintrag|weitere Einträge} gespeichert hat: Das ist jetzt committet und geht nicht mehr verloren.",
    operator: "{node} hat seinen Commit-Index in Term {term} auf {index} erhöht.",
  },
  "raft.snapshot_taken": {
    novice: "{node} speichert einen Snapshot seines Zustands und kann alte Log-Einträge verwerfen.",
    operator: "{node} hat einen Snapshot bis Log-Eintrag {index} erstellt und sein Log kompaktiert.",
  },
  "raft.snapshot_installed": {
    novice: "{node} lädt einen Snapshot, statt alle alten Log-Einträge erneut anzuwenden.",
    operator: "{node} hat einen Snapshot bis Log-Eintrag {index} aus Term {term} geladen.",
  },
  "raft.entry_applied": {
    novice: "{node} wendet einen committeten Log-Eintrag an.",
    operator: "{node} hat Log-Eintrag {index} aus Term {term} angewendet.",
  },
};
