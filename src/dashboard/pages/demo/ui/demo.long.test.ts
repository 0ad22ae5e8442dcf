// The demo's script on the real session and run host, with a manual clock: what it promises has to happen in the run.
// @vitest-environment happy-dom

import { expect, test } from "vitest";
import { readLosses } from "#analysis/cluster/losses.ts";
import { incidentText } from "#analysis/incident/cards.ts";
import { readBand } from "#analysis/variants/band.ts";
import { DAY } from "#analysis/variants/day.ts";
import { createPrng } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { readTeam } from "#mabeam/platform/index.ts";
import { pixelsOf } from "#ml/drawing.ts";
import { scriptedDigits } from "#testing/testkit/scripted-digits.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { loadRecording } from "../../../parts/variants/recording.ts";
import { runStore, uiStore } from "../../../state/hooks.ts";
import { specOfHash } from "../../../state/run-spec.ts";
import { CAPTIONS } from "./captions.ts";
import { newestInput } from "./facts.ts";
import { DAY_END_US, SCENES, SUBJECT_PAGES } from "./scenes.ts";
import { openDemo, TICK_MS } from "./testkit/open-demo.ts";

const LEFT_ALONE = 0;
const AFTERWARDS_US = 6_000_000;
const WORDS_MAX = 320;
const WORDS_PER_SECOND = 4;
const JARGON = /stage|probation|p95|quorum|holdback|hyperparam|\w_\w|undefined|NaN|null/i;

const readingIn = ({ prediction }) => String(prediction.watched?.answer?.result);

/** With any other seed than `LEFT_ALONE`, a visitor draws a digit and presses each button, each after a random time. */
async function watchDemo({ session, director, tick }, seed) {
  const prng = createPrng("visitor", seed);
  const { digit, strokes } = scriptedDigits(100)[seed % 100];
  const drawing = { kind: "watch_prediction", target: "network", request: JSON.stringify(pixelsOf(strokes)) };
  const seen = {};
  let ms = 0;
  for (; seen.end === undefined && ms < 400_000; ms += TICK_MS) {
    const [scene, facts] = await tick();
    if (facts === undefined || director.progress.getState().isOpening) continue;
    seen[scene.id] ??= { scene, captions: [], all: [], obeysMs: ms + TICK_MS * (2 + prng.nextBelow(13)) };
    const own = seen[scene.id];
    own.captions.push(CAPTIONS[scene.id](facts));
    own.all.push(facts);
    own.facts = facts;
    own.page = runStore.getState().assigns[SUBJECT_PAGES[scene.subject]];
    const staysWrong =
      scene.id === "answer" &&
      own.all.slice(-5).every((one) => scene.isOver(one) && readingIn(one) !== String(digit));
    if (seed !== LEFT_ALONE && staysWrong)
      own.hasTaught ??= await session.act({ ...drawing, kind: "label_example", label: digit });
    // The day is the same for every visitor, so only the demo that is left alone plays all of it.
    if (seed !== LEFT_ALONE && scene.id === "day" && own.all.length === 1) director.turn(1);
    if (seed === LEFT_ALONE || ms !== own.obeysMs || !scene.ask) continue;
    if (scene.id === "draw") await session.act(drawing);
    else director.turn(1);
  }
  const sample = seen.draw.facts.prediction.inputs.examples[0].actual;
  return { seen, seconds: ms / 1_000, digit: seed === LEFT_ALONE ? sample : digit };
}

const wordsOf = (text) => text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
const phrasesOf = (text) =>
  wordsOf(text).flatMap((_, at, words) => (at < 2 ? [] : words.slice(at - 2, at + 1).join(" ")));
const sizesIn = ({ clients }) => [...new Set(clients.queues.flatMap((queue) => queue?.concurrency ?? []))];
const isDigitLost = ({ prediction: { watched } }) => watched.isSilent || watched.answer?.servedBy === null;

