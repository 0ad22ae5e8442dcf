// @vitest-environment happy-dom
// A quiz and its run: in the link, in a live class and from the course; and the answers that a class leaves.
import { cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeEach, expect, test } from "vitest";
import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import { runStore, uiStore } from "#dashboard/state/hooks.ts";
import { addressOfHash } from "#dashboard/state/run-spec.ts";
import { SessionProvider } from "#dashboard/state/session-context.tsx";
import { persistenceStore } from "#dashboard/state/storage/persistence.ts";
import { INITIAL_UI } from "#dashboard/state/ui-store.ts";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { fakeStorage, unreadableTexts } from "#testing/testkit/local-storage.ts";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import { useTeachOnCourseHome } from "../../../chapters/ui/teach-figure.ts";
import { AskForm, playOn } from "../live/activities/ask-form.tsx";
import { PREDICTION_RULES } from "../live/activities/prediction-rules.ts";
import { deleteTallies, historyStore, keepTallies } from "../live/class-history.ts";
import { rowsOfTallies, tallyOf } from "../live/tally.ts";
import { benchStore, EMPTY_BENCH } from "./bench-store.ts";
import { classHash } from "./class-link.ts";
import { ClassQuestions } from "./class-panel.tsx";
import { explainAtUsOf, NEW_QUESTION, newQuestion, sheetOf } from "./draft.ts";
import { GivenAnswer } from "./given-answer.tsx";
import { LinkTab } from "./link-tab.tsx";
import { OtherRunNote, otherQuizRun, useQuizInterventions } from "./quiz-run.tsx";

const HASH = "#/run/two-halves?seed=1";
const questions = [1_500_000, 1_800_000].map((atUs) => ({
  ...NEW_QUESTION,
  atUs,
  text: "Who?",
  options: "n1\n* n2",
}));
const sheet = sheetOf({ title: "", questions }).value;

function show(scenario, nowUs, more = {}) {
  const run = { ...runFixture(nowUs), scenario, seed: 1, nowUs, seekPercent: null, playing: false, ...more };
  runStore.setState({ scenarios: SCENARIO_OUTLINES, assigns: { run } });
}

function mount(view) {
  const { subject, calls } = recordingSession();
  render(<SessionProvider session={subject}>{view(subject)}</SessionProvider>);
  return calls;
}

beforeEach(() => {
  uiStore.setState(INITIAL_UI, true);
  benchStore.setState({ ...EMPTY_BENCH, questions, hash: HASH });
  show("two-halves", 1_500_000);
});
afterEach(cleanup);

test.each([
  ["0.04", 1_300_000],
  ["1", null],
  ["max", null],
])(
  "at speed %s, the quiz link starts at most five seconds of playing before its first question",
  (speed, atUs) => {
    const link = classHash(`${HASH}&speed=${speed}`, sheet, EMPTY_BENCH, runStore);
    expect(addressOfHash(link, runStore)).toMatchObject({ atUs, untilUs: 1_500_000 });
  },
);

test.each([
  [0.01, 1_300_000],
  [1, 4_000_000],
  [Number.POSITIVE_INFINITY, 4_000_000],
])("at speed %d, a new question at 1 s is explained within 30 s of watching", (speed, explainAtUs) => {
  expect(explainAtUsOf(newQuestion(1_000_000, speed))).toBe(explainAtUs);
});

test("a link that starts shortly before the first question plays to it", () => {
  show("two-halves", 1_300_000, { untilUs: 1_500_000 });
  expect(mount(() => <ClassQuestions sheet={sheet} language="en" />)).toEqual([["goOn", 1_500_000, false]]);
});

test("a run that is already playing to the first question is not sent there again", () => {
  show("two-halves", 1_300_000, { untilUs: 1_500_000, playing: true });
  expect(mount(() => <ClassQuestions sheet={sheet} language="en" />)).toEqual([]);
});

test("a wrong answer is shown with the right one, also without an explanation", () => {
  render(<GivenAnswer question={sheet.questions[0]} answer={0} />);
  expect(screen.getByText("Correct answer: n2")).toBeDefined();
});

test("a live class that is asked a quiz's question gets the quiz's run", async () => {
  show("supervision-basics", 0);
  uiStore.setState({ course: { chapter: "raft" } });
  let state = PREDICTION_RULES.initial;
  const update = (change) => {
    state = change(state);
  };
  const calls = mount((session) => <AskForm context={{ session, update }} />);
  fireEvent.click(screen.getByRole("button", { name: /^Ask at t.1\.500/ }));
  await waitFor(() => expect(state.run).toBe("two-halves 1"));
  expect(calls).toMatchObject([["openLink", { scenario: "two-halves", seed: 1, atUs: 1_500_000 }, false]]);
});

const CRASH = { atUs: 1_510_000, action: { kind: "crash_node", target: "n1" } };
const LATER = { atUs: 2_000_000, action: { kind: "crash_node", target: "n2" } };

