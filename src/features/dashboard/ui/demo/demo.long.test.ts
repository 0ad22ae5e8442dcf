// The demo's script on the real session and run host, with a manual clock: what it promises has to happen in the run.
// @vitest-environment happy-dom

import { expect, onTestFinished, test, vi } from "vitest";
import { openLivePage } from "../../../../dev/testkit/live-page.tsx";
import { scriptedDigits } from "../../../../dev/testkit/scripted-digits.ts";
import { testSeeds } from "../../../../dev/testkit/seeds.ts";
import { createPrng } from "../../../../engine/base/index.ts";
import { pixelsOf } from "../../../../platform/drawing.ts";
import { differenceStore } from "../../../../web/compare/untuned-store.ts";
import { runStore, uiStore } from "../../../../web/state/hooks.ts";
import { createDirector } from "./director.ts";
import { factsOf, newestInput } from "./facts.ts";
import { SCENES } from "./scenes.ts";

const TICK_MS = 500;
const LEFT_ALONE = 0;
const AFTERWARDS_US = 6_000_000;
const JARGON = /Raft|OTP|stage|roadmap|node|quorum|holdback|hyperparam|\w_\w|undefined|NaN|null/i;

async function openDemo() {
  const { session, pass, run } = await openLivePage("platform", 1_000, {
    isDrawn: false,
    // Work that takes no time gets no checkpoints, so each rewind would replay the whole run.
    msPerReading: 0.05,
  });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  uiStore.setState({ demoOpen: true });
  const director = createDirector(session);
  onTestFinished(() => {
    director.close();
    uiStore.setState({ demoOpen: false });
    vi.useRealTimers();
    differenceStore.setState(null, true);
  });
  const tick = async () => {
    await pass(TICK_MS);
    await vi.advanceTimersByTimeAsync(TICK_MS);
    return [SCENES[director.progress.getState().index], factsOf(runStore.getState())];
  };
  return { session, director, tick, run };
}

/** What repeats a failure, and what the agents did last. */
function planOf({ inputs }) {
  const lines = runStore.getState().assigns.run.narration.slice(-16);
  return [
    ...inputs.map(({ atUs, action }) => `${atUs} ${JSON.stringify(action)}`),
    ...lines.map(({ atUs, text }) => `${atUs} ${text}`),
  ].join("\n");
}

function digitErrorIn({ prediction: { watched }, nowUs }) {
  const isError = watched?.isSilent || watched?.answer?.servedBy === null;
  return isError ? `${watched.answer?.status} at ${nowUs} µs` : undefined;
}

/** With any other seed than `LEFT_ALONE`, a visitor draws a digit and does what is asked, each after a random time. */
async function watchDemo({ session, tick }, seed) {
  const prng = createPrng("visitor", seed);
  const { digit, strokes } = scriptedDigits(100)[seed % 100];
  const drawing = { kind: "watch_prediction", target: "network", request: JSON.stringify(pixelsOf(strokes)) };
  const seen = {};
  let ms = 0;
  for (; seen.end === undefined && ms < 400_000; ms += TICK_MS) {
    const [scene, facts] = await tick();
    if (facts === undefined) continue;
    seen[scene.id] ??= { captions: [], errors: [], obeysMs: ms + TICK_MS * (2 + prng.nextBelow(16)) };
    const own = seen[scene.id];
    own.captions.push(scene.caption(facts, null).replaceAll("\u00a0", " "));
    own.facts = facts;
    own.errors.push(digitErrorIn(facts));
    const action = scene.id === "draw" ? drawing : scene.ask?.(facts);
    if (seed !== LEFT_ALONE && ms === own.obeysMs && action)
      await (action.seekUs ? session.transport({ kind: "seek", us: action.seekUs }) : session.act(action));
    // The chart says this, and it is not drawn here.
    if (scene.id === "untuned") differenceStore.setState("It has caught up.", true);
  }
  const sample = seen.draw.facts.prediction.inputs.examples[0].actual;
  return { seen, seconds: ms / 1_000, digit: seed === LEFT_ALONE ? sample : digit };
}

/** From the scene "force" and back to it. A visitor who presses Next at once still reads that the rollback helped. */
async function skipToRewind({ director, tick }) {
  director.progress.setState({ isAutomatic: true });
  const captions = [];
  for (
    let [scene, facts] = await tick(), pressedIn = "";
    scene.id !== "rewind";
    [scene, facts] = await tick()
  ) {
    if (pressedIn !== scene.id) director.turn(1);
    pressedIn = scene.id;
    captions.push(scene.caption(facts, null));
  }
  expect(captions.filter((caption) => caption.includes("That helped")).length * TICK_MS).toBeGreaterThan(
    3_000,
  );
  director.turn(-1);
  for (let i = 0; i < 12; i++) await tick();
}