/** Every sentence that appears counts, also one that another replaces. */
function expectReadable(seen) {
  const texts = Object.values(seen).map(({ scene, captions, all }) => {
    const text = [...new Set(captions.flatMap((caption) => caption.split(/(?<=[.?]) /)))].join(" ");
    if (scene.id !== "end")
      expect(wordsOf(text).length / scene.seconds, text).toBeLessThanOrEqual(WORDS_PER_SECOND);
    const told = scene.hasCards
      ? all.flatMap(({ incident }) => (incident ? phrasesOf(incidentText(incident)) : []))
      : [];
    expect.soft(phrasesOf(text).filter((phrase) => told.includes(phrase))).toEqual([]);
    return text;
  });
  const script = texts.join(" ");
  expect.soft(wordsOf(script).length).toBeLessThanOrEqual(WORDS_MAX);
  for (const term of ["Elixir", "OTP", "supervisor", "registry"]) expect(script).toContain(term);
  expect(script).not.toMatch(JARGON);
  // Figures belong to the cards and the pictures. A caption names only the batch sizes that were voted on.
  expect(new Set(script.match(/\d+/g))).toEqual(new Set(["16", seen.reason.facts.decision.changes[0].to]));
}

function expectQuietSteps(
  { alone, answer, team, supervisor, registry, roadmap, weigh, contest, surge },
  digit,
) {
  // The model misreads a few drawings. Teaching it, as the caption advises, must then help.
  expect.soft(readingIn((answer.hasTaught ? surge : answer).facts)).toBe(String(digit));

  expect.soft(team.page.data.team.rows).toHaveLength(10);
  expect
    .soft(team.page.data.team)
    .toMatchObject({ sendsModels: true, arrows: expect.arrayContaining([expect.anything()]) });
  expect.soft(alone.page.together.accuracy).toBeLessThan(0.35);
  expect.soft(team.page.together.accuracy).toBeGreaterThan(0.7);
  expect.soft(roadmap.page.page).toBe("roadmap");

  const { restart, incident, figures } = supervisor.facts;
  expect.soft([restart.isAgent, incident.impact.failed, figures.running]).toEqual([true, 0, 10]);
  expect.soft(supervisor.page.crash.exited[0].label).toBe(restart.process);
  expect.soft(registry.page.chosen).toMatchObject({ label: restart.process, holder: { pid: restart.pid } });

  expect.soft(weigh.all.some((facts) => sizesIn(facts).includes(16) && sizesIn(facts).length > 1)).toBe(true);
  const { decision } = contest.facts;
  expect
    .soft(decision)
    .toMatchObject({ outcome: "rejected", decidedBy: "protocol", tally: { for: 4, against: 6 } });
  expect.soft(contest.page.data.shown.number).toBe(decision.proposal);
  expect.soft(contest.captions.at(-1)).toContain("The agents disagree");
  expect.soft(sizesIn(contest.facts)).not.toContain(16);
  expect.soft([supervisor, weigh, contest, surge].flatMap(({ all }) => all).some(isDigitLost)).toBe(false);
}

function expectSecondSurge({ again, reflex }) {
  const { inputs, incident } = reflex.facts;
  const surges = inputs.filter(({ action }) => action.kind === "set_inference_load");
  const [first, , second] = inputs.filter(({ action }) => action.kind.endsWith("_inference_load"));
  expect.soft(surges.filter(({ action }) => action.requests === 1_000)).toEqual([first, second]);
  expect.soft(again.captions[0]).toContain("pre-approved");
  expect.soft(reflex.captions.at(-1)).toContain("No trial or vote");
  expect.soft(Math.max(...sizesIn(again.all[0]))).toBeLessThan(Math.min(...sizesIn(reflex.facts)));
  const marks = incident.timeline.marks.filter(({ fromUs }) => fromUs >= second.atUs);
  expect.soft([...new Set(marks.map(({ kind }) => kind))]).toEqual(["move"]);
  expect.soft(marks[0].fromUs - second.atUs).toBeLessThan(500_000);
  const lostIn = (isWanted) =>
    sumBy(incident.timeline.seconds.filter(isWanted), (one) => one.failed + one.late);
  const isSecond = ({ atS }) => atS * 1e6 > second.atUs;
  expect.soft(lostIn(isSecond)).toBeLessThan(lostIn((one) => !isSecond(one)) / 2);
  expect(CAPTIONS.reflex({ ...reflex.facts, incident: again.all[0].incident })).not.toContain("controller");
}

