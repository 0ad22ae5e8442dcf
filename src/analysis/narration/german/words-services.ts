/** The services that keep a cluster together, in German: who is alive, who leads, what runs where. */

import type { GermanWords } from "./german-words.ts";

export const SERVICES: GermanWords = {
  "detector.suspected": [
    "{node} hat seit {silenceUs} nichts von {peer:node} gehört und zweifelt, ob er noch lebt.",
    "{node} verdächtigt {peer:node}: still seit {silenceUs}, Verdacht {level}.",
  ],
  "detector.trusted": [
    "{node} hört {peer:node} wieder und vertraut ihm wie zuvor.",
    "{node} vertraut {peer:node} wieder, nach {suspectedUs} Verdacht.",
  ],
  "membership.joined": [
    {
      by: "incarnation",
      cases: { "1": "{node} erfährt, dass {member:node} zum Cluster gehört." },
      otherwise: "{node} hört, dass {member:node} lebt, und rechnet wieder mit ihm.",
    },
    "{node} nimmt {member:node} als Mitglied auf, Inkarnation {incarnation}.",
  ],
  "membership.suspected": [
    "{member:node} hat {node} nicht geantwortet und auch keinem, den {node} darum bat. Er hat noch etwas Zeit, sich zu melden.",
    "{node} verdächtigt Mitglied {member:node} in Inkarnation {incarnation}.",
  ],
  "membership.refuted": [
    "{member:node} hat {node} gezeigt, dass er lebt: Der Verdacht war falsch.",
    "{node} lässt den Verdacht gegen {member:node} fallen, widerlegt mit Inkarnation {incarnation}[ nach {suspectedUs}].",
  ],
  "membership.died": [
    "{node} hält {member:node} für tot: Er hat sich nicht rechtzeitig gemeldet.",
    "{node} erklärt {member:node} in Inkarnation {incarnation} für tot.",
  ],
  "membership.left": [
    "{member:node} hat sich von {node} verabschiedet und den Cluster verlassen.",
    "{node} weiß, dass {member:node} gegangen ist, Inkarnation {incarnation}.",
  ],
  "election.leader_elected": [
    "Der Wahldienst hat {node} zum Anführer gemacht.",
    "{node} ist der gewählte Anführer der Amtszeit {term}[ nach {waitedUs} ohne einen], Protokoll {protocol}.",
  ],
  "election.leader_followed": [
    "{node} hat erfahren, dass {leader:node} führt, und folgt.",
    "{node} folgt {leader:node} in Amtszeit {term}, Protokoll {protocol}.",
  ],
  "election.leader_lost": [
    "{node} weiß nicht mehr, wer führt, und sucht einen Anführer.",
    "{node} hat seinen Anführer {leader:node} der Amtszeit {term} verloren, Protokoll {protocol}.",
  ],
  "election.resigned": [
    "{node} hat die Führung von sich aus abgegeben; ein anderer übernimmt.",
    "{node} ist als Anführer der Amtszeit {term} zurückgetreten, Protokoll {protocol}.",
  ],
  "placement.copy_started": [
    "{id} läuft jetzt auf {node}, und nirgends sonst.",
    "{node} hat eine Kopie von {id} gestartet, Epoche {epoch}.",
  ],
  "placement.copy_stopped": [
    "{id} läuft nicht mehr auf {node}.",
    "Auf {node} endete die Kopie von {id} in Epoche {epoch} mit {reason}.",
  ],
  "placement.lease_gained": [
    "Die meisten Knoten kennen {node}, also darf er Aufgaben des Clusters übernehmen.",
    "{node} hat eine Lease für Sitzung {session} und darf Kopien betreiben.",
  ],
  "placement.lease_lost": [
    "{node} hat den Kontakt zu den meisten verloren und darf für den Cluster nichts mehr betreiben.",
    "{node} hat die Lease der Sitzung {session} verloren ({cause}) und betreibt für den Cluster nichts mehr[; {copies:Kopie|Kopien} beendet].",
  ],
  "placement.node_lost": [
    "Der Cluster ist sich einig, dass {member:node} verloren ist; was dort lief, startet anderswo.",
    "{member:node} ist verloren: Seine Sitzung {session} ist zu Ende, seine Kinder werden neu verteilt.",
  ],
  "placement.child_given_up": [
    "{id} ist auf einem Knoten nach dem anderen gescheitert; niemand startet es mehr.",
    "{id} wird nach {moves:Umzug|Umzügen} aufgegeben.",
  ],
  "desk.taken": [
    "Der Schalter {desk} ist jetzt auf {node} besetzt.",
    "{node} hat den Namen {desk} und macht dessen Arbeit.",
  ],
  "desk.handed_over": [
    "Der Schalter {desk} war doppelt besetzt. Der auf {node} übergibt seine Arbeit und tritt zurück.",
    "{node} hat den Namen {desk} aufgegeben und {done:Arbeit|Arbeiten} an {to:node} übergeben.",
  ],
  "lock.acquired": [
    "{node} ist jetzt an der Reihe und hat {lock} für sich; alle anderen warten.",
    "Auf {node} hält {pid} {lock} mit Token {token}.",
  ],
  "lock.lost": [
    "{node} war zu lange nicht zu erreichen: Er hat {lock} nicht mehr für sich.",
    "Auf {node} hat {pid} {lock}, Token {token}, verloren: Die Lease ist abgelaufen.",
  ],
  "lock.freed": [
    "{node} weiß, dass {lock} wieder frei ist.",
    "{node} weiß, dass Token {token} von {lock} vorbei ist, Ursache {cause}.",
  ],
  "barrier.opened": [
    "Alle {parties} sind da und machen gemeinsam weiter.",
    "Barriere {barrier} hat sich für {parties} geöffnet.",
  ],
  "barrier.broken": [
    "Einer von denen, die gemeinsam beginnen wollten, fehlt[; {waiting:anderer wartet|andere warten} nicht mehr auf ihn].",
    "Barriere {barrier} ist gebrochen[: {waiting:anderer wartete|andere warteten} vergeblich].",
  ],
  "shared_data.recovered": [
    "{node} zählt dort weiter, wo er vorher war.",
    "{node} hat {items:gemeinsamen Eintrag|gemeinsame Einträge} von seiner Platte übernommen, als Akteur {actor}.",
  ],
  "press.refused": [
    "Die Presse weist einen Drucker ab: Er war nicht mehr an der Reihe, und ein anderer hat seitdem gedruckt.",
    "Die Presse hat {printer} mit Token {token} abgewiesen: Sie hat schon für {newest} gedruckt.",
  ],
};
