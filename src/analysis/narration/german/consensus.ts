/** German sentences for the events of Raft. */

import type { Translation } from "../../../engine/world/messages.ts";

export const CONSENSUS_MESSAGES: Translation["events"] = {
  "raft.pre_vote_started": {
    novice:
      "{node} hat eine Weile nichts von einem Anführer gehört und fragt, ob er selbst einer werden könnte.",
    operator:
      "{node} beginnt eine Vorwahl in Amtszeit {term}: Ein Wahl-Timeout lang war kein Anführer zu hören.",
  },
  "raft.election_started": {
    novice: "{node} will anführen und bittet die anderen um ihre Stimme.",
    operator: "{node} stellt sich in Amtszeit {term} zur Wahl.",
  },
  "raft.leader_elected": {
    novice:
      "{node} führt jetzt: Die meisten haben dafür gestimmt, und Entscheidungen laufen über diesen Knoten.",
    operator:
      "{node} ist Anführer der Amtszeit {term}, gewählt mit {votes:Stimme|Stimmen}[ nach {waitedUs} ohne ein Wort von einem Anführer].",
  },
  "raft.stepped_down": {
    novice: {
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
    operator: {
      by: "reason",
      cases: {
        no_quorum_contact: "{node} ist nicht mehr Anführer: Er hört keine Mehrheit mehr.",
        higher_term: "{node} ist nicht mehr Anführer: Er ist einer neueren Amtszeit begegnet.",
        newer_leader: "{node} ist nicht mehr Anführer: Er hat von einem neueren gehört.",
        removed: "{node} ist nicht mehr Anführer: Die Konfiguration enthält ihn nicht mehr.",
      },
      otherwise: "{node} ist nicht mehr Anführer: {reason}.",
    },
  },
  "raft.committed": {
    novice:
      "{node} weiß, dass die meisten {entries:weiteren Eintrag|weitere Einträge} aufgeschrieben haben: Was darin steht, bleibt.",
    operator: "{node} hat erfahren, dass sein Log bis Index {index} in Amtszeit {term} festgeschrieben ist.",
  },
  "raft.snapshot_taken": {
    novice:
      "{node} behält das Ergebnis von allem, was er ausgeführt hat, und kann die alten Einträge vergessen.",
    operator: "{node} hat einen Snapshot bis Log-Eintrag {index} gemacht und sein Log gekürzt.",
  },
  "raft.snapshot_installed": {
    novice:
      "{node} macht mit einem gespeicherten Ergebnis weiter, statt alle alten Einträge noch einmal auszuführen.",
    operator: "{node} macht mit einem Snapshot bis Log-Eintrag {index} der Amtszeit {term} weiter.",
  },
  "raft.entry_applied": {
    novice: "{node} führt einen der vereinbarten Einträge aus.",
    operator: "{node} hat Log-Eintrag {index} der Amtszeit {term} angewendet.",
  },
};