function expectIncidentSteps({
  overload,
  trial,
  vote,
  election,
  log,
  recovery,
  reason,
  reflex,
  rewind,
  past,
}) {
  expect.soft(overload.facts.clients.queues.some((queue) => queue?.failedShare > 0)).toBe(true);
  expect.soft(Math.max(...trial.all.map((facts) => sizesIn(facts).length))).toBeGreaterThan(2);

  const { leader, decision } = vote.all[0];
  const crash = newestInput(past.facts.inputs, "crash_node");
  expect.soft([decision.outcome, crash.action.target]).toEqual(["open", leader]);
  expect.soft(vote.captions[0]).toContain("Time is stopped");
  expect.soft(election.all.some((facts) => facts.leader === undefined)).toBe(true);
  expect.soft([leader, undefined]).not.toContain(log.facts.leader);
  expect.soft(log.facts.decision).toMatchObject({ proposal: decision.proposal, outcome: "accepted" });
  expect.soft(log.facts.decision.atUs).toBeGreaterThan(crash.atUs);
  // The proposal is in the old leader's term, and its acceptance in the new one's.
  const terms = log.page.log.columns.flatMap(({ proposal, term }) => (proposal === null ? [] : term));
  expect.soft(terms.at(-1)).toBeGreaterThan(terms[0]);
  expect.soft(log.page.log.story.vote?.outcome).toBe("accepted");

  const { incident, clients, figures } = recovery.facts;
  expect
    .soft([incident.status, incident.timeline.bars.length, clients.failed, figures.running])
    .toEqual(["fixed", 2, 0, 10]);
  expect.soft(recovery.captions.at(-1)).toMatch(/^Fixed: the agents chose .* above the traffic/);
  // The accepted size was faster than the old one in its trial, and nobody voted against it.
  const { shown, findings } = reason.page.data;
  expect.soft([shown.number, shown.against]).toEqual([decision.proposal, 0]);
  expect.soft(reason.captions.at(-1)).toContain("every interest gains");
  expect.soft(findings.pooled.after).toBeLessThan(findings.pooled.before);
  expect.soft(past.all[0].nowUs).toBe(incident.impact.worstUs);
  expect.soft(past.all[0].clients.failed).toBeGreaterThan(0);
  expect.soft(rewind.all[0].nowUs).toBe(reflex.facts.nowUs);

  // A caption claims nothing that did not happen.
  expect(CAPTIONS.contest(log.facts)).not.toContain("disagree");
  expect(CAPTIONS.vote(log.facts)).not.toContain("middle of");
  expect(
    CAPTIONS.recovery({ ...log.facts, lastSecond: { sent: 1_000, capacity: 385, failed: 0 } }),
  ).not.toContain("above");
}

/** The last screen rests on the end of the recorded day, on which the agents have lost less than any fixed size. */
async function expectAgentsToWin({ session, director, tick, run }) {
  // Space pauses the demo and lets it go on, which must not play beyond the end.
  for (let presses = 0; presses < 3; presses++) {
    director.togglePause();
    await tick();
    expect([run().world.nowUs, uiStore.getState().lens]).toEqual([DAY_END_US, "tuning"]);
  }
  const spec = specOfHash(session.linkHash(), runStore);
  expect(spec.inputs).toEqual([]);
  const recording = await loadRecording(spec);
  const { variable, path } = runStore.getState().assigns.tuning.data;
  const question = { ...recording, variable: variable.name, chosen: null, untilS: DAY.seconds };
  const { best, isComplete } = readBand(question, recording.records);
  expect([isComplete, path.length > 3]).toEqual([true, true]);
  expect(readLosses(run().world).lost).toBeLessThan(0.6 * best.lost);
}

