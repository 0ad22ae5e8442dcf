// @vitest-environment happy-dom
// Every entry and variant of the gallery opens on an outcome sentence, one primary button and a picture, and the button has an
// effect. A row in SUGGESTIONS says which, and when to press.

import { act, fireEvent } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import type { Run } from "#analysis/run/run.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import { readClients } from "#scenarios/serving/read-clients.ts";
import { openLivePage } from "#testing/testkit/live-page.tsx";
import { uiStore } from "../../state/hooks.ts";

/** What the world must show afterwards. `events` are those since the press, as name and data in one line. */
type Effect = (after: { run: Run; events: readonly string[]; label: string; leader: string | null }) => void;

interface Suggestion {
  readonly label: RegExp;
  readonly effect: Effect;
  /** The time of the press, and how long the effect may take. */
  readonly atS?: number;
  readonly takesS?: number;
  /** The row is about the Topology page, which is then tried besides the scenario's first page. */
  readonly page?: "stage";
}

const logs =
  (...patterns: RegExp[]): Effect =>
  ({ events }) => {
    for (const pattern of patterns) expect(events).toContainEqual(expect.stringMatching(pattern));
  };

const downIn = ({ world }: Run): string[] => world.nodes.filter(({ up }) => !up).map(({ name }) => name);

/** Exactly the links between the nodes that the label names and the others are cut. */
const isolates: Effect = ({ run: { world }, label }) => {
  const named = label.match(/n\d/g);
  for (const a of world.nodes)
    for (const b of world.nodes)
      expect(world.network.isCut(a.index, b.index), `${a.name}-${b.name}`).toBe(
        named.includes(a.name) !== named.includes(b.name),
      );
};

const KILL_LEADER: Suggestion = {
  label: /^Kill the leader$/,
  effect: (after) =>
    logs(
      new RegExp(`^otp.child_terminated on ${after.leader} .*id=consensus.*killed`),
      /^raft.leader_elected/,
    )(after),
  takesS: 1,
};
const CRASH_WORKER: Suggestion = {
  label: /^Crash worker b$/,
  effect: logs(/^otp.child_terminated .*id=b .*reason=crash/, /^otp.child_restarted .*id=b /),
  takesS: 0.01,
};
const CUT_OFF: Suggestion = { label: /^Cut off n\d and n\d$/, effect: isolates, takesS: 0.01 };

const says = (label: RegExp, outcome: RegExp, takesS = 0.5): Suggestion => ({
  label,
  effect: () => expect(sentence()).toMatch(outcome),
  takesS,
});

