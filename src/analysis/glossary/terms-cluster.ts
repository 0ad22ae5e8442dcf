/** Glossary terms for clusters, consensus and learning. */

import { type GlossaryTerm, term } from "./term.ts";

export const CLUSTER_TERMS: readonly GlossaryTerm[] = [
  term(
    "node",
    [
      "node",
      "nodes",
      "One machine of the cluster. It shares nothing with the others but the network between them.",
    ],
    ["Knoten", "", "Ein Rechner des Clusters. Mit den anderen teilt er nichts als das Netz zwischen ihnen."],
  ),
  term(
    "leader",
    [
      "leader",
      "leaders",
      "The node through which all decisions go. It holds that place as long as the others hear from it.",
    ],
    [
      "Anführer",
      "Anführern, Anführers",
      "Der Knoten, über den alle Entscheidungen laufen. Er bleibt es, solange die anderen von ihm hören.",
    ],
  ),
  term(
    "term",
    [
      "term",
      "terms",
      "The number of an election. In each term there is one leader at most, and who has seen a higher number believes that one.",
    ],
    [
      "Amtszeit",
      "Amtszeiten",
      "Die Nummer einer Wahl. In jeder Amtszeit gibt es höchstens einen Anführer, und wer eine höhere Nummer kennt, glaubt dieser.",
    ],
  ),
  term(
    "majority",
    [
      "majority",
      "majorities, quorum",
      "More than half. Two majorities always have a member in common, so they cannot decide against each other.",
    ],
    [
      "Mehrheit",
      "Mehrheiten, Quorum",
      "Mehr als die Hälfte. Zwei Mehrheiten haben immer ein gemeinsames Mitglied und können nicht gegeneinander entscheiden.",
    ],
  ),
  term(
    "log",
    [
      "log",
      "logs, log entry",
      "The list of all decisions in their order. Every node keeps a copy and carries out the same entries.",
    ],
    [
      "Log",
      "Logs, Log-Eintrag, Protokoll",
      "Die Liste aller Entscheidungen in ihrer Reihenfolge. Jeder Knoten hat eine Abschrift und führt dieselben Einträge aus.",
    ],
  ),
  term(
    "committed",
    [
      "committed",
      "commit, commits",
      "Decided for good: a leader has seen in its own term that a majority has written it down. It is never taken back.",
    ],
    [
      "festgeschrieben",
      "festschreiben, festgeschriebene, festgeschriebenen",
      "Endgültig entschieden: Ein Anführer hat in seiner eigenen Amtszeit gesehen, dass eine Mehrheit es aufgeschrieben hat. Es wird nie zurückgenommen.",
    ],
  ),
  term(
    "heartbeat",
    [
      "heartbeat",
      "heartbeats",
      "A short message that only says: I am still here. When it stays away, the others act.",
    ],
    [
      "Lebenszeichen",
      "Heartbeat, Heartbeats",
      "Eine kurze Nachricht, die nur sagt: Ich bin noch da. Bleibt sie aus, handeln die anderen.",
    ],
  ),
  term(
    "vector-clock",
    [
      "vector clock",
      "vector clocks",
      "Counts what each node has done, as far as one knows. It tells before from after without any time of day.",
    ],
    [
      "Vektoruhr",
      "Vektoruhren",
      "Zählt, was jeder Knoten getan hat, soweit man davon weiß. Sie trennt davor von danach, ganz ohne Uhrzeit.",
    ],
  ),
  term(
    "agent",
    ["agent", "agents", "A process that learns: it trains a small model on data and tries other settings."],
    [
      "Agent",
      "Agenten",
      "Ein Prozess, der lernt: Er trainiert ein kleines Modell mit Daten und probiert andere Einstellungen.",
    ],
  ),
  term(
    "variable",
    [
      "variable",
      "variables, universal variable",
      "A setting that all agents share. It changes only when they have agreed.",
    ],
    [
      "Variable",
      "Variablen",
      "Eine Einstellung, die alle Agenten teilen. Sie ändert sich nur, wenn sie sich geeinigt haben.",
    ],
  ),
  term(
    "learning-rate",
    [
      "learning rate",
      "learning rates, learning_rate",
      "How far a model moves in each step. Too small is slow, too large never arrives.",
    ],
    [
      "Lernrate",
      "Lernraten, learning_rate",
      "Wie weit sich ein Modell mit jedem Schritt bewegt. Zu klein ist langsam, zu groß kommt nie an.",
    ],
  ),
  term(
    "batch-size",
    ["batch size", "batch_size, batch sizes", "How many examples a model looks at before it takes one step."],
    [
      "Batch-Größe",
      "batch_size, batch size",
      "Wie viele Beispiele ein Modell ansieht, bevor es einen Schritt macht.",
    ],
  ),
  term(
    "seed",
    [
      "seed",
      "seeds",
      "The number from which all chance of a run is made. The same seed and the same interventions give the same run, to the last event.",
    ],
    [
      "Seed",
      "Seeds",
      "Die Zahl, aus der aller Zufall eines Laufs entsteht. Derselbe Seed und dieselben Eingriffe geben denselben Lauf, bis zum letzten Ereignis.",
    ],
  ),
  term(
    "median",
    [
      "median",
      "medians",
      "The value in the middle: half are smaller, half are larger. A few extreme ones do not move it.",
    ],
    [
      "Median",
      "Mediane",
      "Der Wert in der Mitte: Die Hälfte ist kleiner, die Hälfte größer. Ein paar extreme verschieben ihn nicht.",
    ],
  ),
];