/** Presses Back, and resolves to the scene and the facts once the demo has arrived. */
async function goBack({ director, tick }) {
  const { waits } = director.progress.getState();
  director.turn(-1);
  while (director.progress.getState().waits === waits) await tick();
  return tick();
}

/** From the scene "vote" to "rewind". A visitor who presses Next at once still has time to read the result. */
async function skipToRewind({ director, tick }) {
  director.progress.setState({ isAutomatic: true });
  let resultMs = 0;
  for (
    let [scene, facts] = await tick(), pressedIn = "";
    scene.id !== "rewind";
    [scene, facts] = await tick()
  ) {
    if (pressedIn !== scene.id) director.turn(1);
    pressedIn = scene.id;
    if (
      scene.id === "recovery" &&
      facts.incident.status === "fixed" &&
      facts.nowUs === (await tick())[1].nowUs
    )
      resultMs += 2 * TICK_MS;
  }
  expect(resultMs).toBeGreaterThanOrEqual(3_000);
}

// With the third seed, a burst of requests slows all nodes during the trial of the visitor's proposal. With the fourth, the surge
// meets a routine vote.
test.each(testSeeds([LEFT_ALONE, 23_009, 910_007, 920_006, 980_008], 10))(
  "the demo's story happens, and its captions say so (seed %i)",
  async (seed) => {
    const demo = await openDemo(seed % 2 === 0 ? 2 : 1);
    const { seen, seconds, digit } = await watchDemo(demo, seed);
    expect(Object.keys(seen)).toEqual(SCENES.map(({ id }) => id));
    expectReadable(seen);
    expect.soft(seconds).toBeGreaterThan(seed === LEFT_ALONE ? 150 : 90);
    expect.soft(seconds).toBeLessThan(180);
    expect(demo.run().checks.firstViolation).toBeUndefined();
    expectQuietSteps(seen, digit);
    expectIncidentSteps(seen);
    expectSecondSurge(seen);
    if (seed === LEFT_ALONE) await expectAgentsToWin(demo);

    // Back plays the day again, and then opens the landing run as the visitor left it.
    const [replayed, { nowUs }] = await goBack(demo);
    expect([replayed.id, nowUs < DAY_END_US / 4]).toEqual(["day", true]);
    const [earlier, restored] = await goBack(demo);
    const { inputs, nowUs: leftUs, lastSecond } = seen.rewind.all[0];
    expect([earlier.id, restored]).toMatchObject(["rewind", { inputs, nowUs: leftUs, lastSecond }]);
    expect(demo.run().checks.firstViolation).toBeUndefined();

    // A visitor who stays in this run goes on getting answers.
    demo.director.resumeRun();
    for (
      let [, facts] = await demo.tick();
      facts.nowUs < leftUs + AFTERWARDS_US;
      [, facts] = await demo.tick()
    )
      expect(isDigitLost(facts), JSON.stringify(facts.inputs.slice(1))).toBe(false);
    if (seed !== LEFT_ALONE) return;

    // Going back takes back the later actions, and stops the captions from moving on.
    const kinds = ["watch_prediction", "kill_process", "propose", "set_inference_load", "crash_node"];
    for (const [id, count] of Object.entries({ recovery: 5, vote: 4 })) {
      const [scene, facts] = await goBack(demo);
      expect([scene.id, facts.inputs.map(({ action }) => action.kind)]).toEqual([id, kinds.slice(0, count)]);
    }
    expect((await demo.tick())[1].decision.outcome).toBe("open");
    expect(demo.director.progress.getState().isAutomatic).toBe(false);
    await skipToRewind(demo);
  },
  // It only ends a test that hangs.
  600_000,
);

