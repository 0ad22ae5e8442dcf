/** Lesson 15, tests that tell the truth: what does a test know that sleeps, that ran ten times, that leaves something behind? */

import type { Lesson, LessonRun } from "../../../analysis/lessons/lesson.ts";
import { OTP_PATH } from "../../../analysis/lessons/paths.ts";
import { MINUTE_US } from "./true-tests-setup.ts";

const run: LessonRun = {
  scenario: "true-tests",
  seed: 1,
  fromUs: 1_000_000,
  untilUs: MINUTE_US,
  speed: 5,
  lens: "telemetry",
};

export const trueTestsLesson: Lesson = {
  id: "true-tests",
  number: 15,
  paths: [OTP_PATH],
  minutes: 7,
  after: [],
  title: { en: "Flaky tests", de: "Flaky Tests" },
  subtitle: { en: "Tests that tell the truth", de: "Tests, die die Wahrheit sagen" },
  keywords: ["flaky test", "assert_receive", "ExUnit", "race condition", "process leak"],
  question: {
    en: "A test starts a service, waits until it is ready, and looks. Nothing is wrong with the service. How often does the test say so?",
    de: "Ein Test startet einen Dienst, wartet, bis er bereit ist, und sieht nach. Dem Dienst fehlt nichts. Wie oft sagt der Test das?",
  },
  setting: {
    en: "Half of the time the service is ready after 20 ms, now and then it takes several times as long. The test on n1 sleeps for 50 ms and looks. The one on n2 waits until the service says that it is ready. On n3 the service has become 20 % slower. The test on n4 does not stop what it has started.",
    de: "In der Hälfte der Fälle ist der Dienst nach 20 ms bereit, ab und zu braucht er ein Mehrfaches. Der Test auf n1 schläft 50 ms und sieht nach. Der auf n2 wartet, bis der Dienst sagt, dass er bereit ist. Auf n3 ist der Dienst um 20 % langsamer geworden. Der Test auf n4 beendet nicht, was er gestartet hat.",
  },
  run,
  predict: { fromUs: 1_000 },
  captions: [
    {
      atUs: 0,
      text: {
        en: "Every test is the same and nothing is broken. Watch the failures of the one that sleeps.",
        de: "Alle Tests sind gleich, und nichts ist kaputt. Achte auf die Fehlschläge dessen, der schläft.",
      },
    },
    {
      atUs: 20_000_000,
      text: {
        en: "Compare the mean of ten with the mean of two hundred: the service on n3 is slower all the time.",
        de: "Vergleiche das Mittel aus zehn mit dem aus zweihundert: Der Dienst auf n3 ist die ganze Zeit langsamer.",
      },
    },
  ],
  gates: [
    {
      kind: "number",
      figure: "failed",
      question: {
        en: "How many of a hundred tests that sleep for 50 ms fail?",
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
        en: "Somebody runs ten tests on the old service and ten on the slower one. How many times of a hundred does the slower one look no slower?",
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
      title: { en: "Tests that fail after 50 ms of sleep", de: "Tests, die nach 50 ms Schlaf fehlschlagen" },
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
      title: { en: "Time of a test that is told", de: "Dauer eines Tests, der Nachricht bekommt" },
      unit: "ms",
      band: [20, 29],
      mean: { band: [22.5, 26] },
    },
    longer: {
      title: { en: "Time of a test that sleeps for 200 ms", de: "Dauer eines Tests, der 200 ms schläft" },
      unit: "ms",
      band: [200, 201],
    },
    ten: {
      title: { en: "Misled by ten tests", de: "Von zehn Tests getäuscht" },
      unit: "%",
      band: [8, 45],
      mean: { band: [18, 32] },
    },
    many: {
      title: { en: "Misled by two hundred tests", de: "Von zweihundert Tests getäuscht" },
      unit: "%",
      band: [0, 10],
      mean: { band: [0, 2] },
    },
    left: {
      title: { en: "Processes left behind in a minute", de: "In einer Minute liegen gebliebene Prozesse" },
      unit: "",
      band: [1_700, 2_400],
    },
  },
  seeds: Array.from({ length: 8 }, (_, i) => i + 1),
  explanation: [
    {
      en: "A test that sleeps asks the clock, not the service. {failed} of them fail although nothing is wrong, each time another one. People then run it again until it passes, and learn not to listen.",
      de: "Ein Test, der schläft, fragt die Uhr, nicht den Dienst. {failed} davon schlagen fehl, obwohl nichts fehlt, jedes Mal ein anderer. Dann startet man ihn noch einmal, bis er besteht, und lernt wegzuhören.",
    },
    {
      en: "Sleeping longer costs everybody: a test of {longer} instead of {told}. Who waits to be told never fails without a reason, and goes on the moment it can.",
      de: "Länger schlafen kostet alle etwas: ein Test von {longer} statt {told}. Wer auf Nachricht wartet, schlägt nie grundlos fehl und macht weiter, sobald es geht.",
    },
    {
      en: "Times vary more than the service has changed. Ten runs are misled in {ten} of the cases, two hundred in {many}. How sure a measurement is grows with the root of their number: four times as many for half the doubt.",
      de: "Die Zeiten schwanken stärker, als sich der Dienst verändert hat. Zehn Läufe täuschen in {ten} der Fälle, zweihundert in {many}. Die Sicherheit wächst mit der Wurzel ihrer Zahl: viermal so viele für den halben Zweifel.",
    },
    {
      en: "And {left} processes are still there after a minute on n4. Each test passed. The one that will fail is another one, next week, because there is no memory left.",
      de: "Und auf n4 sind nach einer Minute noch {left} Prozesse da. Jeder Test hat bestanden. Fehlschlagen wird ein anderer, nächste Woche, weil kein Speicher mehr da ist.",
    },
  ],
  misconceptions: [
    {
      id: "fifty-is-plenty",
      isBehind: ({ failed }) => Number(failed) <= 2,
      text: {
        en: "“50 ms is more than twice what it takes.” More than it mostly takes. A test runs thousands of times.",
        de: "„50 ms sind mehr als das Doppelte dessen, was es braucht.“ Was es meistens braucht. Ein Test läuft tausende Male.",
      },
      counterExample: {
        ...run,
        untilUs: 20_000_000,
        look: {
          en: "The share of failures of the test that sleeps does not go to zero. That of the others is zero.",
          de: "Der Anteil der Fehlschläge des Tests, der schläft, geht nicht auf null. Bei den anderen ist er null.",
        },
      },
    },
    {
      id: "just-sleep-longer",
      isBehind: ({ failed }) => Number(failed) >= 20,
      text: {
        en: "“Then let it sleep longer.” It then fails less often, and takes all the longer every time.",
        de: "„Dann soll er eben länger schlafen.“ Dann schlägt er seltener fehl und dauert dafür jedes Mal länger.",
      },
      counterExample: {
        ...run,
        parameters: { sleepMs: 200 },
        untilUs: 45_000_000,
        look: {
          en: "The test on n1 takes eight times as long as the one that is told.",
          de: "Der Test auf n1 dauert achtmal so lange wie der, der Nachricht bekommt.",
        },
      },
    },
    {
      id: "ten-are-enough",
      isBehind: ({ ten }) => Number(ten) <= 10,
      text: {
        en: "“Ten runs will show 20 %.” They show what chance made of ten runs.",
        de: "„Zehn Läufe werden 20 % schon zeigen.“ Sie zeigen, was der Zufall aus zehn Läufen gemacht hat.",
      },
      counterExample: {
        ...run,
        untilUs: 40_000_000,
        look: {
          en: "The two lines of ten tests cross again and again. Those of two hundred keep apart.",
          de: "Die beiden Linien aus zehn Tests kreuzen sich immer wieder. Die aus zweihundert bleiben getrennt.",
        },
      },
    },
  ],
  variations: [
    {
      text: {
        en: "The service is twice as slow: now ten runs are enough. When are they not?",
        de: "Der Dienst ist doppelt so langsam: Jetzt genügen zehn Läufe. Wann nicht mehr?",
      },
      run: { ...run, parameters: { slowerPercent: 100 } },
    },
    {
      text: {
        en: "Sleep for 20 ms, as long as the service mostly takes: how many tests fail now?",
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
      en: "assert_receive waits for the news, start_supervised! ends the process with the test.",
      de: "assert_receive wartet auf die Nachricht, start_supervised! beendet den Prozess mit dem Test.",
    },
  },
};
