/** Test assigns for the run view: time, narration, invariants and inputs. */
import type { RunAssigns } from "#worker/assigns/views.ts";
import { CRASH_AT_US, FIXTURE_NOW_US, LEADER } from "./facts.ts";

export function runFixture(nowUs: number = FIXTURE_NOW_US): RunAssigns {
  return {
    scenario: "learning-cluster",
    scenarioTitle: "Learning cluster",
    headline: "Five nodes, ten agents.",
    parameterSpecs: [],
    parameters: {},
    seed: 42,
    defects: [],
    nowUs,
    playing: true,
    speed: 1,
    untilUs: 60_000_000,
    seekPercent: null,
    events: Math.round(nowUs / 290),
    eventsPerSecond: 3_420,
    processes: 60,
    hash: "9f3ac01e77b2d450",
    hashAtUs: Math.floor(nowUs / 1_000_000) * 1_000_000,
    leader: LEADER,
    term: 4,
    narration: [
      {
        id: "a1",
        atUs: 0,
        text: "Five nodes started; each supervises its services and agents.",
        importance: 2,
        event: "n1#1",
      },
      {
        id: "a2",
        atUs: 187_500,
        text: "n3 was elected leader in term 3 with 4 of 5 votes.",
        importance: 2,
        event: "n3#41",
      },
      {
        id: "a3",
        atUs: 4_210_000,
        text: "learning_rate moved from 0.100 to 0.0500, agreed by 6 of 8 agents.",
        importance: 2,
        event: "n3#880",
      },
      { id: "a4", atUs: CRASH_AT_US, text: "You crashed n3, the leader.", importance: 3, event: "n3#2041" },
      {
        id: "a5",
        atUs: CRASH_AT_US + 203_000,
        text: "n1 was elected leader in term 4, 203 ms after the last heartbeat of n3.",
        importance: 3,
        event: "n1#2077",
      },
      {
        id: "a6",
        atUs: 11_900_000,
        text: "agent_05 moved from n3 to n4; it had lost no update.",
        importance: 2,
        event: "n4#1990",
      },
    ],
    invariants: {
      leaderPerTerm: { title: "At most one leader per term", checked: 41_280, violation: null },
      holderPerName: { title: "One holder per registered name", checked: 41_280, violation: null },
      versionsDense: { title: "Variable versions without gaps", checked: 1_204, violation: null },
      noOrphans: { title: "No process without a living supervisor", checked: 41_280, violation: null },
      logMatching: { title: "Equal index and term, equal log prefix", checked: 8_014, violation: null },
      notYetChecked: { title: "Credits are conserved", checked: 0, applicable: false, violation: null },
    },
    inputs: [{ id: "i1", atUs: CRASH_AT_US, text: "crash n3" }],
    invitation: { target: LEADER, label: "Kill the leader", action: { kind: "crash_node", target: LEADER } },
    outcome: {
      id: "o1",
      atUs: CRASH_AT_US + 203_000,
      text: "New leader n1 after 203 ms (expected 187 ms plus one round trip); no committed entry was lost.",
      pending: false,
      tone: "good",
    },
  };
}
