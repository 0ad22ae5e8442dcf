/** Lesson 15, flaky tests: what can be concluded from a test that sleeps, that ran only ten times, or that leaks a process? */

import type { Lesson, LessonRun } from "../../../../teaching/lessons/model/lesson.ts";
import { MINUTE_US } from "./true-tests-setup.ts";

const run: LessonRun = {
  scenario: "true-tests",
  seed: 1,
  fromUs: 1_000_000,
  untilUs: MINUTE_US,
  speed: 5,
  page: "telemetry",
};

export const trueTestsLesson: Lesson = {
  id: "true-tests",
  number: 15,
  repeats: { chapter: "finding-bugs", section: "a-test-that-fails-for-no-reason" },
  minutes: 7,
  after: [],
  title: { en: "Flaky tests", de: "Flaky Tests" },
  subtitle: { en: "Tests that tell the truth", de: "Tests, die die Wahrheit sagen" },
  keywords: ["flaky test", "assert_receive", "ExUnit", "race condition", "process leak"],
  question: {
    en: "A test starts a service, waits for it to be ready and asserts that it is. The service has no bug. How often does the test pass?",
    de: "Ein Test startet einen Dienst, wartet, bis er bereit ist, und prüft das. Der Dienst hat keinen Fehler. Wie oft besteht der Test?",
  },
  setting: {
    en: "The service's median start-up time is 20 ms, but it occasionally takes several times as long. The test on n1 sleeps for 50 ms before asserting. The test on n2 waits for a ready message. On n3 the service is 20 % slower. The test on n4 does not stop the process that it starts.",
    de: "In der Hälfte der Fälle ist der Dienst nach 20 ms bereit, ab und zu braucht er ein Mehrfaches. Der Test auf n1 schläft 50 ms und sieht nach. Der auf n2 wartet, bis der Dienst sagt, dass er bereit ist. Auf n3 ist der Dienst um 20 % langsamer geworden. Der Test auf n4 beendet nicht, was er gestartet hat.",
  },
  run,
  predict: { fromUs: 1_000 },
  captions: [
    {
      atUs: 0,
      text: {
        en: "Every test is the same and nothing is broken. Watch the failure rate of the test that sleeps.",
        de: "Alle Tests sind gleich, und nichts ist kaputt. Achte auf die Fehlschläge dessen, der schläft.",
      },
    },
    {
      atUs: 20_000_000,
      text: {
        en: "Compare the mean of 10 runs with the mean of 200: the service on n3 is consistently slower.",
        de: "Vergleiche das Mittel aus zehn mit dem aus zweihundert: Der Dienst auf n3 ist die ganze Zeit langsamer.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "failed",
      question: {
        en: "What percentage of the tests that sleep for 50 ms fail?",
        de: "Wie viele von hundert Tests, die 50 ms schlafen, schlagen fehl?",
      },
      min: 0,
      max: 50,
      step: 1,
      tolerance: 3,
    },
    {
      kind: "number",
      figure: "ten",
      question: {
        en: "You benchmark the old and the slower service with ten runs each. In what percentage of comparisons does the slower one look no slower?",
        de: "Jemand macht zehn Tests mit dem alten Dienst und zehn mit dem langsameren. Wie oft von hundert Malen sieht der langsamere nicht langsamer aus?",
      },
      min: 0,
      max: 50,
      step: 1,
      tolerance: 8,
    },
  ],
  figures: {
    failed: {
      title: { en: "Failure rate with a 50 ms sleep", de: "Fehlerrate mit 50 ms Sleep" },
      unit: "%",
      band: [4, 9],
      mean: { band: [5.5, 7] },
      theory: {
        value: 6.3,
        text: {
          en: "The share of starts that take longer than 50 ms.",
          de: "Der Anteil der Starts, die länger als 50 ms dauern.",
        },
      },
    },
    told: {
      title: { en: "Test duration with assert_receive", de: "Testdauer mit assert_receive" },
      unit: "ms",
      band: [20, 29],
      mean: { band: [22.5, 26] },
    },
    longer: {
      title: { en: "Test duration with a 200 ms sleep", de: "Testdauer mit 200 ms Sleep" },
      unit: "ms",
      band: [200, 201],
    },
    ten: {
      title: { en: "Wrong conclusions from 10 runs", de: "Fehlschlüsse aus 10 Läufen" },
      unit: "%",
      band: [8, 45],
      mean: { band: [18, 32] },
    },
    many: {
      title: { en: "Wrong conclusions from 200 runs", de: "Fehlschlüsse aus 200 Läufen" },
      unit: "%",
      band: [0, 10],
      mean: { band: [0, 2] },
    },
    left: {
      title: { en: "Processes leaked per minute", de: "Prozess-Leaks pro Minute" },
      unit: "",
      band: [1_700, 2_400],
    },
  },
  seeds: Array.from({ length: 8 }, (_, i) => i + 1),
  explanation: [
    {
      en: "A test that sleeps races against the service. {failed} of the runs fail at random although nothing is wrong. People then rerun it until it passes, and learn to ignore failures.",
      de: "Ein Test mit Sleep hat eine Race Condition. {failed} der Läufe schlagen zufällig fehl, obwohl alles in Ordnung ist. Dann wiederholt man ihn, bis er besteht, und lernt, Fehlschläge zu ignorieren.",
    },
    {
      en: "Sleeping longer slows every run: {longer} instead of {told}. A test that waits for a message can afford a generous timeout, because it continues as soon as the message arrives.",
      de: "Länger schlafen kostet alle etwas: ein Test von {longer} statt {told}. Wer auf Nachricht wartet, kann sich ein großzügiges Timeout leisten, denn es geht weiter, sobald sie da ist.",
    },
    {
      en: "The noise is larger than the regression. Ten runs give the wrong conclusion in {ten} of cases, 200 runs in {many}. The standard error falls with the square root of the sample size: four times the runs halve it.",
      de: "Das Rauschen ist größer als die Regression. Zehn Läufe führen in {ten} der Fälle zum falschen Schluss, 200 in {many}. Der Standardfehler sinkt mit der Wurzel der Stichprobengröße: Viermal so viele Läufe halbieren ihn.",
    },
    {
      en: "After a minute n4 has leaked {left} processes, although every test passed. Eventually an unrelated test will fail because memory has run out.",
      de: "Und auf n4 sind nach einer Minute noch {left} Prozesse da. Jeder Test hat bestanden. Fehlschlagen wird ein anderer, nächste Woche, weil kein Speicher mehr da ist.",
    },
  ],
  misconceptions: [
    {
      id: "fifty-is-plenty",
      isBehind: ({ failed }) => Number(failed) <= 2,
      text: {
        en: "“50 ms is more than twice what it takes.” More than twice the median. But a test runs thousands of times.",
        de: "„50 ms sind mehr als das Doppelte dessen, was es braucht.“ Was es meistens braucht. Ein Test läuft tausende Male.",
      },
      counterExample: {
        ...run,
        untilUs: 20_000_000,
        look: {
          en: "The failure rate of the test that sleeps never falls to zero. The others never fail.",
          de: "Der Anteil der Fehlschläge des Tests, der schläft, geht nicht auf null. Bei den anderen ist er null.",
        },
      },
    },
    {
      id: "just-sleep-longer",
      isBehind: ({ failed }) => Number(failed) >= 20,
      text: {
        en: "“Then sleep longer.” It fails less often, but every run takes longer.",
        de: "„Dann soll er eben länger schlafen.“ Dann schlägt er seltener fehl und dauert dafür jedes Mal länger.",
      },
      counterExample: {
        ...run,
        parameters: { sleepMs: 200 },
        untilUs: 45_000_000,
        look: {
          en: "The test on n1 takes eight times as long as the one that waits for a message.",
          de: "Der Test auf n1 dauert achtmal so lange wie der, der Nachricht bekommt.",
        },
      },
    },
    {
      id: "ten-are-enough",
      isBehind: ({ ten }) => Number(ten) <= 10,
      text: {
        en: "“Ten runs will reveal a 20 % regression.” With ten runs the result is mostly noise.",
        de: "„Zehn Läufe werden 20 % schon zeigen.“ Sie zeigen, was der Zufall aus zehn Läufen gemacht hat.",
      },
      counterExample: {
        ...run,
        untilUs: 40_000_000,
        look: {
          en: "The two 10-run means keep crossing. The 200-run means stay apart.",
          de: "Die beiden Linien aus zehn Tests kreuzen sich immer wieder. Die aus zweihundert bleiben getrennt.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "If the service is twice as slow, ten runs are enough. How small a regression can they still detect?",
        de: "Der Dienst ist doppelt so langsam: Jetzt genügen zehn Läufe. Wann nicht mehr?",
      },
      run: { ...run, parameters: { slowerPercent: 100 } },
    },
    {
      text: {
        en: "Sleep for 20 ms, the median start-up time: how many tests fail now?",
        de: "Schlafe 20 ms, so lange wie der Dienst meistens braucht: Wie viele Tests schlagen jetzt fehl?",
      },
      run: { ...run, parameters: { sleepMs: 20 } },
    },
  ],
  elixir: {
    code: `test "the service gets ready" do
  pid = start_supervised!({SlowStarter, notify: self()})
  assert_receive {:ready, ^pid}, 5_000
end`,
    text: {
      en: "assert_receive waits for the message, and start_supervised! stops the process when the test ends.",
      de: "assert_receive wartet auf die Nachricht, start_supervised! beendet den Prozess mit dem Test.",
    },
  },
};