test.for(["waits", "skips ahead"])(
  "a proposal that meets a vote of the agents is repeated, if the visitor %s",
  { timeout: 600_000 },
  async (pace) => {
    const { session, director, tick, run } = await openDemo(2);
    director.progress.setState({ isAutomatic: false });
    let pressedIn = "";
    async function goTo(id, isPressing) {
      for (let ticks = 0; ticks < 200; ticks++) {
        const [scene, facts] = await tick();
        if (scene.id === id) return facts;
        if (facts === undefined || pressedIn === scene.id || !isPressing(scene, facts)) continue;
        pressedIn = scene.id;
        director.turn(1);
      }
    }
    await goTo("propose", () => true);
    const isOpen = ({ state, changes }) => state === "open" && changes[0].variable === "inference_batch_size";
    // The steps are short, so that the vote is still open when the proposal arrives.
    while (!readTeam(run().world.nodes).proposals.some(isOpen)) {
      await session.transport({ kind: "seek", us: run().world.nowUs + 20_000 });
      await tick();
    }
    const { inputs, decision } = await goTo(
      "contest",
      (scene, facts) => scene.id === "propose" || pace === "skips ahead" || scene.isOver(facts),
    );
    expect(
      inputs.filter(({ action }) => action.kind === "propose"),
      JSON.stringify(decision),
    ).toHaveLength(2);
    expect(decision.tally).toEqual({ for: 4, against: 6 });
  },
);

test("on a slow device the last scene does not wait for the day, which plays to its end in it", async () => {
  const { step } = SCENES.find(({ id }) => id === "day");
  const { director, tick, run } = await openDemo(1, { step, hash: "", startsUs: [] });
  director.progress.setState({ isAutomatic: true });
  while (director.progress.getState().isOpening) await tick();
  let ms = 0;
  while ((await tick())[0].id === "day") ms += TICK_MS;
  expect(run().world.nowUs).toBeLessThan(DAY_END_US);
  expect(ms).toBeLessThanOrEqual(13_000);
  while (runStore.getState().assigns.run.playing && run().world.nowUs <= DAY_END_US) await tick();
  expect(run().world.nowUs).toBe(DAY_END_US);
}, 600_000);

test("a paused demo waits, and so does one that a speaker has turned", { timeout: 600_000 }, async () => {
  const { session, director, tick } = await openDemo(1);
  async function sceneAfter(seconds) {
    for (let ms = 0; ms < 1_000 * seconds; ms += TICK_MS) await tick();
    return (await tick())[0].id;
  }
  while (director.progress.getState().isOpening) await tick();
  // This scene's run stands still anyway.
  director.togglePause();
  expect(await sceneAfter(12)).toBe("alone");
  director.togglePause();
  expect(await sceneAfter(9)).toBe("team");
  await session.transport({ kind: "pause" });
  expect(await sceneAfter(12)).toBe("team");
  director.takeOver(1);
  expect(await sceneAfter(14)).toBe("draw");
});

test.each(["turn", "takeOver"])(
  "a press that meets the demo's own turn skips no scene, and the next one counts: %s",
  async (press) => {
    const { director, tick } = await openDemo(1);
    // The demo opens another run for this scene, so its own turn takes a while.
    while ((await tick())[0].id !== "draw");
    expect(director.progress.getState().isOpening).toBe(true);
    director[press](1);
    while (director.progress.getState().isOpening) await tick();
    for (let ticks = 0; ticks < 6; ticks++) expect((await tick())[0].id).toBe("draw");
    director[press](1);
    for (let ticks = 0; ticks < 6; ticks++) await tick();
    expect((await tick())[0].id).toBe("answer");
  },
  600_000,
);

test("the demo ends when the visitor opens another run, and leaves that run alone", async () => {
  const { session, director, tick } = await openDemo(1);
  for (let ticks = 0; ticks < 4; ticks++) await tick();
  const link = { scenario: "platform", seed: 7, lens: "overview", selection: null, inputs: [] };
  void session.openLink({ ...link, atUs: 0, untilUs: null, speed: 2 }, false);
  for (let ticks = 0; ticks < 6; ticks++) {
    director.turn(1);
    await tick();
  }
  director.close();
  await tick();
  expect(runStore.getState().assigns.run).toMatchObject({ seed: 7, nowUs: 0, playing: false, speed: 2 });
  expect(await director.wasReplaced).toBe(true);
});
