/** Names that actions and seeded bugs need without loading the protocol. */

export const BEHAVIOURS = ["silent", "equivocating", "delayed", "forging", "colluding"] as const;
export type Behaviour = (typeof BEHAVIOURS)[number];

export const PBFT_BUGS = {
  smallQuorum: "pbft_quorum_f_plus_one",
  noAuthentication: "pbft_tags_unchecked",
  noCertificates: "pbft_view_change_drops_certificates",
  trustsProposals: "pbft_trusts_proposed_request",
  noViewTimer: "pbft_view_timer_never_starts",
} as const;
