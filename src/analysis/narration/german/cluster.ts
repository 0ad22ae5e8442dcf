/** German sentences for the events of the cluster services: failure detection, membership, election, placement, locks and barriers. */

import type { Translation } from "../../../engine/world/messages.ts";

export const CLUSTER_MESSAGES: Translation["events"] = {
  "detector.suspected": {
    novice: "{node} hat seit {silenceUs} nichts von {peer:node} gehört und vermutet einen Ausfall.",
    operator: "{node} verdächtigt {peer:node}: kein Heartbeat seit {silenceUs}, Verdachtswert {level}.",
  },
  "detector.trusted": {
    novice: "{node} hört {peer:node} wieder und vertraut ihm wie zuvor.",
    operator: "{node} vertraut {peer:node} wieder, nach {suspectedUs} Verdacht.",
  },
  "membership.joined": {
    novice: {
      by: "incarnation",
      cases: { "1": "{node} erfährt, dass {member:node} zum Cluster gehört." },
      otherwise: "{node} erfährt, dass {member:node} läuft und wieder zum Cluster gehört.",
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
    novice: "{member:node} hat sich bei {node} abgemeldet und den Cluster verlassen.",
    operator: "{node} weiß, dass {member:node} gegangen ist, Inkarnation {incarnation}.",
  },
  "election.leader_elected": {
    novice: "Der Wahldienst hat {node} zum Leader gemacht.",
    operator:
      "{node} ist gewählter Leader in Term {term}[ nach {waitedUs} ohne Leader], Protokoll {protocol}.",
  },
  "election.leader_followed": {
    novice: "{node} hat erfahren, dass {leader:node} führt, und folgt.",
    operator: "{node} folgt {leader:node} in Term {term}, Protokoll {protocol}.",
  },
  "election.leader_lost": {
    novice: "{node} weiß nicht mehr, wer führt, und sucht einen Leader.",
    operator: "{node} hat seinen Leader {leader:node} aus Term {term} verloren, Protokoll {protocol}.",
  },
  "election.resigned": {
    novice: "{node} hat die Führung von sich aus abgegeben; ein anderer übernimmt.",
    operator: "{node} ist als Leader von Term {term} zurückgetreten, Protokoll {protocol}.",
  },
  "placement.copy_started": {
    novice: "{id} läuft jetzt auf {node}, und nirgends sonst.",
    operator: "{node} hat eine Instanz von {id} gestartet, Epoche {epoch}.",
  },
  "placement.copy_stopped": {
    novice: "{id} läuft nicht mehr auf {node}.",
    operator: "Auf {node} endete die Instanz von {id} in Epoche {epoch} mit {reason}.",
  },
  "placement.lease_gained": {
    novice: "Die meisten Knoten kennen {node}, also darf er Aufgaben des Clusters übernehmen.",
    operator: "{node} hat eine Lease für Session {session} und darf verteilte Kindprozesse ausführen.",
  },
  "placement.lease_lost": {
    novice: "{node} hat den Kontakt zu den meisten verloren und darf für den Cluster nichts mehr betreiben.",
    operator:
      "{node} hat die Lease der Session {session} verloren ({cause}) und führt keine verteilten Kindprozesse mehr aus[; {copies:Instanz|Instanzen} beendet].",
  },
  "placement.node_lost": {
    novice:
      "Der Cluster ist sich einig, dass {member:node} ausgefallen ist; was dort lief, startet auf anderen Knoten.",
    operator:
      "{member:node} ist ausgefallen: Seine Session {session} ist beendet, seine Kindprozesse werden neu verteilt.",
  },
  "placement.child_given_up": {
    novice: "{id} ist auf einem Knoten nach dem anderen gescheitert; niemand startet es mehr.",
    operator: "{id} wird nach {moves:Failover|Failovers} aufgegeben.",
  },
  "lock.acquired": {
    novice: "{node} hält jetzt die Sperre {lock}; alle anderen warten.",
    operator: "Auf {node} hält {pid} {lock} mit Fencing-Token {token}.",
  },
  "lock.lost": {
    novice: "{node} war zu lange nicht erreichbar und hat die Sperre {lock} verloren.",
    operator: "Auf {node} hat {pid} {lock}, Token {token}, verloren: Die Lease ist abgelaufen.",
  },
  "lock.freed": {
    novice: "{node} weiß, dass {lock} wieder frei ist.",
    operator: "{node} erfährt, dass Token {token} von {lock} nicht mehr gilt, Ursache {cause}.",
  },
  "barrier.opened": {
    novice: "Alle {parties} haben die Barriere erreicht und machen gemeinsam weiter.",
    operator: "Barriere {barrier} hat sich für {parties} geöffnet.",
  },
  "barrier.broken": {
    novice: "Ein Teilnehmer der Barriere fehlt[; {waiting:anderer wartet|andere warten} nicht mehr auf ihn].",
    operator: "Barriere {barrier} ist gebrochen[: {waiting:anderer wartete|andere warteten} vergeblich].",
  },
  "shared_data.recovered": {
    novice: "{node} hat seine verteilten Daten von der Festplatte geladen.",
    operator: "{node} hat {items:CRDT|CRDTs} von der Festplatte geladen, als Akteur {actor}.",
  },
};
