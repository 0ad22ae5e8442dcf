/** German sentences for the events of the cluster services: failure detection, membership, election, placement, locks and barriers. */

import type { Translation } from "../../../engine/world/messages.ts";

export const CLUSTER_MESSAGES: Translation["events"] = {
  "detector.suspected": {
    novice: "{node} hat seit {silenceUs} nichts von {peer:node} gehört und zweifelt, ob er noch lebt.",
    operator: "{node} verdächtigt {peer:node}: still seit {silenceUs}, Verdacht {level}.",
  },
  "detector.trusted": {
    novice: "{node} hört {peer:node} wieder und vertraut ihm wie zuvor.",
    operator: "{node} vertraut {peer:node} wieder, nach {suspectedUs} Verdacht.",
  },
  "membership.joined": {
    novice: {
      by: "incarnation",
      cases: { "1": "{node} erfährt, dass {member:node} zum Cluster gehört." },
      otherwise: "{node} hört, dass {member:node} lebt, und rechnet wieder mit ihm.",
    },
    operator: "{node} nimmt {member:node} als Mitglied auf, Inkarnation {incarnation}.",
  },
  "membership.suspected": {
    novice:
      "{member:node} hat {node} nicht geantwortet und auch keinem, den {node} darum bat. Er hat noch etwas Zeit, sich zu melden.",
    operator: "{node} verdächtigt Mitglied {member:node} in Inkarnation {incarnation}.",
  },
  "membership.refuted": {
    novice: "{member:node} hat {node} gezeigt, dass er lebt: Der Verdacht war falsch.",
    operator:
      "{node} lässt den Verdacht gegen {member:node} fallen, widerlegt mit Inkarnation {incarnation}[ nach {suspectedUs}].",
  },
  "membership.died": {
    novice: "{node} hält {member:node} für tot: Er hat sich nicht rechtzeitig gemeldet.",
    operator: "{node} erklärt {member:node} in Inkarnation {incarnation} für tot.",
  },
  "membership.left": {
    novice: "{member:node} hat sich von {node} verabschiedet und den Cluster verlassen.",
    operator: "{node} weiß, dass {member:node} gegangen ist, Inkarnation {incarnation}.",
  },
  "election.leader_elected": {
    novice: "Der Wahldienst hat {node} zum Anführer gemacht.",
    operator:
      "{node} ist der gewählte Anführer der Amtszeit {term}[ nach {waitedUs} ohne einen], Protokoll {protocol}.",
  },
  "election.leader_followed": {
    novice: "{node} hat erfahren, dass {leader:node} führt, und folgt.",
    operator: "{node} folgt {leader:node} in Amtszeit {term}, Protokoll {protocol}.",
  },
  "election.leader_lost": {
    novice: "{node} weiß nicht mehr, wer führt, und sucht einen Anführer.",
    operator: "{node} hat seinen Anführer {leader:node} der Amtszeit {term} verloren, Protokoll {protocol}.",
  },
  "election.resigned": {
    novice: "{node} hat die Führung von sich aus abgegeben; ein anderer übernimmt.",
    operator: "{node} ist als Anführer der Amtszeit {term} zurückgetreten, Protokoll {protocol}.",
  },
  "placement.copy_started": {
    novice: "{id} läuft jetzt auf {node}, und nirgends sonst.",
    operator: "{node} hat eine Kopie von {id} gestartet, Epoche {epoch}.",
  },
  "placement.copy_stopped": {
    novice: "{id} läuft nicht mehr auf {node}.",
    operator: "Auf {node} endete die Kopie von {id} in Epoche {epoch} mit {reason}.",
  },
  "placement.lease_gained": {
    novice: "Die meisten Knoten kennen {node}, also darf er Aufgaben des Clusters übernehmen.",
    operator: "{node} hat eine Lease für Sitzung {session} und darf Kopien betreiben.",
  },
  "placement.lease_lost": {
    novice: "{node} hat den Kontakt zu den meisten verloren und darf für den Cluster nichts mehr betreiben.",
    operator:
      "{node} hat die Lease der Sitzung {session} verloren ({cause}) und betreibt für den Cluster nichts mehr[; {copies:Kopie|Kopien} beendet].",
  },
  "placement.node_lost": {
    novice: "Der Cluster ist sich einig, dass {member:node} verloren ist; was dort lief, startet anderswo.",
    operator:
      "{member:node} ist verloren: Seine Sitzung {session} ist zu Ende, seine Kinder werden neu verteilt.",
  },
  "placement.child_given_up": {
    novice: "{id} ist auf einem Knoten nach dem anderen gescheitert; niemand startet es mehr.",
    operator: "{id} wird nach {moves:Umzug|Umzügen} aufgegeben.",
  },
  "lock.acquired": {
    novice: "{node} ist jetzt an der Reihe und hat {lock} für sich; alle anderen warten.",
    operator: "Auf {node} hält {pid} {lock} mit Token {token}.",
  },
  "lock.lost": {
    novice: "{node} war zu lange nicht zu erreichen: Er hat {lock} nicht mehr für sich.",
    operator: "Auf {node} hat {pid} {lock}, Token {token}, verloren: Die Lease ist abgelaufen.",
  },
  "lock.freed": {
    novice: "{node} weiß, dass {lock} wieder frei ist.",
    operator: "{node} weiß, dass Token {token} von {lock} vorbei ist, Ursache {cause}.",
  },
  "barrier.opened": {
    novice: "Alle {parties} sind da und machen gemeinsam weiter.",
    operator: "Barriere {barrier} hat sich für {parties} geöffnet.",
  },
  "barrier.broken": {
    novice:
      "Einer von denen, die gemeinsam beginnen wollten, fehlt[; {waiting:anderer wartet|andere warten} nicht mehr auf ihn].",
    operator: "Barriere {barrier} ist gebrochen[: {waiting:anderer wartete|andere warteten} vergeblich].",
  },
  "shared_data.recovered": {
    novice: "{node} zählt dort weiter, wo er vorher war.",
    operator:
      "{node} hat {items:gemeinsamen Eintrag|gemeinsame Einträge} von seiner Platte übernommen, als Akteur {actor}.",
  },
};