const SUGGESTIONS: Readonly<Record<string, Suggestion>> = {
  platform: {
    label: /^10× traffic$/,
    effect: ({ run }) => expect(readClients(run.world.nodes).failed).toBeGreaterThan(100),
    takesS: 2,
  },
  "learning-cluster": KILL_LEADER,
  "tune-together": {
    label: /^Propose the best trial so far$/,
    effect: logs(/^variables.proposal_opened .*momentum/),
    atS: 2,
  },
  "variable-rollback": {
    label: /^Propose a risky change$/,
    effect: logs(/^variables.rolled_back .*probation/),
    takesS: 4,
  },
  registers: CUT_OFF,
  "seven-trainers": says(/^Crash 3 of 7 and propose 128$/, /all 4 running trainers use batch size 128/, 3),
  "supervision-basics": { ...CRASH_WORKER, page: "stage" },
  "supervision-strategies": { ...CRASH_WORKER, page: "stage" },
  "let-it-crash": { ...CRASH_WORKER, page: "stage" },
  "two-halves": CUT_OFF,
  "partition-3-2": CUT_OFF,
  "cluster-services": CUT_OFF,
  "bully-election": CUT_OFF,
  "split-heal-registry": CUT_OFF,
  "who-noticed": says(
    /^Crash a worker on each node$/,
    /on n1 stays down.* on n2 was restarted: 19 of 19 run/,
  ),
  bottleneck: says(/^Double the traffic$/, /handles only 10/),
  overload: says(/^Double the traffic$/, /^Without a limit/, 4),
  "read-elsewhere": says(/^Double the traffic$/, /^Reads through the server wait/),
  "unused-setting": says(/^Set both to ETS$/, /only n2 uses it/, 4),
  "fail-fast": says(/^Hang the review service$/, /the breaker stops calling/, 2),
  "rate-limiting": says(/^Send bursts of 40$/, /^Fixed window allowed 20/, 2),
  "true-tests": says(/^Sleep 25 ms instead$/, /^The test that sleeps 25 ms fails/),
  "wake-me": says(/^Skip ahead/, /^In 15 minutes, the (\d )?best alert/),
  "on-call": says(/^Suspend the server on n3$/, /calls to it time out/, 2),
  million: {
    label: /^Kill a district/,
    effect: logs(/^otp.child_terminated .*district.*killed/),
    atS: 5.3,
    takesS: 0.01,
  },
  "own-tree": { label: /^Crash Shop.Payments$/, effect: logs(/^otp.child_restarted .*Shop.Payments/) },
  pbft: {
    label: /^Corrupt one more/,
    effect: ({ run }) => expect(run.checks.firstViolation?.checker).toBe("pbft_agreement"),
  },
  "learning-together": says(/^Start sharing$/, /The agents share models/),
  "voting-protocols": {
    label: /^Replay under an auction$/,
    effect: ({ run }) => expect(run.world.parameters["protocol"]).toBe("auction"),
  },
  "weighted-voting": {
    label: /^Let 2 agents overstate/,
    effect: logs(
      /^variables.vote_cast .*decision=accept .*forged measurement/,
      /^variables.proposal_decided .*value=1 .*rejected /,
    ),
    takesS: 1.5,
  },
  "iterative-refinement": {
    label: /^Propose learning rate/,
    effect: logs(/^variables.proposal_opened .*value=0.06/),
  },
  "hierarchical-consensus": {
    label: /^Stop 2 representatives/,
    effect: logs(/^variables.proposal_opened/, /^agent.stopped .*agent_04/, /^agent.stopped .*agent_07/),
  },
  "agent-pools": {
    label: /^Raise the load to 40/,
    effect: () => expect(sentence()).toMatch(/^At 40 jobs a second/),
  },
  "ml-sessions": {
    label: /^Compare tournament and ensemble$/,
    effect: logs(/^ml_session.started .*tournament/, /^ml_session.started .*ensemble/),
    atS: 4,
    takesS: 1,
  },
  primitives: {
    label: /^Pause the lock holder$/,
    effect: logs(/^sync.write_refused/),
    atS: 2,
    takesS: 9,
  },
  federated: {
    label: /^Poison 2 clients$/,
    effect: () => expect(sentence()).toMatch(/rejected 2 poisoned updates/),
    takesS: 1.5,
  },
  serving: {
    label: /^Deploy a bad model$/,
    effect: logs(/^serving.canary_started/, /^serving.rolled_back/),
    atS: 4,
    takesS: 4,
  },
  automl: {
    label: /^Evolve it for 5 more rounds$/,
    effect: logs(/^automl.round_finished .*round=2/),
    takesS: 2.5,
  },
  boosting: { label: /^Crash n3/, effect: ({ run }) => expect(downIn(run)).toEqual(["n3"]), takesS: 0.01 },
  kubernetes: { label: /^Roll out with the port probe$/, effect: logs(/^k8s.pod_deleted/) },
  "multi-region": { label: /^Take down Virginia$/, effect: ({ run }) => expect(downIn(run)).toContain("n1") },
  edge: {
    label: /^Cut off n5 and change/,
    effect: (after) => logs(/^variables.activated .*weight_decay/)(after) ?? isolates(after),
  },
  security: { label: /^Forge votes$/, effect: logs(/^security.denied/) },
  // These two give no input: one adds a lane to its picture, and the other skips ahead.
  straggler: says(/^Compare with a backup worker$/, /^With a backup worker/, 2),
  "figure-8": says(/^Skip to the overwrite$/, /^A new leader overwrote an entry/, 0.4),
  "compute-market": {
    label: /^Let agent_01 bid double$/,
    effect: () => expect(sentence()).toMatch(/^agent_01 bids twice its value, which cost it \d+ credits/),
    takesS: 1.5,
  },
};

/** Their buttons start Python or further workers, which needs a browser. */
const IN_BROWSER_ONLY = ["python-policy", "python-objective", "agent-memory"];

/** The day has no primary button: it plays by itself, and the visitor's move is to drag a line. e2e/pages/tuning.spec.ts does that. */
const WITHOUT_BUTTON = ["tuning-day"];

/** The Overview has its sentence in the shell's headline, and Agents in its cards. */
const SENTENCES = { overview: ".headline p", agents: ".story-cards" };
const sentence = (): string =>
  document.querySelector(SENTENCES[uiStore.getState().lens] ?? ".topic-outcome")?.textContent ?? "";

