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
    [
      "batch size",
      "batch_size, batch sizes",
      "The number of training examples used for one gradient step, or of requests that a server handles together.",
    ],
    [
      "Batch-Größe",
      "batch_size, batch size",
      "Die Anzahl der Trainingsbeispiele für einen Gradientenschritt oder der Anfragen, die ein Server gemeinsam bearbeitet.",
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
  term(
    "raft",
    [
      "Raft",
      "",
      "A consensus protocol. The nodes elect a leader, which replicates one log to all of them. It works while a majority can communicate.",
    ],
    [
      "Raft",
      "",
      "Ein Konsensverfahren. Die Knoten wählen einen Leader, der ein Log auf alle repliziert. Es arbeitet, solange eine Mehrheit kommunizieren kann.",
    ],
  ),
  term(
    "partition",
    [
      "network partition",
      "network partitions",
      "A fault that splits the nodes into groups that keep running but cannot reach each other.",
    ],
    [
      "Netzwerkpartition",
      "Netzwerkpartitionen",
      "Ein Fehler, der die Knoten in Gruppen teilt, die weiterlaufen, einander aber nicht erreichen.",
    ],
  ),
  term(
    "declared-lost",
    [
      "declared lost",
      "",
      "The leader has not heard from a node for so long that it gives the node's work to others. The node may have crashed, or only be cut off.",
    ],
    [
      "für verloren erklärt",
      "",
      "Der Leader hat so lange nichts von einem Knoten gehört, dass er dessen Arbeit an andere vergibt. Der Knoten kann abgestürzt oder nur abgeschnitten sein.",
    ],
  ),
  term(
    "failover",
    [
      "failover",
      "fails over, fail over",
      "Restarting the work of a lost node, such as its agents, on the other nodes.",
    ],
    [
      "Failover",
      "",
      "Die Arbeit eines verlorenen Knotens, etwa seine Agenten, wird auf den anderen Knoten neu gestartet.",
    ],
  ),
  term(
    "objective",
    [
      "objective",
      "objectives",
      "In tuning, the measurement that a search tries to improve. A service-level objective (SLO) is a target for a service, such as 95% of answers within 150 ms.",
    ],
    [
      "Zielgröße",
      "Zielgrößen, Zielfunktion",
      "Beim Tuning der Messwert, den eine Suche verbessern soll. Ein Service-Level-Objective (SLO) ist eine Vorgabe für einen Dienst, etwa 95 % der Antworten in 150 ms.",
    ],
  ),
  term(
    "trial",
    [
      "trial",
      "trials",
      "A test of one candidate before it is adopted: a short training with it, or a few nodes that run it while the others keep the current value.",
    ],
    [
      "Trial",
      "Trials",
      "Der Test eines Kandidaten vor seiner Übernahme: ein kurzes Training damit, oder einige Knoten nutzen ihn, während die anderen den bisherigen Wert behalten.",
    ],
  ),
  term(
    "holdback",
    [
      "holdback",
      "holdbacks",
      "A few nodes get the old value again when a change looks harmful on probation. The change is rolled back only if they do better.",
    ],
    [
      "Holdback",
      "Holdbacks",
      "Einige Knoten erhalten wieder den alten Wert, wenn eine Änderung in der Probezeit schädlich wirkt. Nur wenn sie besser abschneiden, wird sie zurückgenommen.",
    ],
  ),
  term(
    "p95",
    [
      "p95",
      "",
      "The 95th percentile: 95% of measurements are at or below this value. With a p95 latency of 80 ms, one answer in 20 takes longer.",
    ],
    [
      "p95",
      "",
      "Das 95. Perzentil: 95 % der Messwerte liegen höchstens bei diesem Wert. Bei einer p95-Latenz von 80 ms dauert eine von 20 Antworten länger.",
    ],
  ),
];
