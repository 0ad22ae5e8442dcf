/**
 * The topology of `million`: its districts, their houses, and which residents are acquainted.
 *
 * A district is one keeper and the residents of its houses. Sizes are 4^k − 1, so that a keeper and its residents fill 4^k
 * positions. The density page lays positions out along a Hilbert curve, so each district is a square there.
 *
 * Acquaintance is a fixed small-world graph (Kleinberg, "The small-world phenomenon", 2000): every resident knows its two
 * neighbours, and some have a long-range contact, more often near than far. A rumour spreads in patches of every size.
 *
 * Invariant: everything here is a pure function of the number of residents and of a zero-based house number.
 */

export type TownPlan = {
  readonly residents: number;
  readonly districts: number;
  /** Houses of a full district. */
  readonly size: number;
  /** The residents that exit each virtual second, per mille. */
  readonly churnPerMille: number;
  /** 0: no rumours. */
  readonly rumourEveryUs: number;
};

const SIZES = [4_095, 1_023, 255, 63, 15];
const DISTRICTS_MIN = 12;
/** One resident in this many has a long-range contact. */
const TRAVELLED = 6;
const FAR_SCALES = 10;

export function planTown(residents: number, churnPerMille: number, rumourEveryUs: number): TownPlan {
  const size = SIZES.find((houses) => residents >= DISTRICTS_MIN * houses) ?? 15;
  return { residents, districts: Math.ceil(residents / size), size, churnPerMille, rumourEveryUs };
}

/** The number of houses in a district. Districts are numbered from 1, and the last may be smaller. */
export function housesOf(plan: TownPlan, district: number): number {
  return Math.max(0, Math.min(plan.size, plan.residents - (district - 1) * plan.size));
}

/** The house at a seat of a district; seats count from 0. */
export function houseAt(plan: TownPlan, district: number, seat: number): number {
  return (district - 1) * plan.size + seat;
}

/** A house's long-range contact, in addition to its two neighbours; undefined for most. */
export function farFriendOf(plan: TownPlan, house: number): number | undefined {
  const bits = scatter(house);
  if (bits % TRAVELLED !== 0) return undefined;
  const scale = 4 + ((bits >>> 8) % FAR_SCALES) * 2;
  const distance = 1 + (scatter(bits) & ((1 << scale) - 1));
  const side = (bits & 0x80) === 0 ? 1 : -1;
  return wrap(house + side * distance, plan.residents);
}

export function nextDoor(plan: TownPlan, house: number, side: 1 | -1): number {
  return wrap(house + side, plan.residents);
}

function wrap(house: number, count: number): number {
  return ((house % count) + count) % count;
}

/** Spreads the bits of a whole number: the finaliser of MurmurHash3. */
export function scatter(value: number): number {
  let bits = value | 0;
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return (bits ^ (bits >>> 16)) >>> 0;
}