test.each(testSeeds([LEFT_ALONE, 23_009], 10))(
  "the demo's story happens, and its captions say so (seed %i)",
  async (seed) => {
    const demo = await openDemo();
    const { seen, seconds, digit } = await watchDemo(demo, seed);
    const said = (id) => [...new Set(seen[id].captions)].join("\n");
    expect(Object.keys(seen)).toEqual(SCENES.map(({ id }) => id));
    expect(seconds).toBeGreaterThan(seed === LEFT_ALONE ? 150 : 90);
    expect(seconds).toBeLessThan(180);
    expect(Object.keys(seen).map(said).join("\n")).not.toMatch(JARGON);
    expect(demo.run().checks.firstViolation).toBeUndefined();

    // The model misreads a few drawings. The caption must then say that it is unsure.
    const unsure = seed === LEFT_ALONE ? "" : "|but is only .* press “Wrong";
    expect(seen.answer.captions.at(-1)).toMatch(new RegExp(`reads it as ${digit},${unsure}`));
    expect(said("contest")).toMatch(
      /^Headroom rises .*, but .* Fast answers: 6 against\. Headroom for a surge: 4 for\. A batch size of 16 was not accepted\.$/,
    );
    const sizesIn = (id) => [
      ...new Set(seen[id].facts.clients.queues.flatMap((queue) => queue?.concurrency ?? [])),
    ];
    expect(sizesIn("contest")).not.toContain(16);
    const { objectiveMs, queues } = seen.overload.facts.clients;
    const overloadedMs = Math.min(...queues.flatMap((queue) => queue?.p95Ms ?? []));
    expect(seen.overload.captions.at(-1)).toMatch(/\d{3} are waiting, and requests have begun to fail/);
    expect(overloadedMs).toBeGreaterThan(objectiveMs);
    expect(said("trial")).toMatch(/trying several values at once: \d+ on n\d, \d+ on n\d/);
    expect(seen.trial.captions.at(-1)).toMatch(/tried a batch size of \d+ on n\d only\. There /);

    const { leader, episode } = seen.vote.facts;
    expect(episode.vote.state).toBe("open");
    expect(said("vote")).toContain(
      `a batch size of ${episode.vote.candidate} for all machines. Machine ${leader}`,
    );
    const crash = newestInput(seen.end.facts.inputs, "crash_node");
    const kept = seen.kept.facts;
    expect(crash.action.target).toBe(leader);
    expect(kept.leader).not.toBe(leader);
    expect(kept.episode.vote.openedUs).toBe(episode.vote.openedUs);
    expect(kept.episode.vote.decided.atUs).toBeGreaterThan(crash.atUs);
    expect(said("election")).toContain("nobody counts the votes");
    expect(said("decision")).toContain("The decision survived");
    expect(seen.kept.captions.at(-1)).toMatch(/so the change stays.*no request fails\. 10 of 10 agents/);
    expect(seen.kept.captions.at(-1).includes("found no harm")).toBe(
      kept.episode.vote.watches.at(-1).verdict === "harmless",
    );
    expect(sizesIn("kept")).toContain(Number(episode.vote.candidate));
    expect(kept.clients.p95Ms).toBeLessThan(overloadedMs);

    expect(said("harm")).toMatch(/forced a batch size of 1\..*of the requests fail/);
    expect(seen.undone.captions.at(-1)).toMatch(/undid it by itself.*That helped.*no request fails/);
    const failing = (id) => seen[id].captions.filter((caption) => caption.includes("of the requests fail"));
    expect(failing("undone")[0]).toContain("Recovery takes a moment");
    expect(sizesIn("undone")).not.toContain(1);
    const calm = ["propose", "weigh", "contest", "surge", "kept", "untuned", "force"];
    expect([...calm.flatMap((id) => seen[id].errors), seen.undone.errors.at(-1)].filter(Boolean)).toEqual([]);

    expect(uiStore.getState().lens).toBe("telemetry");
    expect(demo.run().world.nowUs).toBeLessThan(seen.undone.facts.nowUs);
    expect(said("end")).toMatch(/exactly as it was at [\d.]+ s\..*% of the requests fail/);

    // A caption claims nothing that did not happen.
    const captionOf = (id, vote) =>
      SCENES.find((scene) => scene.id === id).caption(
        { ...kept, episode: vote && { ...episode, vote } },
        null,
      );
    const early = { ...kept.episode.vote, decided: { atUs: crash.atUs - 1 } };
    for (const vote of [null, early, { ...kept.episode.vote, state: "rejected" }])
      expect(captionOf("decision", vote)).not.toContain("survived");
    for (const vote of [null, early]) expect(captionOf("undone", vote)).not.toContain("undid");

    // A visitor who stays in this run goes on getting answers.
    demo.director.resumeRun();
    const leftUs = seen.undone.facts.nowUs;
    for (
      let [, facts] = await demo.tick();
      facts.nowUs < leftUs + AFTERWARDS_US;
      [, facts] = await demo.tick()
    )
      if (facts.nowUs >= leftUs) expect(digitErrorIn(facts), planOf(facts)).toBeUndefined();
    if (seed !== LEFT_ALONE) return;

    // Going back takes back the later actions, and stops the captions from moving on.
    for (const [id, kinds] of [
      ["rewind", ["watch_prediction", "propose", "set_inference_load", "crash_node", "force"]],
      ["force", ["watch_prediction", "propose", "set_inference_load", "crash_node"]],
      ["vote", ["watch_prediction", "propose", "set_inference_load"]],
    ]) {
      demo.director.turn(-1);
      for (let i = 0; i < 6; i++) await demo.tick();
      const [scene, { inputs }] = await demo.tick();
      expect([scene.id, inputs.map(({ action }) => action.kind)]).toEqual([id, kinds]);
      if (id === "force") await skipToRewind(demo);
    }
    expect((await demo.tick())[1].episode.vote.state).toBe("open");
    expect(demo.director.progress.getState().isAutomatic).toBe(false);
  },
  // It only ends a test that hangs.
  600_000,
);
