/** Glossary terms for processes, OTP and the simulator. */

import { type GlossaryTerm, term } from "./term.ts";

export const RUNTIME_TERMS: readonly GlossaryTerm[] = [
  term(
    "process",
    [
      "process",
      "processes",
      "A lightweight, isolated unit of execution with its own state. Processes share no memory and communicate by messages.",
    ],
    [
      "Prozess",
      "Prozesse, Prozessen, Prozesses",
      "Eine leichtgewichtige, isolierte Ausführungseinheit mit eigenem Zustand. Prozesse teilen keinen Speicher und kommunizieren über Nachrichten.",
    ],
  ),
  term(
    "mailbox",
    [
      "mailbox",
      "mailboxes",
      "The queue in which a process's incoming messages wait until it receives them, one at a time.",
    ],
    [
      "Mailbox",
      "Mailboxen, Postfach, Postfächer",
      "Die Warteschlange, in der eingehende Nachrichten liegen, bis der Prozess sie nacheinander empfängt.",
    ],
  ),
  term(
    "pid",
    [
      "pid",
      "pids",
      "A process identifier. A restarted process has a new pid, and messages sent to the old one are dropped.",
    ],
    [
      "Pid",
      "Pids",
      "Die Kennung eines Prozesses. Ein neu gestarteter Prozess hat eine neue Pid; Nachrichten an die alte werden verworfen.",
    ],
  ),
  term(
    "supervisor",
    [
      "supervisor",
      "supervisors",
      "A process that starts child processes, detects their exits and restarts them according to its strategy.",
    ],
    [
      "Supervisor",
      "Supervisoren, Supervisors, Aufseher, Aufsehern, Aufsehers",
      "Ein Prozess, der Kindprozesse startet, ihr Ende erkennt und sie gemäß seiner Strategie neu startet.",
    ],
  ),
  term(
    "strategy",
    [
      "strategy",
      "strategies, one_for_one, rest_for_one, one_for_all",
      "Which children a supervisor restarts when one exits: only that one (one_for_one), also those started after it (rest_for_one), or all (one_for_all).",
    ],
    [
      "Strategie",
      "Strategien, one_for_one, rest_for_one, one_for_all",
      "Welche Kindprozesse ein Supervisor neu startet, wenn einer endet: nur diesen (one_for_one), auch die später gestarteten (rest_for_one) oder alle (one_for_all).",
    ],
  ),
  term(
    "intensity",
    [
      "restart intensity",
      "intensity, intensity reached",
      "The most restarts a supervisor allows within a period (max_restarts in max_seconds). Beyond that it stops its children and exits.",
    ],
    [
      "Restart-Intensität",
      "Intensität, Neustart-Grenze",
      "Die Höchstzahl an Neustarts in einem Zeitraum (max_restarts in max_seconds). Wird sie überschritten, beendet der Supervisor seine Kindprozesse und sich selbst.",
    ],
  ),
  term(
    "call",
    [
      "call",
      "calls",
      "A synchronous request, as in GenServer.call: the caller blocks until the reply arrives or the call times out.",
    ],
    [
      "Aufruf",
      "Aufrufe, Aufrufen, Aufrufs",
      "Eine synchrone Anfrage wie GenServer.call: Der Aufrufer blockiert, bis die Antwort kommt oder das Timeout abläuft.",
    ],
  ),
  term(
    "timeout",
    [
      "timeout",
      "timeouts, timed out, time-out",
      "The longest time a caller waits for a reply. After a timeout, the server may still be working on the request.",
    ],
    [
      "Timeout",
      "Timeouts, Zeitüberschreitung, abgelaufen",
      "Die längste Zeit, die ein Aufrufer auf eine Antwort wartet. Der Server kann die Anfrage danach trotzdem noch bearbeiten.",
    ],
  ),
  term(
    "back-pressure",
    [
      "backpressure",
      "back-pressure",
      "Slowing producers down to the rate a consumer can handle, so that work waits at the source instead of in the server's queue.",
    ],
    [
      "Backpressure",
      "Gegendruck",
      "Produzenten werden auf das Tempo des Konsumenten gebremst, sodass Arbeit an der Quelle wartet statt in der Warteschlange des Servers.",
    ],
  ),
  term(
    "circuit-breaker",
    [
      "circuit breaker",
      "circuit breakers, breaker, trial call",
      "Rejects calls to a failing dependency immediately instead of waiting for timeouts, and lets a trial call through after a delay.",
    ],
    [
      "Circuit Breaker",
      "Sicherung, Sicherungen",
      "Weist Aufrufe an einen gestörten Dienst sofort ab, statt auf Timeouts zu warten, und lässt nach einer Pause einen Probeaufruf durch.",
    ],
  ),
  term(
    "registry",
    ["registry", "registries", "A service that maps names to pids, so that a process can be found by name."],
    [
      "Registry",
      "Verzeichnis der Namen",
      "Ein Dienst, der Namen auf Pids abbildet, damit ein Prozess über seinen Namen gefunden wird.",
    ],
  ),
  term(
    "invariant",
    [
      "invariant",
      "invariants",
      "A statement that must hold at every moment, such as “at most one leader in a term”. The simulator checks a run's invariants after every event.",
    ],
    [
      "Invariante",
      "Invarianten",
      "Eine Aussage, die in jedem Moment gelten muss, etwa „höchstens ein Leader je Term“. Der Simulator prüft die Invarianten eines Laufs nach jedem Ereignis.",
    ],
  ),
  term(
    "branch",
    [
      "branch of a run",
      "",
      "Another future of the same run. It begins when you go back in time and act there; the earlier future is kept.",
    ],
    [
      "Zweig eines Laufs",
      "",
      "Eine andere Zukunft desselben Laufs. Er beginnt, wenn man in der Zeit zurückgeht und dort eingreift; die frühere Zukunft bleibt erhalten.",
    ],
  ),
];