const picture = (): string | undefined => document.querySelector("main .picture-container > svg")?.innerHTML;

/** Returns the primary button. */
function expectOneLook(): Element {
  const buttons = document.querySelectorAll("main .button-primary");
  expect(sentence(), "an outcome sentence").toMatch(/\w+ \w+/);
  expect(sentence()).not.toMatch(/undefined|NaN|\[object/);
  expect(picture(), "a picture").toMatch(/<text|<span/);
  expect(picture()).not.toMatch(/NaN|undefined|Infinity/);
  expect(
    [...buttons].map(({ textContent }) => textContent),
    "one primary button",
  ).toHaveLength(1);
  return buttons[0];
}

/** The text of the page without its charts, which follow on a timer. */
function pageText(): string {
  const page = document.querySelector("main").cloneNode(true) as HTMLElement;
  for (const chart of page.querySelectorAll("figure.chart")) chart.remove();
  return page.textContent;
}

/** Draws two frames in quick succession. Nothing on the page may still be waiting to catch up with the second. */
function expectOneMoment({ worker, session }): void {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  try {
    void session.transport({ kind: "play" });
    for (let frame = 0; frame < 2; frame++)
      act(() => {
        worker.acknowledge(worker.messages.at(-1).frameId);
        worker.pass(120, false);
      });
    const drawn = pageText();
    act(() => void vi.advanceTimersByTime(1_000));
    expect(pageText()).toBe(drawn);
  } finally {
    vi.useRealTimers();
  }
}

const CASES = SUMMARIES.filter(({ id }) => ![...IN_BROWSER_ONLY, ...WITHOUT_BUTTON].includes(id)).flatMap(
  ({ id }) => {
    const row = SUGGESTIONS[id];
    const own = { name: id, id, row: row as Suggestion | undefined };
    return row?.page === undefined
      ? [own]
      : [
          { ...own, row: undefined },
          { ...own, name: `${id} on Topology` },
        ];
  },
);

/** Without a row, the sentence and the picture must have changed by then. */
const STEPS_S = [0.5, 1, 2, 4, 8];

test.each(CASES)("$name", async ({ id, row }) => {
  const { atS = 1.5, takesS = 0.5, page: lens } = row ?? {};
  const page = await openLivePage(id, 1e6 * atS, id === "million" ? { set: { processes: 5_000 } } : {});
  if (lens !== undefined) {
    act(() => uiStore.setState({ lens }));
    for (let frame = 0; frame < 2; frame++) await page.pass(20);
  }
  const button = expectOneLook();
  const [label, { leader }, opened] = [button.textContent, page.worker.run(), page.run()];
  const [count, given, said, drawn] = [
    opened.domain.count,
    opened.world.inputs.length,
    sentence(),
    picture(),
  ];
  expect(button.getAttribute("aria-disabled"), `"${label}" cannot be pressed at ${atS} s`).not.toBe("true");
  expect(label).toMatch(row?.label ?? /\w/);

  fireEvent.click(button);
  // A button gives an input or starts the run again, and may first skip to the moment that it needs.
  const hasActed = (): boolean => page.run() !== opened || opened.world.inputs.length > given;
  let frames = 0;
  do await page.pass(1);
  while (++frames < 3 || (frames < 60 && !hasActed()));
  await page.pass(1);
  const pressedUs = page.run().world.nowUs;
  for (const seconds of row === undefined ? STEPS_S : [takesS]) {
    await page.seek(pressedUs + 1e6 * seconds);
    if (sentence() !== said && picture() !== drawn) break;
  }
  const run = page.run();
  const events = [...run.domain.since(run === opened ? count : 0)].map(
    ({ name, node, data }) =>
      `${name} on n${node + 1} ${Object.entries(data)
        .map(([key, value]) => `${key}=${value} `)
        .join("")}`,
  );
  expect(uiStore.getState().notices).toEqual([]);
  expect(page.worker.run().outcome?.isRefusal).toBeUndefined();
  if (row === undefined) {
    expect(hasActed(), `"${label}" gave no input and started no other run`).toBe(true);
    expect(sentence()).not.toBe(said);
    expect(picture() === drawn, "the picture is as before").toBe(false);
  } else row.effect({ run, events, label, leader });
  expectOneLook();
  expectOneMoment(page);
});
