/** What each scenario is and what to try, in German, by its id. */

export const GERMAN_HEADLINES: Readonly<Record<string, string>> = {
  "learning-cluster": "In diesem Tab läuft ein fehlertoleranter Cluster lernender Agenten. Mach ihn kaputt.",
  "eight-agents":
    "Drei Gruppen suchen dieselbe Lernrate: auf gut Glück, jeder Agent für sich, und alle zusammen. Wer findet sie mit den wenigsten Versuchen?",
  "supervision-basics":
    "Ein Knoten, drei Supervisoren mit verschiedenen Strategien über denselben Workern. Lass überall b abstürzen und vergleiche.",
  "supervision-strategies":
    "Alle Strategien, Neustart-Arten und Wege aufzugeben. Rate, wer mit b untergeht, dann lass es abstürzen.",
  "who-noticed":
    "Neunzehn Worker stürzen ab und zu ab. Auf n1 sieht niemand nach ihnen, auf n2 ein Supervisor. Wie viele sind nach fünf Minuten übrig?",
  "let-it-crash":
    "Dieselben a, b und c unter drei Strategien, und ein Worker, dem kein Neustart hilft. Lass b abstürzen: Wer geht mit?",
  "unused-setting":
    "Namen nachzuschlagen dauert auf zwei Knoten lange. Bei 5 s sollen beide sie an einem schnelleren Ort führen. Beide sagen, dass sie es tun: Wer tut es?",
  bottleneck:
    "Ein Server schafft 500 Aufrufe in der Sekunde, und 600 kommen. Wann gibt der erste Anrufer auf, und wann war sein Aufruf verloren?",
  "read-elsewhere":
    "Ein Server führt einen Preis, und 600 Leute in der Sekunde wollen ihn wissen. Lass sie ihn fragen oder eine Tabelle lesen, die er führt: Was kostet das?",
  overload:
    "Vier Server bekommen mehr, als sie schaffen: Einer behält alles, zwei werfen etwas weg, einer lässt seine Quelle warten. Wer zahlt?",
  "fail-fast":
    "Drei Läden fragen ein gesundes Lager und Bewertungen, die nach 5 s verstummen. Einer wartet, einer versucht es wieder, einer gibt schnell auf. Wer kann noch verkaufen?",
  straggler:
    "Acht Worker trainieren ein Modell, und einer ist viermal langsamer. Auf ihn warten, ohne ihn weitermachen, oder auf niemanden warten?",
  "who-gets-the-gpu":
    "Sechs Agenten wollen doppelt so viel GPU-Zeit, wie es gibt. Teilen, verkaufen, oder wer zuerst kommt? Und was, wenn einer lügt?",
  "all-or-nothing":
    "Ein Training braucht mehrere Stunden am Stück oder keine. Verkauft man sie besser einzeln oder zusammen?",
  "open-all-hours":
    "Acht Agenten handeln mit GPU-Stunden, die Hälfte zu zufälligen Preisen. Findet der Markt den richtigen?",
  "tune-digits":
    "Sechs Agenten trainieren kleine Netze mit verschiedenen Einstellungen, und eine Studie sagt, was als Nächstes dran ist. Wie schnell ist eine gute gefunden, und was, wenn ein Agent stirbt?",
  "tune-together":
    "Zehn Agenten lernen in zu kleinen Schritten, und vier andere suchen bessere Einstellungen. Stimmen die zehn für die besten, die gefunden werden, und hilft es?",
  "partition-3-2":
    "Bei 6 s wird das Netz getrennt: hier n1, n2, dort n3, n4, n5. Bei 14 s heilt es. Wer darf inzwischen entscheiden?",
  "variable-rollback":
    "Bei 2 s schlägt jemand vor, in viel größeren Schritten zu lernen. Die Agenten messen, dass es hilft, und stimmen zu; dann schadet es. Wer nimmt es zurück?",
  registers:
    "Zehn Clients lesen und schreiben Register auf fünf Knoten. Trenne das Netz oder lass den Anführer abstürzen: Sieht jemand die Zeit rückwärts gehen?",
  "asymmetric-cut":
    "Bei 3 s spricht der Anführer n1 und hört niemanden; bei 10 s hört n5 und kann nicht sprechen. Wer führt, und wer wird gestört?",
  "flapping-link":
    "Die Verbindung zwischen dem Anführer und seinem wahrscheinlichsten Nachfolger kommt und geht. Wechselt der Cluster jedes Mal den Anführer?",
  "gc-pause-leader":
    "Bei 3 s steht der Anführer n1 zwei Sekunden still und wacht auf, als wäre keine Zeit vergangen. Zwei glauben zu führen: Wem glauben die anderen?",
  "wake-me": "Server werden krank und sagen nichts. Welche Regel weckt dich rechtzeitig, welche umsonst?",
  "on-call":
    "Vier Server antworten einer Zentrale. Einmal passiert einem von ihnen etwas, und die Zentrale sieht nur langsame Antworten. Was ist es, und wo?",
  "torn-write":
    "Jeder Schreibvorgang braucht 5 ms bis auf die Platte, und ab 3 s stürzen Knoten mitten darin ab. Geht etwas verloren, das einem Client zugesagt war?",
  "joint-consensus":
    "Fünf von sieben Knoten führen das Log. Während die Clients weitermachen, werden zwei der fünf gegen die anderen zwei getauscht, auch der Anführer.",
  "last-seats":
    "Ein Saal, fünf Kassen, fünf Protokolle. Bei 12 s werden zwei Kassen abgeschnitten. Wer verkauft weiter, und wer zu viel?",
  "figure-8":
    "Abbildung 8 des Raft-Papiers: Ein Eintrag erreicht drei von fünf Servern, und ein späterer Anführer löscht ihn. Warum war niemandem etwas zugesagt?",
  "cluster-services":
    "Wer lebt, wer führt, was läuft wo? Bei 4 s hält n3 kurz inne; bei 8 s werden n4 und n5 mit ihren Aufgaben abgeschnitten.",
  "bully-election":
    "Der höchste lebende Knoten führt. Bei 3 s stürzt n5 ab, bei 8 s ist er zurück und übernimmt wieder; bei 13 s macht eine Trennung zwei Anführer.",
  "two-halves":
    "Fünf Server führen ein Log, und auf jedem schreibt ein Client hinein. Trenne den Anführer mit einem anderen ab: Wer darf schreiben?",
  "green-for-years":
    "Drei von fünf Servern stürzen nacheinander ab, und das Log besteht diesen Test immer. Pflanze einen Fehler und such einen Seed, der ihn zeigt.",
  "split-heal-registry":
    "Fünf Knoten teilen sich ihre Namen. Bei 4 s lässt eine Trennung jede Seite die Schalter der anderen besetzen; bei 10 s heilt sie: Wer gibt nach?",
  "shared-press":
    "Fünf Drucker beginnen jedes Blatt gemeinsam und wechseln sich an einer Presse ab. Bei 3 s steht n3 fünf Sekunden still, mit oder ohne Sperre.",
  "seven-trainers":
    "Sieben Knoten trainieren ein Modell und wollen die Batch-Größe gemeinsam ändern. Schlag eine andere vor, dann töte Knoten, bis sie sich weigern.",
  letters:
    "Drei Knoten schreiben einander, und jeder setzt seine eigene Uhrzeit auf den Brief. Welcher kam zuerst? Stell eine Uhr falsch und sieh noch einmal hin.",
  million:
    "Ein Knoten wächst auf eine Million Prozesse. Zoome bis zu einem einzigen hinein, oder töte einen Bezirk.",
  "true-tests":
    "Derselbe Test, immer wieder. Einer schläft und hofft, einer wartet auf Nachricht, einer misst einen langsameren Dienst, einer lässt etwas liegen. Wem glaubst du?",
};
