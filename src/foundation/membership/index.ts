/** SWIM cluster membership and its invariants. */

export { MEMBERSHIP_EVENTS } from "./events.ts";
export type { MembershipView } from "./membership-client.ts";
export { leave, readMembership, subscribeMembers } from "./membership-client.ts";
export { MEMBERSHIP, membershipChild, membershipModule } from "./membership-server.ts";
export { incarnationViolationOf, membershipViolationOf } from "./membership-violation.ts";
export { SWIM_BUGS } from "./swim-config.ts";
