/** The events of the round coordinator. */

export const ROUND_EVENTS = {
  "rounds.settings_not_committed": {
    description: "A user's change of settings got no confirmation from the Raft log.",
    importance: 2,
    measurements: [],
    metadata: ["reason"],
  },
} as const;
