/**
 * Membership updates, and which of two wins.
 *
 * Updates about one member are totally ordered by (incarnation, status rank), and a view keeps the greatest. So arrival order
 * does not matter, and views that received the same updates are equal (N11).
 *
 * The order is SWIM's (Das, Gupta, Motivala 2002, §4.2): alive overrides suspect only with a higher incarnation, which only the
 * member itself can issue, and dead is final for an incarnation (N8). A member's own "left" outranks "dead".
 */

export const STATUS_RANK = { alive: 0, suspect: 1, dead: 2, left: 3 } as const;

export type MemberStatus = keyof typeof STATUS_RANK;

/** An update about a member, as sent in messages. */
export type Saying = {
  readonly node: number;
  readonly status: MemberStatus;
  readonly incarnation: number;
};

/** A member in a view: the winning update, when it was accepted, and when a suspect will be declared dead. */
export type Member = Saying & {
  readonly sinceUs: number;
  /** Infinity unless it is suspected. */
  readonly suspectUntilUs: number;
};

/** Whether update `a` overrides `b`. Both are about the same member. */
export function supersedes(a: Saying, b: Saying): boolean {
  if (a.incarnation !== b.incarnation) return a.incarnation > b.incarnation;
  return STATUS_RANK[a.status] > STATUS_RANK[b.status];
}

/** Whether the member takes part: dead and left ones do not. */
export function isPresent({ status }: Saying): boolean {
  return status === "alive" || status === "suspect";
}

export function memberOf(members: readonly Member[], node: number): Member | undefined {
  return members.find((member) => member.node === node);
}

/** The list with this member in its place, ascending by node. */
export function withMember(members: readonly Member[], member: Member): readonly Member[] {
  const others = members.filter(({ node }) => node !== member.node);
  return [...others, member].sort((a, b) => a.node - b.node);
}

export function sayingOf({ node, status, incarnation }: Saying): Saying {
  return { node, status, incarnation };
}
