/**
 * Named moments: instants of runs that are worth seeing for themselves. Each is a link into a run that has been worked out
 * up to there, paused, in the lens that shows it best.
 *
 * Invariant: what a moment claims is the case at that instant; moments.test.ts runs each one and looks.
 */

export interface NamedMoment {
  readonly id: string;
  readonly title: string;
  /** What one is looking at, and what to do next. */
  readonly story: string;
  readonly scenario: string;
  readonly seed: number;
  readonly atUs: number;
  /** The view in which it is seen best. */
  readonly lens: string;
  readonly selection?: string;
}

export const MOMENTS: readonly NamedMoment[] = [
  {
    id: "two-leaders",
    title: "Two leaders, one is wrong",
    story:
      "n1 has just woken from a two-second pause and still believes that it leads. The others chose n4 long ago. Step on: whom do they believe?",
    scenario: "gc-pause-leader",
    seed: 42,
    atUs: 5_000_300,
    lens: "consensus",
  },
  {
    id: "three-against-two",
    title: "Three may decide, two may not",
    story:
      "The network has been cut for two seconds. Compare the commits of both sides, then play: at 14 s it heals.",
    scenario: "partition-3-2",
    seed: 42,
    atUs: 8_000_000,
    lens: "stage",
  },
  {
    id: "deaf-leader",
    title: "The leader that hears nobody",
    story:
      "n1 can still speak, so nobody misses it; but no answer reaches it. It gives up leading by itself. Play to see who follows.",
    scenario: "asymmetric-cut",
    seed: 42,
    atUs: 3_243_000,
    lens: "stage",
    selection: "n1",
  },
  {
    id: "majority-and-lost",
    title: "On a majority, and lost",
    story:
      "The blue write of term 1 is on three of five servers, and n1 knows it. May it call it committed? It does not: step on to 4.2 s and see who erases it.",
    scenario: "figure-8",
    seed: 42,
    atUs: 3_230_000,
    lens: "consensus",
    selection: "n1",
  },
  {
    id: "one-failure-too-many",
    title: "One failure too many",
    story:
      "crash_loop has failed for the third time within five seconds, and two were allowed: its supervisor has just ended itself. Who picks up the pieces?",
    scenario: "supervision-strategies",
    seed: 42,
    atUs: 5_401_000,
    lens: "supervision",
  },
  {
    id: "nobody-moves-alone",
    title: "Ten agents change their mind together",
    story:
      "The agents measured that another learning rate is better, and voted. Half of them use it already, the others will within milliseconds. Step on and watch them follow.",
    scenario: "learning-cluster",
    seed: 42,
    atUs: 2_248_000,
    lens: "variables",
    selection: "learning_rate",
  },
  {
    id: "doomed-call",
    title: "The call that is doomed",
    story:
      "2,500 calls stand in line, and the server does 500 a second. Whoever calls now gives up after five seconds, just before the answer. Play to 30 s.",
    scenario: "bottleneck",
    seed: 42,
    atUs: 25_000_000,
    lens: "queues",
  },
  {
    id: "nobody-noticed",
    title: "Nineteen workers, and nobody noticed",
    story:
      "Both nodes began with nineteen workers that crash now and then. On n2 a supervisor looks after them. Who told anybody on n1?",
    scenario: "who-noticed",
    seed: 42,
    atUs: 300_000_000,
    lens: "telemetry",
  },
  {
    id: "mean-sleeps",
    title: "The mean sleeps through it",
    story:
      "For half a minute some calls have taken a second longer, and two of three people on call are awake. The mean answer takes 50 ms, as if nothing were wrong. Which server is it? Kill it.",
    scenario: "wake-me",
    seed: 1,
    atUs: 255_000_000,
    lens: "telemetry",
  },
  {
    id: "one-name-two-holders",
    title: "One name, two holders",
    story:
      "The cut has left each side without some of its desks, and each has filled them. At 10 s the network heals: play, and see who gives way.",
    scenario: "split-heal-registry",
    seed: 42,
    atUs: 9_500_000,
    lens: "cluster",
  },
  {
    id: "sold-twice",
    title: "Sold out, and sold on",
    story:
      "Two of five box offices are cut off, and the hall has just been sold out. The protocols that ask nobody are still selling. Play: at 26 s the offices hear of each other.",
    scenario: "last-seats",
    seed: 42,
    atUs: 25_000_000,
    lens: "consensus",
  },
];
