// "Tune it yourself" on the real session and hosts: the rivals, the scores, a move in the past, and the link.
// @vitest-environment happy-dom

import { expect, test } from "vitest";
import { readResource } from "#api/node/resources.ts";
import { readClients } from "#scenarios/serving/read-clients.ts";
import { openLivePage } from "#testing/testkit/live-page.tsx";
import { CompareHost } from "#worker/compare-host.ts";
import { runStore } from "../../../../state/hooks.ts";
import { specOfHash } from "../../../../state/run-spec.ts";
import { moveTo, ROUND } from "../../view/challenge/rules.ts";
import { rivalsOf, scoreOf } from "../../view/challenge/score.ts";
import { moveSlider, openSpecOf, restartRound } from "./commands.ts";
import { verdictOf } from "./round-screen.tsx";

const END_US = ROUND.endS * 1e6;
const challenge = () => runStore.getState().assigns.overview.data.challenge;

/** Training is slowed down, because it takes time and has no part in a round. */
async function openRound() {
  const page = await openLivePage("platform", 1_000, {
    isDrawn: false,
    msPerReading: 0.05,
    set: { examplesPerTask: 16 },
  });
  const { rules, round } = challenge();
  expect(round).toBeNull();
  await restartRound(page.session, rules);
  await page.seek(ROUND.startS * 1e6);
  const move = async (value) => {
    let isDone = false;
    void moveSlider(page.session, rules, value).then(() => (isDone = true));
    do await page.pass(100);
    while (!isDone);
    await page.pass(100);
  };
  return { ...page, rules, move };
}

test("a player who prepares wins at a price, one who is slow loses, and the link gives the same score", async () => {
  const { session, seek, run, rules, move } = await openRound();
  const before = readClients(run().world.nodes);
  await move(14);
  expect(challenge().round.value).toBe(14);
  await seek(END_US);
  const after = readClients(run().world.nodes);
  await seek(END_US + 1e6);
  expect(challenge().round.seconds.at(-1).atS).toBe(ROUND.endS);
  const you = scoreOf(challenge().round.seconds, ROUND.endS);
  expect(you.lost).toBe(after.late + after.failed - before.late - before.failed);

  const linked = specOfHash(session.linkHash(), runStore);
  const reacting = {
    ...linked,
    inputs: rules.script.toSpliced(2, 0, { atUs: (ROUND.surgeS + 4) * 1e6, action: moveTo(rules, 14) }),
  };
  const host = new CompareHost({
    clock: () => 0,
    loadResource: async (name) => readResource(name),
  });
  const specs = [...rivalsOf(linked, rules), linked, reacting];
  const scoreUntil = async (at: number, untilS: number) => {
    const request = { id: String(at), variant: specs[at], fromS: 0, untilS, hasDetails: true };
    const { seconds } = (await host.advanceVariant(request)).value;
    return scoreOf(
      seconds.map(({ details }) => details.traffic),
      ROUND.endS,
    );
  };
  expect(await scoreUntil(0, 3)).toBeUndefined();
  const [agents, untuned, replayed, slow] = await Promise.all(
    specs.map((_, at) => scoreUntil(at, ROUND.endS)),
  );
  expect(replayed).toEqual(you);
  expect(untuned.lost).toBeGreaterThan(3 * agents.lost);
  expect(verdictOf({ you, agents, untuned })).toMatchObject({
    title: "You beat the agents.",
    detail: expect.stringContaining(`took ${you.quietMs - untuned.quietMs}\u00a0ms longer`),
  });
  expect(verdictOf({ you: slow, agents, untuned }).title).toBe("The agents win.");
  // The surge and its backlog are no part of the quiet times.
  expect(untuned.quietMs).toBeLessThan(rules.objectiveMs / 2);
}, 600_000);

test("a move in the past keeps the surge, the rivals get faults but no values, and a round without its surge has no result", async () => {
  const { session, seek, pass, rules, move } = await openRound();
  await seek(4e6);
  await move(8);
  await seek(3e6);
  expect(challenge().round.value).toBe(2);
  await move(5);
  expect(session.client.inputs()).toEqual(
    rules.script.toSpliced(1, 0, { atUs: 3_000_001, action: moveTo(rules, 5) }),
  );
  await seek(4e6);
  expect(challenge().round).toMatchObject({ value: 5, isIntact: true });

  const crash = { kind: "crash_node", target: "n5" };
  await session.act(crash);
  await session.act({ kind: "force", target: rules.variable.name, value: 9 });
  await pass(100);
  const inputs = rules.script.toSpliced(1, 0, { atUs: 4_000_001, action: crash });
  expect(rivalsOf(openSpecOf(session), rules)).toMatchObject(
    ["on", "off"].map((tuning) => ({ seed: 42, inputs, parameters: { tuning } })),
  );

  await session.transport({ kind: "fork" });
  await seek(ROUND.surgeS * 1e6);
  expect(challenge().round.isIntact).toBe(false);
}, 600_000);
