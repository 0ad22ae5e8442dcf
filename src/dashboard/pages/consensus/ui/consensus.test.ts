// @module-tag slow
// The Consensus page's buttons, columns and cards on real runs.

import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { markPress } from "#beam/world/press.ts";
import { readProposals } from "#mabeam/platform/index.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { readLane } from "#worker/views/raft-log/reading.ts";
import { PictureWidth } from "../../../parts/picture/picture.tsx";
import { createConsensusView } from "../view/consensus-view.ts";
import { crashAction, cutAction } from "./consensus-actions.ts";
import { cardsOf } from "./consensus-cards.ts";
import { ConsensusPicture } from "./consensus-picture.tsx";

const SLOW = { timeout: 120_000 };

const read = (run: Run, params = {}) =>
  createConsensusView().render(run, {} as never, params).log ?? expect.unreachable();
const told = (run: Run): string =>
  cardsOf(read(run), false)
    .flatMap(({ title, detail = [] }) => [title, detail].flat())
    .join(" ");
const pass = (run: Run, seconds: number): number =>
  run.advance(run.world.nowUs + 1e6 * seconds, Number.POSITIVE_INFINITY);
const laneOf = (run: Run, name: string | null) =>
  readLane(run.world.nodes.find((node) => node.name === name) ?? expect.unreachable(), new Map());

function press(run: Run, button: typeof crashAction, seconds: number): void {
  for (const { atUs, action } of markPress(button(read(run)).inputs))
    run.world.schedule({ atUs: run.world.nowUs + 1 + atUs, action });
  pass(run, seconds);
}

function platform(seed: number): Run {
  const run = new Run({
    ...optionsFor("platform", seed, { agentsPerNode: 1, taskEveryMs: 1_000 }),
    checks: false,
  });
  pass(run, 3);
  return run;
}

