/** Glossary terms for clusters, consensus and learning. */

import { type GlossaryTerm, term } from "./term.ts";

export const CLUSTER_TERMS: readonly GlossaryTerm[] = [
  term(
    "node",
    [
      "node",
      "nodes",
      "One machine in the cluster. Nodes share no memory and communicate only over the network.",
    ],
    [
      "Knoten",
      "",
      "Ein Rechner im Cluster. Knoten teilen keinen Speicher und kommunizieren nur über das Netzwerk.",
    ],
  ),
  term(
    "leader",
    [
      "leader",
      "leaders",
      "The elected node that orders all writes and replicates them to its followers. It stays leader while they receive its heartbeats.",
    ],
    [
      "Leader",
      "Leaders, Anführer, Anführern, Anführers",
      "Der gewählte Knoten, der alle Schreibzugriffe ordnet und an die Follower repliziert. Er bleibt Leader, solange sie seine Heartbeats empfangen.",
    ],
  ),
  term(
    "term",
    [
      "term",
      "terms",
      "Raft's election counter. Each term has at most one leader, and a node that sees a higher term adopts it.",
    ],
    [
      "Term",
      "Terms, Amtszeit, Amtszeiten",
      "Der Wahlzähler von Raft. Jeder Term hat höchstens einen Leader, und ein Knoten übernimmt jeden höheren Term, den er sieht.",
    ],
  ),
  term(
    "majority",
    [
      "majority",
      "majorities",
      "More than half of the nodes. Any two majorities overlap, so they cannot make conflicting decisions.",
    ],
    [
      "Mehrheit",
      "Mehrheiten",
      "Mehr als die Hälfte der Knoten. Zwei Mehrheiten überschneiden sich immer und können sich daher nicht widersprechen.",
    ],
  ),
  term(
    "quorum",
    [
      "quorum",
      "quorums",
      "The number of nodes that must agree on a decision. In Raft it is a majority. In PBFT it is about two thirds (2f + 1 of 3f + 1), so that any two quorums share a correct node.",
    ],
    [
      "Quorum",
      "Quoren, Quorums",
      "Die Zahl der Knoten, die einer Entscheidung zustimmen müssen. In Raft ist das eine Mehrheit. In PBFT sind es etwa zwei Drittel (2f + 1 von 3f + 1), damit je zwei Quoren einen korrekten Knoten gemeinsam haben.",
    ],
  ),
  term(
    "log",
    [
      "log",
      "logs, log entry",
      "The ordered list of commands that Raft replicates. Every node keeps a copy and applies the same entries in the same order.",
    ],
    [
      "Log",
      "Logs, Log-Eintrag, Protokoll",
      "Die geordnete Liste der Befehle, die Raft repliziert. Jeder Knoten hält eine Kopie und wendet dieselben Einträge in derselben Reihenfolge an.",
    ],
  ),
  term(
    "committed",
    [
      "committed",
      "commit, commits",
      "A log entry is committed once the leader has replicated it, or a later entry, to a majority in its own term. It is never lost or overwritten. In PBFT it takes a quorum of matching commit messages.",
    ],
    [
      "committet",
      "committen, committete, committeten, committeter, festgeschrieben",
      "Ein Log-Eintrag ist committet, sobald der Leader ihn oder einen späteren Eintrag im eigenen Term auf eine Mehrheit repliziert hat. Er geht nie mehr verloren. In PBFT braucht es ein Quorum gleicher Commit-Nachrichten.",
    ],
  ),
  term(
    "heartbeat",
    [
      "heartbeat",
      "heartbeats",
      "A periodic message that shows that its sender is alive. When heartbeats stop, the other nodes suspect a failure.",
    ],
    [
      "Heartbeat",
      "Heartbeats, Lebenszeichen",
      "Eine regelmäßige Nachricht, die zeigt, dass ihr Absender läuft. Bleibt sie aus, vermuten die anderen Knoten einen Ausfall.",
    ],
  ),
  term(
    "vector-clock",
    [
      "vector clock",
      "vector clocks",
      "One event counter per node, carried on messages. Comparing two shows whether one event happened before the other or they are concurrent.",
    ],
    [
      "Vektoruhr",
      "Vektoruhren",
      "Ein Ereigniszähler je Knoten, der mit Nachrichten übertragen wird. Der Vergleich zeigt, ob ein Ereignis vor dem anderen geschah oder beide nebenläufig sind.",
    ],
  ),
  term(
    "agent",
    [
      "agent",
      "agents",
      "A process that trains a small model, tries other hyperparameters and votes on proposals.",
    ],
    [
      "Agent",
      "Agenten",
      "Ein Prozess, der ein kleines Modell trainiert, andere Hyperparameter ausprobiert und über Vorschläge abstimmt.",
    ],
  ),
  term(
    "variable",
    [
      "variable",
      "variables, universal variable",
      "A setting shared by all agents, such as a hyperparameter. It is versioned and normally changes by vote.",
    ],
    [
      "Variable",
      "Variablen",
      "Eine Einstellung aller Agenten, etwa ein Hyperparameter. Sie ist versioniert und ändert sich in der Regel per Abstimmung.",
    ],
  ),
  term(
    "learning-rate",
    [
      "learning rate",
      "learning rates, learning_rate",
      "The step size of gradient descent. If it is too small, training is slow; if it is too large, training diverges.",
    ],
    [
      "Lernrate",
      "Lernraten, learning_rate",
      "Die Schrittweite des Gradientenabstiegs. Ist sie zu klein, dauert das Training lange; ist sie zu groß, divergiert es.",
    ],
  ),
  term(
    "batch-size",
    ["batch size", "batch_size, batch sizes", "The number of training examples used for one gradient step."],
    [
      "Batch-Größe",
      "batch_size, batch size",
      "Die Anzahl der Trainingsbeispiele für einen Gradientenschritt.",
    ],
  ),
  term(
    "probation",
    [
      "probation",
      "probations",
      "The time after a change in which its effect is watched. A change that does harm is rolled back, and otherwise it stays.",
    ],
    [
      "Probezeit",
      "",
      "Die Zeit nach einer Änderung, in der ihre Wirkung beobachtet wird. Schadet sie, wird sie zurückgenommen, sonst bleibt sie.",
    ],
  ),
  term(
    "seed",
    [
      "seed",
      "seeds",
      "The number that initialises a run's random number generators. The same seed and interventions reproduce the run exactly.",
    ],
    [
      "Seed",
      "Seeds",
      "Der Startwert der Zufallsgeneratoren eines Laufs. Derselbe Seed und dieselben Eingriffe reproduzieren den Lauf exakt.",
    ],
  ),
  term(
    "median",
    [
      "median",
      "medians",
      "The middle value (p50): half of the values are smaller and half are larger. Outliers barely affect it.",
    ],
    [
      "Median",
      "Mediane",
      "Der mittlere Wert (p50): Die Hälfte der Werte ist kleiner, die Hälfte größer. Ausreißer beeinflussen ihn kaum.",
    ],
  ),
];
