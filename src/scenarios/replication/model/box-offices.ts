/**
 * The buyers. Each asks the replicas of all protocols at once, so all see the same demand. A buyer that times out leaves, and may
 * still be sold a seat.
 */

import { type Context, emit, isTagged, type Module, type Ref, type Term } from "#beam/kernel/index.ts";
import { type Distribution, recordValue, sampleDurationUs } from "#beam/numeric/index.ts";
import { type ChildSpec, cast, defineServer, namedServer, noreply, started } from "#beam/otp/index.ts";
import { PROTOCOL_NAMES, type ProtocolName } from "./index.ts";
import { NO_STUBS, type Stubs, type StubsByProtocol, storedStubs, storeStubs } from "./ticket-stubs.ts";

export type PeopleArgs = { readonly meanGapUs: number; readonly patienceUs: number };

/** A buyer's pending request to a replica. */
type Wish = {
  readonly ref: Ref;
  readonly person: number;
  readonly protocol: ProtocolName;
  readonly sinceUs: number;
  readonly hasLeft: boolean;
};

type People = PeopleArgs & {
  readonly came: number;
  readonly wishes: readonly Wish[];
  /** The protocols that have not answered any request since a buyer last timed out. */
  readonly silent: readonly ProtocolName[];
  readonly stubs: StubsByProtocol;
};

const PEOPLE = "people";

const people = defineServer<People>(PEOPLE, {
  init(ctx, args: PeopleArgs) {
    expectNext(ctx, args);
    return started({ ...args, came: 0, wishes: [], silent: [], stubs: storedStubs(ctx) });
  },
  handleInfo(ctx, message, state) {
    if (message === "next") return noreply(come(ctx, state));
    if (isTagged(message, "leave")) return noreply(leave(ctx, state, Number(message[1])));
    // If the replica died with the request, the buyer just waits until it times out.
    if (isTagged(message, "DOWN")) return noreply(state);
    if (!Array.isArray(message)) return noreply(state);
    const [ref, answer] = message as readonly Term[];
    const wish = state.wishes.find((one) => one.ref === ref);
    return noreply(wish === undefined ? state : told(ctx, state, wish, answer === "sold"));
  },
});

function expectNext(ctx: Context, { meanGapUs }: PeopleArgs): void {
  const gap: Distribution = { kind: "exponential", mean: meanGapUs };
  const gapUs = sampleDurationUs(gap, { nextUint32: () => ctx.draw(PEOPLE) });
  ctx.sendAfter(gapUs, ctx.self, "next");
}

/** A request id that is unique, even across restarts. */
function nameOf({ nodeName, nodeIncarnation, self }: Context, person: number): string {
  return `${nodeName}.${nodeIncarnation}.${self.serial}.${person}`;
}

function come(ctx: Context, state: People): People {
  expectNext(ctx, state);
  const person = state.came + 1;
  const asked = PROTOCOL_NAMES.map((protocol): Wish => {
    const ref = ctx.request({ name: protocol, node: ctx.node }, "$gen_call", ["sell", nameOf(ctx, person)]);
    return { ref, person, protocol, sinceUs: ctx.now(), hasLeft: false };
  });
  ctx.sendAfter(state.patienceUs, ctx.self, ["leave", person]);
  const next = { ...state, came: person, wishes: [...state.wishes, ...asked] };
  return noted(ctx, next, PROTOCOL_NAMES, (stubs) => ({ ...stubs, came: stubs.came + 1 }));
}

function leave(ctx: Context, state: People, person: number): People {
  const isMeant = (wish: Wish): boolean => wish.person === person;
  const left = state.wishes.filter(isMeant).map(({ protocol }) => protocol);
  if (left.length === 0) return state;
  for (const protocol of left) cast(ctx, protocol, ["withdraw", nameOf(ctx, person)]);
  const news = left.filter((protocol) => !state.silent.includes(protocol));
  for (const lane of news) emit(ctx, "load.left_unserved", { lane, waitedUs: state.patienceUs });
  const wishes = state.wishes.map((wish) => (isMeant(wish) ? { ...wish, hasLeft: true } : wish));
  return noted(ctx, { ...state, wishes, silent: [...state.silent, ...news] }, left, (stubs) => ({
    ...stubs,
    left: stubs.left + 1,
  }));
}

function told(ctx: Context, state: People, wish: Wish, isSold: boolean): People {
  const { protocol, sinceUs } = wish;
  const waitedUs = ctx.now() - sinceUs;
  const wishes = state.wishes.filter((one) => one !== wish);
  const silent = state.silent.filter((one) => one !== protocol);
  if (silent.length < state.silent.length)
    emit(ctx, "load.served_again", { lane: protocol, left: state.stubs[protocol]?.left ?? 0 });
  return noted(ctx, { ...state, wishes, silent }, [protocol], (stubs) => {
    if (wish.hasLeft) return { ...stubs, late: stubs.late + Number(isSold) };
    const waited = recordValue(stubs.waited, waitedUs);
    return isSold
      ? { ...stubs, waited, sold: stubs.sold + 1 }
      : { ...stubs, waited, soldOut: stubs.soldOut + 1 };
  });
}

function noted(
  ctx: Context,
  state: People,
  protocols: readonly ProtocolName[],
  change: (stubs: Stubs) => Stubs,
): People {
  const changed = protocols.map((protocol) => [protocol, change(state.stubs[protocol] ?? NO_STUBS)] as const);
  const stubs = { ...state.stubs, ...Object.fromEntries(changed) };
  storeStubs(ctx, stubs);
  return { ...state, stubs };
}

export const PEOPLE_MODULES: readonly Module[] = [people];

/** The buyers of one node. Start this child after the replicas. */
export function peopleChild(args: PeopleArgs): ChildSpec {
  return namedServer(PEOPLE, args);
}