test.each([1, 42])("a vote goes through the leader's crash, at its real entries (%i)", SLOW, (seed) => {
  const run = platform(seed);
  const old = read(run).leader;
  const before = run.capture();
  press(run, crashAction, 6);
  const { columns, followed, leader, servers } = read(run);
  expect(told(run)).toMatch(
    new RegExp(
      `^The leader ${old} crashed during a vote. .* ${leader} was elected .* had the proposal. The vote survived`,
    ),
  );
  expect(columns.map(({ label }) => label).join("|")).toMatch(
    /Propose .*\|n\d leads\|.*Ballots\|(Accept|Reject) /,
  );
  expect(columns.map(({ from }) => from)).toEqual([1, ...columns.slice(0, -1).map(({ to }) => to + 1)]);
  const [opened, decided] = columns.filter(({ proposal }) => proposal === followed);
  const { entryAt } = laneOf(run, leader);
  expect(entryAt(opened.from)?.command).toMatchObject({ kind: "open", id: followed });
  expect(entryAt(columns.findLast(({ label }) => label.endsWith("leads")).from)?.kind).toBe("noop");
  expect(servers.find(({ name }) => name === old)?.matchIndex).toBeLessThan(decided.from);
  expect(read(run, { proposal: followed }).columns).toEqual(columns);
  const listed = (to: number) =>
    createConsensusView().render(run, {} as never, { list: "all", to }).lists.entries;
  const texts = [50, opened.from, decided.from, 0].flatMap(listed).map(({ text }) => text);
  expect(listed(opened.from)[0].text).toMatch(new RegExp(`^Proposal ${followed} by user: \\w+ = \\w`));
  expect(texts.filter((text) => /undefined|NaN|\[object/.test(text))).toEqual([]);
  run.restore(before);
  expect([read(run).story, run.elections.length]).toEqual([null, 1]);
});

test.each([1, 42])("two presses overwrite the entries of a cut-off leader (%i)", SLOW, (seed) => {
  const run = platform(seed);
  const old = read(run).leader;
  const staleOf = () => read(run).servers.find(({ name }) => name === old)?.stale ?? expect.unreachable();
  press(run, cutAction, 2);
  const stale = staleOf();
  const { term } = laneOf(run, old).entryAt(stale.from);
  expect(told(run)).toContain(`${old} could not commit`);
  expect(told(run)).toMatch(new RegExp(`^The leader ${old} was cut off`));
  press(run, cutAction, 2);
  expect(staleOf()).toEqual({ ...stale, isOverwritten: true });
  expect(laneOf(run, old).entryAt(stale.from)?.term).toBeGreaterThan(term);
  expect(told(run)).toContain("overwritten");
  expect(read(run).story.overlap).toBeNull();
});

test.each([1, 42])("the cards follow the visitor's proposal through a cut-off leader (%i)", SLOW, (seed) => {
  const run = platform(seed);
  press(run, cutAction, 0.05);
  expect(read(run).own).toEqual({ state: "waiting" });
  expect(told(run)).toContain("Your proposal is waiting");
  const waiting = read(run).columns.filter(({ proposal }) => proposal === read(run).followed);
  expect(waiting).toMatchObject([{ label: expect.stringMatching(/^Propose /), isCommitted: false }]);
  pass(run, 8);
  const [, deposed] = createConsensusView().render(run, {} as never, { list: "all" }).lists.terms;
  expect(deposed.untilUs).toBeGreaterThan(run.notes.at(-1).record.atUs);
  const { own, followed, story, columns } = read(run);
  const proposal = readProposals(run.world.nodes).findLast(({ by }) => by === "user");
  expect(own).toEqual({
    id: proposal.id,
    state: expect.stringMatching(/accepted|rejected/),
    isOfNewLeader: true,
  });
  expect(columns.find((column) => column.proposal === followed).from).toBeGreaterThan(
    story.election.firstIndex,
  );
  const sentence = `Your proposal went to the new leader, and the agents ${own.state} it.`;
  expect(told(run)).toContain(sentence);
  press(run, cutAction, 1);
  expect(told(run)).toMatch(new RegExp(`overwritten. ${sentence}$`));
});

test("a proposal that the app has planned is not told as the visitor's", SLOW, () => {
  const run = platform(42);
  for (const { atUs, action } of cutAction(read(run)).inputs)
    run.world.schedule({ atUs: run.world.nowUs + 1 + atUs, action: { ...action, scripted: true } });
  pass(run, 0.05);
  expect(run.notes.map(({ record }) => record.action.kind)).toContain("propose");
  expect(read(run).own).toBeNull();
});

test("the story outlasts compaction, and tells a follower's crash from a lost majority", SLOW, () => {
  const run = openRun("registers", 3, { checks: false });
  pass(run, 2);
  press(run, cutAction, 2);
  press(run, cutAction, 2);
  const [text, { story, leader, nodes }] = [told(run), read(run)];
  expect(text).toContain("overwritten");
  for (
    let second = 0;
    second < 120 && laneOf(run, leader).baseIndex < story.election.firstIndex + 50;
    second++
  )
    pass(run, 1);
  expect(laneOf(run, leader).entryAt(story.election.firstIndex)).toBeUndefined();
  expect(told(run)).toBe(text);
  expect(read(run).columns.map(({ label }) => label)).toContain(`${leader} leads`);
  const texts = nodes
    .filter((name) => name !== leader)
    .map((target) => {
      run.world.take({ kind: "crash_node", target });
      pass(run, 1);
      return told(run);
    });
  expect(texts[0]).toMatch(/^n\d crashed. The leader stayed. It reaches 4 of 5/);
  expect(texts[2]).toContain("No majority is left");
});

test("a log without proposals names its newest entries", () => {
  const run = openRun("two-halves", 1, { checks: false });
  pass(run, 1);
  expect(read(run).columns.findLast(({ isCommitted }) => isCommitted)?.label).toMatch(/^Write \d+$/);
});

test(
  "an election after the kill of the leader's root supervisor is not blamed on an earlier fault",
  SLOW,
  () => {
    const run = openRun("registers", 3, { checks: false });
    pass(run, 2);
    const { leader, nodes } = read(run);
    run.world.take({ kind: "crash_node", target: nodes.find((name) => name !== leader) });
    pass(run, 2);
    run.world.take({
      kind: "kill_process",
      target: String(laneOf(run, leader).node.initPid),
      reason: "kill",
    });
    pass(run, 2);
    expect(told(run)).toMatch(
      new RegExp(
        `^2 faults overlapped. n. down since 2.0 s; ${leader} down since 4.0 s. n. was elected at 4`,
      ),
    );
    expect(read(run).story.election.afterUs).toBeLessThan(2e6);
  },
);

test("a fault that follows the end of another is not said to overlap with it", SLOW, () => {
  const run = openRun("consensus-five", 3, { checks: false });
  pass(run, 2);
  const { leader } = read(run);
  for (const kind of ["crash_node", "restart_node", "pause_node"]) {
    run.world.take({ kind, target: leader });
    pass(run, 1);
  }
  expect(told(run)).toMatch(
    /^2 faults came in quick succession\. n. down from 2.0 s to 3.0 s; n. paused since/,
  );
});

test("overlapping faults are told with every election since the first, and with no cause", SLOW, () => {
  const run = openRun("consensus-five", 3, { checks: false });
  const take = (kind: string, target: string, seconds: number): void => {
    run.world.take({ kind, target });
    pass(run, seconds);
  };
  const won = (at: number): string => {
    const { leader, atUs } = run.elections.at(at);
    return `n${leader + 1}${at === -1 ? " was elected" : ""} at ${(atUs / 1e6).toFixed(1)} s`;
  };
  const findFollower = (): string => read(run).servers.find(({ status }) => status === "follower").name;
  pass(run, 2);
  const first = read(run).leader;
  take("crash_node", first, 1);
  const follower = findFollower();
  take("pause_node", follower, 1);
  expect(told(run)).toBe(
    `2 faults overlapped. ${first} down since 2.0 s; ${follower} paused since 3.0 s. ${won(-1)}. No committed entry was lost.`,
  );
  take("resume_node", follower, 1);
  const second = read(run).leader;
  take("crash_node", second, 2);
  expect(told(run)).toContain(`paused from 3.0 s to 4.0 s; ${second} down since 5.0 s.`);
  expect(told(run)).toContain(`2 leaders were elected. ${won(1)} and ${won(2)}.`);
  for (const name of [first, second]) take("restart_node", name, 3);
  take("crash_node", findFollower(), 1);
  expect(told(run)).toMatch(/^n\d crashed. The leader stayed./);
});

test("one cut link is told as one", SLOW, () => {
  const run = openRun("consensus-five", 3, { checks: false });
  pass(run, 2);
  run.world.take({ kind: "cut_link", target: "n1-n2" });
  pass(run, 1);
  expect(told(run)).toMatch(/^A link was cut\./);
});

test("a leader is not said to have stayed once another has taken over after the fault", SLOW, () => {
  const run = openRun("consensus-five", 3, { checks: false });
  pass(run, 2);
  const target = read(run).nodes.find((name) => name !== read(run).leader);
  for (const kind of ["crash_node", "restart_node", "transfer_leadership"]) {
    run.world.take({ kind, target });
    pass(run, 3);
  }
  expect(read(run)).toMatchObject({ leader: target, story: null });
});

test("a leader that begins at a committed index is reported as a loss", SLOW, () => {
  const run = openRun("registers", 3, { checks: false });
  pass(run, 2);
  press(run, crashAction, 2);
  expect(told(run)).not.toContain("Committed entries were lost");
  run.elections = run.elections.with(-1, { ...run.elections.at(-1), firstIndex: run.notes.at(-1).committed });
  expect(told(run)).toContain("Committed entries were lost");
});

test.each(["crash_node", "partition"])("a later election is not blamed on a follower's %s", (kind) => {
  const run = openRun("consensus-five", 3, { checks: false });
  pass(run, 2);
  const { leader, nodes } = read(run);
  const [follower, heir] = nodes.filter((name) => name !== leader);
  run.world.take(kind === "partition" ? { kind, group: [follower] } : { kind, target: follower });
  pass(run, 1);
  expect(told(run)).toContain("The leader stayed.");
  run.world.take({ kind: "transfer_leadership", target: heir });
  pass(run, 1);
  expect(read(run)).toMatchObject({ leader: heir, story: null });
});

test("a majority is not said to be cut off, and nodes without a vote do not count in it", SLOW, () => {
  const run = openRun("platform", 42, optionsFor("platform", 42, { nodes: 7, agentsPerNode: 1 }));
  pass(run, 1.5);
  const group = [...new Set([read(run).leader, "n1", "n2", "n3"])].slice(0, 3);
  run.world.schedule({ atUs: run.world.nowUs + 1, action: { kind: "partition", group } });
  pass(run, 0.5);
  expect(told(run)).toMatch(
    /^The network was partitioned. The leader stayed. It reaches 3 of 5 voting nodes/,
  );
});

test("each node's copy of an entry says what it holds", SLOW, () => {
  const log = read(platform(42));
  const picture = createElement(ConsensusPicture, {
    log,
    isVertical: false,
    playing: false,
    drawTimeUs: () => 0,
  });
  const markup = renderToStaticMarkup(createElement(PictureWidth, { value: 1_100 }, picture));
  expect(markup.match(/>New leader</g)).toHaveLength(log.servers.length);
});
