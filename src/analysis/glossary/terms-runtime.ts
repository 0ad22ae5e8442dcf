/** Glossary terms for processes, OTP and the simulator. */

import { type GlossaryTerm, term } from "./term.ts";

export const RUNTIME_TERMS: readonly GlossaryTerm[] = [
  term(
    "process",
    [
      "process",
      "processes",
      "A small program with a memory of its own. Processes share nothing: they only send each other messages.",
    ],
    [
      "Prozess",
      "Prozesse, Prozessen, Prozesses",
      "Ein kleines Programm mit eigenem Gedächtnis. Prozesse teilen nichts, sie schicken einander nur Nachrichten.",
    ],
  ),
  term(
    "mailbox",
    ["mailbox", "mailboxes", "Where messages to a process wait until it takes them, one after the other."],
    [
      "Postfach",
      "Postfächer, Postfächern, Postfachs",
      "Dort warten Nachrichten an einen Prozess, bis er sie nimmt, eine nach der anderen.",
    ],
  ),
  term(
    "pid",
    [
      "pid",
      "pids",
      "The address of one process. Who is started anew gets a new one, and letters to the old one are lost.",
    ],
    [
      "Pid",
      "Pids",
      "Die Adresse eines Prozesses. Wer neu gestartet wird, bekommt eine neue, und Post an die alte geht verloren.",
    ],
  ),
  term(
    "supervisor",
    [
      "supervisor",
      "supervisors",
      "A process with one task: to start others, to notice when one ends, and to start it again by a fixed rule.",
    ],
    [
      "Supervisor",
      "Supervisoren, Supervisors, Aufseher, Aufsehern, Aufsehers",
      "Ein Prozess mit einer Aufgabe: andere starten, ihr Ende bemerken und sie nach fester Regel neu starten.",
    ],
  ),
  term(
    "strategy",
    [
      "strategy",
      "strategies, one_for_one, rest_for_one, one_for_all",
      "Says who is started anew when one child ends: only that one, also those started after it, or all.",
    ],
    [
      "Strategie",
      "Strategien, one_for_one, rest_for_one, one_for_all",
      "Sagt, wer neu gestartet wird, wenn ein Kind endet: nur dieses, auch die nach ihm gestarteten, oder alle.",
    ],
  ),
  term(
    "intensity",
    [
      "restart intensity",
      "intensity, intensity reached",
      "How many restarts a supervisor may make within a period. One more, and it gives up and ends itself.",
    ],
    [
      "Neustart-Grenze",
      "Intensität",
      "Wie viele Neustarts ein Supervisor in einer Zeitspanne machen darf. Einer mehr, und er gibt auf und beendet sich.",
    ],
  ),
  term(
    "call",
    [
      "call",
      "calls",
      "A message whose sender waits for the answer, but not for ever: after a while it gives up.",
    ],
    [
      "Aufruf",
      "Aufrufe, Aufrufen, Aufrufs",
      "Eine Nachricht, deren Absender auf die Antwort wartet, aber nicht ewig: Nach einer Weile gibt er auf.",
    ],
  ),
  term(
    "timeout",
    [
      "timeout",
      "timeouts, timed out, time-out",
      "The moment at which somebody stops waiting. It says nothing about whether the work is still being done.",
    ],
    [
      "Zeitüberschreitung",
      "Timeout, Timeouts, abgelaufen",
      "Der Augenblick, in dem jemand aufhört zu warten. Ob die Arbeit noch getan wird, sagt er nicht.",
    ],
  ),
  term(
    "back-pressure",
    [
      "back-pressure",
      "backpressure",
      "Whoever sends too much has to wait until there is room: the queue grows at the source, not at the server.",
    ],
    [
      "Gegendruck",
      "Gegendrucks",
      "Wer zu viel schickt, muss warten, bis Platz ist: Die Schlange wächst an der Quelle, nicht beim Server.",
    ],
  ),
  term(
    "circuit-breaker",
    [
      "circuit breaker",
      "circuit breakers, breaker",
      "Stops asking somebody who does not answer, and tries again after a while. Nobody waits for nothing meanwhile.",
    ],
    [
      "Circuit Breaker",
      "Sicherung, Sicherungen",
      "Fragt jemanden nicht mehr, der nicht antwortet, und versucht es nach einer Weile wieder. So lange wartet niemand umsonst.",
    ],
  ),
  term(
    "registry",
    ["registry", "registries", "The directory that knows which process has which name."],
    ["Registry", "Verzeichnis der Namen", "Das Verzeichnis, das weiß, welcher Prozess welchen Namen hat."],
  ),
];
