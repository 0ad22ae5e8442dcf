// @vitest-environment happy-dom
// Opens every entry of the gallery on its real page, presses the suggested action, and looks for its effect in the world.

import { act, fireEvent } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import type { Run } from "../../analysis/run/run.ts";
import { SUMMARIES } from "../../catalog/summaries.ts";
import { openLivePage } from "../../dev/testkit/live-page.tsx";
import { readClients } from "../../features/serving/read-clients.ts";
import { uiStore } from "../state/hooks.ts";

/** What the world must show afterwards. `events` are those since the press, as name and data in one line. */
type Effect = (after: { run: Run; events: readonly string[]; label: string; leader: string | null }) => void;

interface Suggestion {
  readonly label: RegExp;
  readonly effect: Effect;
  /** The time of the press, and how long the effect may take. */
  readonly atS?: number;
  readonly takesS?: number;
  /** The page with the button, if the scenario opens on another. */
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

const SUGGESTIONS: Readonly<Record<string, Suggestion>> = {
  platform: {
    label: /^10× traffic$/,
    effect: ({ run }) => expect(readClients(run.world.nodes).failed).toBeGreaterThan(100),
    takesS: 2,
  },
  "learning-cluster": KILL_LEADER,
  "tune-together": { ...KILL_LEADER, page: "stage" },
  "variable-rollback": { ...KILL_LEADER, page: "stage" },
  registers: CUT_OFF,
  "supervision-basics": CRASH_WORKER,
  "supervision-strategies": { ...CRASH_WORKER, page: "stage" },
  "let-it-crash": { ...CRASH_WORKER, page: "stage" },
  "two-halves": CUT_OFF,
  "partition-3-2": CUT_OFF,
  "cluster-services": CUT_OFF,
  "bully-election": CUT_OFF,
  "split-heal-registry": CUT_OFF,
  million: {
    label: /^Kill district/,
    effect: logs(/^otp.child_terminated .*district.*killed/),
    atS: 5.3,
    takesS: 0.01,
  },
  "own-tree": { label: /^Crash Shop.Payments$/, effect: logs(/^otp.child_restarted .*Shop.Payments/) },
  pbft: {
    label: /^Corrupt one more/,
    effect: ({ run }) => expect(run.checks.firstViolation?.checker).toBe("pbft_agreement"),
  },
  "weighted-voting": {
    label: /^Let 2 agents overstate/,
    effect: logs(
      /^variables.vote_cast .*decision=accept .*forged measurement/,
      /^variables.proposal_decided .*value=0.0001 .*rejected .*rejects=3 /,
    ),
    takesS: 1.5,
  },
  "iterative-refinement": {
    label: /^Propose learning_rate/,
    effect: logs(/^variables.proposal_opened .*value=0.03/),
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
    effect: ({ run }) => expect(run.world.nodes.filter(({ paused }) => paused)).toHaveLength(1),
    atS: 2,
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
  "compute-market": {
    label: /^Let agent_01 bid double$/,
    effect: () => expect(sentence()).toMatch(/^agent_01 bids twice its value, which cost it \d+ credits/),
    takesS: 1.5,
  },
};

/** Their buttons start Python or further workers, which needs a browser. */
const IN_BROWSER_ONLY = ["python-policy", "python-objective", "agent-memory"];

const sentence = (): string => document.querySelector(".topic-outcome")?.textContent ?? "";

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

test.each(SUMMARIES.filter(({ id }) => !IN_BROWSER_ONLY.includes(id)))("$id", async ({ id }) => {
  const suggestion = SUGGESTIONS[id];
  const { atS = 1.5, takesS = 0.5, page: lens } = suggestion ?? {};
  const page = await openLivePage(id, 1e6 * atS, id === "million" ? { set: { processes: 5_000 } } : {});
  if (lens !== undefined) {
    act(() => uiStore.setState({ lens }));
    for (let frame = 0; frame < 2; frame++) await page.pass(20);
  }
  const button = document.querySelector("main .stage-invitation, main .button-primary");
  if (suggestion === undefined) {
    expect([button?.textContent, page.worker.run().invitation], "a suggestion needs a row").toEqual([
      undefined,
      null,
    ]);
    return expectOneMoment(page);
  }
  const [label, { leader }, run] = [button?.textContent, page.worker.run(), page.run()];
  const [before, given] = [run.domain.count, run.world.inputs.length];
  expect(label).toMatch(suggestion.label);

  fireEvent.click(button);
  // A button may first skip to the moment that it needs.
  let frames = 0;
  do await page.pass(1);
  while (++frames < 3 || (frames < 60 && run.world.inputs.length === given));
  await page.pass(1);
  await page.seek(run.world.nowUs + 1e6 * takesS);
  const events = [...run.domain.since(before)].map(
    ({ name, node, data }) =>
      `${name} on n${node + 1} ${Object.entries(data)
        .map(([key, value]) => `${key}=${value} `)
        .join("")}`,
  );
  expect(uiStore.getState().notices).toEqual([]);
  expect(page.worker.run().outcome?.isRefusal).toBeUndefined();
  suggestion.effect({ run, events, label, leader });
  expectOneMoment(page);
});
