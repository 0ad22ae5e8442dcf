/**
 * Link impairments: added delay, heavy-tailed delay, burst loss, duplication, reordering, and clogs, which hold all
 * signals until they are cleared.
 *
 * Burst loss follows the Gilbert-Elliott model: the good state loses nothing and the bad state everything, with a mean
 * bad period of `burst` signals and an overall loss of `lossPpm`. The tail is a Lomax distribution of shape 2 (mean
 * `tailUs`, infinite variance), capped at a minute. Only messages are duplicated and reordered: link, monitor and exit
 * signals are sequenced by the connection, as over TCP.
 */

import { createPrng, type Lanes, mix, mixNumber, type Prng, resumePrng } from "../base/index.ts";
import { mixSignal, mixTerm, type RemoteSignal, SIGNAL, type SignalKind } from "../kernel/index.ts";

/** Times are in µs, probabilities in parts per million. */
export interface LinkQuality {
  readonly delayUs: number;
  readonly tailUs: number;
  readonly lossPpm: number;
  /** The mean length of a loss burst; 1 means independent losses. */
  readonly burst: number;
  readonly duplicatePpm: number;
  /** The maximum delay of a duplicate after its original. */
  readonly replayUs: number;
  /** The maximum extra delay of a message, during which others may overtake it. */
  readonly reorderUs: number;
}

export interface Impairment {
  readonly quality: LinkQuality;
  readonly stream: Prng;
  /** True in the Gilbert-Elliott bad state, in which every signal is lost. */
  isBad: boolean;
}

export type ImpairmentSnapshot = Omit<Impairment, "stream"> & { readonly words: Int32Array };

/** A signal held in a clogged or cut link, and its delay once the link is free again. */
export interface Stuck {
  readonly delayUs: number;
  readonly isFree: boolean;
  readonly signal: RemoteSignal;
}

/** Immutable: shared with snapshots. */
export interface Clog {
  /** The maximum number of held signals; further ones are lost. */
  readonly capacity: number;
}

/** Sampled delays in addition to the link's latency. `copyUs` is -1 if there is no duplicate. */
export interface Drawn {
  readonly extraUs: number;
  readonly copyUs: number;
  readonly isFree: boolean;
}

const MILLION = 1_000_000;
const TAIL_MAX_US = 60 * MILLION;

/** A link that was impaired before continues its random stream. The stream's name seeds it, so it must not change. */
export function startImpairment(
  quality: LinkQuality,
  before: Impairment | undefined,
  [seed, from, to]: readonly [seed: number, from: number, to: number],
): Impairment {
  return { quality, stream: before?.stream ?? createPrng(seed, from, "weather", to), isBad: false };
}

/** Samples the impairment of one signal; undefined if it is lost. */
export function drawImpairment(impairment: Impairment, kind: SignalKind): Drawn | undefined {
  const { quality, stream } = impairment;
  if (isLost(impairment)) return undefined;
  const isMessage = kind === SIGNAL.message || kind === SIGNAL.cast;
  const lateUs = quality.delayUs + tailOf(quality.tailUs, stream);
  const isFree = isMessage && quality.reorderUs > 0;
  const extraUs = lateUs + (isFree ? stream.nextBelow(quality.reorderUs + 1) : 0);
  const isDoubled = isMessage && quality.duplicatePpm > 0 && stream.nextBelow(MILLION) < quality.duplicatePpm;
  const copyUs = isDoubled ? extraUs + stream.nextBelow(quality.replayUs + 1) : -1;
  return { extraUs, copyUs, isFree };
}

function isLost(impairment: Impairment): boolean {
  const { quality, stream } = impairment;
  const { lossPpm, burst } = quality;
  if (lossPpm === 0) return false;
  if (burst <= 1) return stream.nextBelow(MILLION) < lossPpm;
  const leaves = MILLION / burst;
  const enters = lossPpm >= MILLION ? MILLION : (leaves * lossPpm) / (MILLION - lossPpm);
  const drawn = stream.nextBelow(MILLION);
  impairment.isBad = impairment.isBad ? lossPpm >= MILLION || drawn >= leaves : drawn < enters;
  return impairment.isBad;
}

function tailOf(tailUs: number, stream: Prng): number {
  if (tailUs === 0) return 0;
  const unit = (stream.nextBelow(MILLION) + 1) / MILLION;
  return Math.min(TAIL_MAX_US, Math.floor(tailUs * (1 / Math.sqrt(unit) - 1)));
}

export function captureImpairment(impairment: Impairment | undefined): ImpairmentSnapshot | undefined {
  if (impairment === undefined) return undefined;
  const { quality, isBad, stream } = impairment;
  return { quality, isBad, words: stream.state() };
}

export function restoreImpairment(snapshot: ImpairmentSnapshot | undefined): Impairment | undefined {
  if (snapshot === undefined) return undefined;
  const { quality, isBad, words } = snapshot;
  return { quality, isBad, stream: resumePrng(words.slice()) };
}

function mixImpairment(lanes: Lanes, { quality, isBad, stream }: Impairment): void {
  const { delayUs, tailUs, lossPpm, burst, duplicatePpm, replayUs, reorderUs } = quality;
  mixTerm(lanes, [delayUs, tailUs, lossPpm, burst, duplicatePpm, replayUs, reorderUs, isBad]);
  for (const word of stream.state()) mix(lanes, word);
}

/** Mixes a link's impairment state and counters into the hash. A link that never had any adds nothing. */
export function mixDisturbance(
  lanes: Lanes,
  link: {
    readonly impairment: Impairment | undefined;
    readonly clog: Clog | undefined;
    readonly held: readonly Stuck[];
    readonly duplicated: number;
    readonly bytes: number;
  },
): void {
  const { impairment, clog, held, duplicated, bytes } = link;
  if (bytes > 0) mixNumber(lanes, bytes);
  if (duplicated > 0) mixNumber(lanes, duplicated);
  if (impairment !== undefined) mixImpairment(lanes, impairment);
  if (clog !== undefined) mixNumber(lanes, clog.capacity);
  for (const { delayUs, signal } of held) {
    mixNumber(lanes, delayUs);
    mixSignal(lanes, signal);
  }
}
