/**
 * The state of one message at a moment: not sent, under way, arrived a moment ago, lost or over.
 *
 * Everything here is arithmetic on numbers, without allocation, because it runs for every message in every frame.
 * A message lost on the way fades with a cross half way: the picture must not suggest where in the network it died.
 *
 * Invariants (flight-state.test.ts): `flightProgress` never decreases in time; strengths lie in 0..1 and never grow.
 */

/** Share of the way flown, 0 before it was sent and 1 from its arrival on. */
export function flightProgress(timeUs: number, sentAtUs: number, arriveAtUs: number): number {
  if (timeUs <= sentAtUs) return 0;
  if (timeUs >= arriveAtUs) return 1;
  return (timeUs - sentAtUs) / (arriveAtUs - sentAtUs);
}

/** Whether its dot is to be drawn: sent and not arrived; a lost one flies to the half way mark. */
export function isUnderWay(timeUs: number, sentAtUs: number, arriveAtUs: number, lost: boolean): boolean {
  const endUs = lost ? (sentAtUs + arriveAtUs) / 2 : arriveAtUs;
  return timeUs >= sentAtUs && timeUs < endUs;
}

/** Strength of the trail it leaves on the edge after its arrival: 1 at arrival, 0 `trailUs` later. */
export function trailStrength(timeUs: number, arriveAtUs: number, trailUs: number): number {
  if (timeUs < arriveAtUs || trailUs <= 0) return 0;
  return Math.max(0, 1 - (timeUs - arriveAtUs) / trailUs);
}

/** A lost message's cross lasts this many trail durations, because losses are rarer and matter more. */
export const LOST_TRAILS = 4;

/** The opacity of a lost message's cross: 1 at the halfway point, 0 `LOST_TRAILS` trail durations after it was due. */
export function crossStrength(timeUs: number, sentAtUs: number, arriveAtUs: number, trailUs: number): number {
  const lostAtUs = (sentAtUs + arriveAtUs) / 2;
  const goneAtUs = arriveAtUs + LOST_TRAILS * trailUs;
  if (timeUs < lostAtUs || goneAtUs <= lostAtUs) return 0;
  return Math.max(0, 1 - (timeUs - lostAtUs) / (goneAtUs - lostAtUs));
}

/** A message that arrives within this many frames is too fast to follow, so it leaves a trail. */
const QUICK_FRAMES = 6;

/** Whether a flight passes too quickly to be seen when a frame covers `frameUs` of virtual time. */
export function isTooQuick(sentAtUs: number, arriveAtUs: number, frameUs: number): boolean {
  return arriveAtUs - sentAtUs < QUICK_FRAMES * frameUs;
}