test.each([
  ["no intervention", [], true],
  ["another intervention", [LATER], true],
  ["the same intervention on another node", [{ ...LATER, atUs: CRASH.atUs }], true],
  ["the quiz's intervention and one more", [CRASH, LATER], false],
])("the quiz's scenario and seed with %s are told from its run", (_name, inputs, isOther) => {
  const hash = `${HASH}&do=1.51:kill:n1`;
  benchStore.setState({ hash });
  runStore.setState(({ assigns }) => ({ assigns: { ...assigns, timeline: { inputs } } }));
  const { subject } = recordingSession();
  const session = {
    ...subject,
    linkHash: () => HASH,
    client: { inputs: () => inputs, settings: () => ({}) },
  };
  const Panel = () => useQuizInterventions() ?? <OtherRunNote />;
  render(
    <SessionProvider session={session}>
      <Panel />
    </SessionProvider>,
  );
  expect(screen.queryByRole("button", { name: "Open the quiz’s run" }) !== null).toBe(isOther);
  expect(addressOfHash(benchStore.getState().hash, runStore).inputs).toEqual(isOther ? [CRASH] : inputs);
});

test.each([
  ["other parameters", "&set=nodes:3", { parameters: { nodes: 7 } }, true],
  ["a parameter that the quiz has not", "", { parameters: { nodes: 7 } }, true],
  ["a seeded bug", "", { defects: ["no_fencing"] }, true],
  [
    "the same parameters in another order",
    "&set=nodes:3;lossy:true",
    { parameters: { lossy: true, nodes: 3 } },
    false,
  ],
  [
    "its features in another order",
    "&with=security+serving",
    { parameters: { with: "serving+security" } },
    false,
  ],
  ["a default that the quiz's link spells out", "&set=nodes:5", {}, false],
  ["a retired parameter in a stored draft", "&set=edition:5", {}, false],
])("the quiz's scenario and seed with %s", (_name, ofQuiz, settings, isOther) => {
  show("two-halves", 0, { parameterSpecs: [{ name: "nodes", initial: 5 }] });
  benchStore.setState({ hash: HASH + ofQuiz });
  // The course's link says nothing of the run behind it.
  const session = { linkHash: () => "#/course", client: { settings: () => settings } };
  expect(otherQuizRun(session)).toBe(isOther ? HASH + ofQuiz : undefined);
});

test("sharing the quiz link asks for persistent storage, and showing its QR code does not", async () => {
  persistenceStore.setState(persistenceStore.getInitialState());
  await import("#dashboard/parts/widgets/qr-code.tsx");
  mount(() => <LinkTab />);
  await waitFor(() => expect(benchStore.getState().sent).toHaveLength(1));
  expect(persistenceStore.getState().hasAsked).toBe(false);
  fireEvent.click(screen.getByRole("button", { name: "Copy the quiz link" }));
  expect(persistenceStore.getState().hasAsked).toBe(true);
});

test("no quiz link is offered on another run", () => {
  show("supervision-basics", 0);
  mount(() => <LinkTab />);
  expect(screen.getAllByRole("button").map(({ textContent }) => textContent)).toEqual([
    "Open the quiz’s run",
    "Use this run",
  ]);
});

test("after a reveal the run plays up to the quiz's next question, and on after its last", async () => {
  const { subject: session, calls } = recordingSession();
  for (const question of sheet.questions) await playOn({ session }, question);
  expect(calls).toEqual([
    ["goOn", 1_800_000, false],
    ["transport", { kind: "play" }],
  ]);
});

test.each([
  ["Teach", { teachOpen: true }],
  ["the presentation", { display: { ...INITIAL_UI.display, frame: "present" } }],
])("on the course's first page, %s gets the quiz's run instead of the placeholder", (_name, tool) => {
  show("supervision-basics", 0);
  location.hash = "#/course";
  uiStore.setState({ course: {} });
  const Home = () => void useTeachOnCourseHome();
  const calls = mount(() => <Home />);
  uiStore.setState(tool);
  expect(calls).toEqual([["returnTo", HASH, undefined]]);
});

test("each class's tallies are stored once, and give a row for each answer", () => {
  const tally = tallyOf(1, sheet.questions[0], [1, 1, 0]);
  for (const code of ["A", "B", "A", "C"]) keepTallies(code, [tally]);
  deleteTallies("C");
  expect(JSON.parse(localStorage.getItem("mabeam.tallies"))).toMatchObject([
    { code: "A", tallies: [tally] },
    { code: "B" },
  ]);
  expect(rowsOfTallies([tally]).slice(1)).toEqual([
    ["1", "Who?", "n1", "", "1", "3"],
    ["1", "Who?", "n2", "yes", "2", "3"],
  ]);
});

test.each([
  ["cut off", '[{"code":"A","timeMs":1,"tall', ["B"]],
  ["of another form", '{"version":2}', ["B"]],
  ["partly damaged", '[null,{"code":"A","timeMs":1,"tallies":[]}]', ["B", "A"]],
])("stored tallies that are %s are set aside before the next class writes", (_name, text, codes) => {
  fakeStorage({ "mabeam.tallies": text });
  historyStore.setState([], true);
  keepTallies("B", []);
  keepTallies("B", []);
  expect(JSON.parse(localStorage.getItem("mabeam.tallies")).map(({ code }) => code)).toEqual(codes);
  expect(unreadableTexts()).toEqual([text]);
});

test.each([
  ['{"title":"Cut', true],
  ['{"title":"Kept","questions":7}', true],
  ['{"questions":[null]}', true],
  ['{"title":"Of an older release"}', false],
  [null, false],
])("the stored drafts %s are set aside: %s", (text, isSetAside) => {
  fakeStorage(text === null ? {} : { "mabeam.teach": text });
  benchStore.setState({ title: "New" });
  benchStore.setState({ title: "Newer" });
  expect(unreadableTexts()).toEqual(isSetAside ? [text] : []);
});
