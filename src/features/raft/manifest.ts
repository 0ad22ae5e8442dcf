/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "raft",
  title: "Raft consensus",
  scenarios: [
    {
      id: "registers",
      title: "Registers",
      group: "Agreement",
      summary:
        "Ten clients read, write and compare-and-set registers on five nodes. Cut the network or crash the leader: does anybody see time go back?",
      position: 220,
      defaultSpeed: 0.5,
    },
    {
      id: "asymmetric-cut",
      title: "Asymmetric cut",
      group: "Network and nodes under fire",
      summary:
        "At 3 s the leader n1 speaks and hears nobody; at 10 s n5 hears and cannot speak. Who leads, and who is disturbed?",
      position: 230,
      defaultSpeed: 0.5,
    },
    {
      id: "flapping-link",
      title: "Flapping link",
      group: "Network and nodes under fire",
      summary:
        "The link between the leader and its likeliest successor comes and goes. Does the cluster change its leader every time?",
      position: 240,
      defaultSpeed: 0.5,
    },
    {
      id: "gc-pause-leader",
      title: "Pause of the leader",
      group: "Network and nodes under fire",
      summary:
        "At 3 s the leader n1 stops for two seconds and wakes as if no time had passed. Two believe that they lead: whom do the others believe?",
      position: 250,
      defaultSpeed: 0.5,
    },
    {
      id: "torn-write",
      title: "Torn write",
      group: "Network and nodes under fire",
      summary:
        "Every write takes 5 ms to reach the disk, and from 3 s on nodes crash in the middle of one. Is anything lost that a client was promised?",
      position: 260,
      defaultSpeed: 0.5,
    },
    {
      id: "joint-consensus",
      title: "Joint consensus",
      group: "Agreement",
      summary:
        "Five of seven nodes keep the log. While clients go on, two of the five are exchanged for the other two, the leader among them.",
      position: 270,
      defaultSpeed: 0.5,
    },
    {
      id: "figure-8",
      title: "On a majority, and lost",
      group: "Agreement",
      summary:
        "The figure 8 of the Raft paper: a write reaches three of five servers, and a later leader erases it. Why was nobody promised anything?",
      position: 280,
      defaultSpeed: 0.1,
      opensWith: "consensus",
    },
    {
      id: "two-halves",
      title: "Two halves of a cluster",
      group: "Agreement",
      summary:
        "Five servers keep one log, and a client on each writes to it. Cut the leader off with one other: who may write?",
      position: 320,
      defaultSpeed: 0.1,
    },
    {
      id: "green-for-years",
      title: "Green for years",
      group: "Agreement",
      summary:
        "Three of five servers crash one after another, and the log always passes this test. Plant a mistake and hunt for a seed that shows it.",
      position: 330,
      defaultSpeed: 0.5,
    },
    {
      id: "seven-trainers",
      title: "Seven trainers, one setting",
      group: "Agreement",
      summary:
        "Seven nodes train one model and want to change the batch size together. Propose another one, then kill nodes until they refuse.",
      position: 360,
      defaultSpeed: 0.2,
    },
  ],
  unlistedScenarios: ["consensus-five", "membership-changes"],
  pages: [
    {
      id: "consensus",
      title: "Raft log",
      hint: "Logs, terms and votes",
      key: "9",
      icon: "M3 5h9M3 10h13M3 15h11M15 4v13",
      group: "Consensus",
      position: 90,
    },
  ],
} as const satisfies FeatureManifest;
