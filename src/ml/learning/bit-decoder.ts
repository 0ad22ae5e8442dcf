/**
 * An arithmetic decoder for bits. It must use the same probability model as the encoder.
 *
 * Invariant: it uses only integers below 2⁵³, so every engine decodes the same bits.
 */

/** Probabilities are fixed-point numbers, with this value standing for 1. */
export const CERTAIN = 0x1_0000;
/** Probabilities stay this far from 0 and 1, so that both bit values can always be encoded. */
const DOUBT = 32;

const MAX = 0xffff_ffff;

export class BitDecoder {
  readonly #bytes: Uint8Array;
  #at: number;
  #low = 0;
  #high = MAX;
  #code = 0;

  /** Reads from `from` on. Beyond the end there are zeros. */
  constructor(bytes: Uint8Array, from: number) {
    this.#bytes = bytes;
    this.#at = from;
    for (let i = 0; i < 4; i++) this.#code = this.#withNext(this.#code);
  }

  /** Decodes the next bit, given that the probability of a 1 is `ones / CERTAIN`. */
  next(ones: number): 0 | 1 {
    const share = Math.min(CERTAIN - DOUBT, Math.max(DOUBT, ones));
    const middle = this.#low + Math.floor(((this.#high - this.#low) * share) / CERTAIN);
    const bit = this.#code <= middle ? 1 : 0;
    if (bit === 1) this.#high = middle;
    else this.#low = middle + 1;
    while (((this.#low ^ this.#high) & 0xff00_0000) === 0) {
      this.#low = (this.#low << 8) >>> 0;
      this.#high = ((this.#high << 8) | 0xff) >>> 0;
      this.#code = this.#withNext(this.#code);
    }
    return bit;
  }

  #withNext(code: number): number {
    return ((code << 8) | (this.#bytes[this.#at++] ?? 0)) >>> 0;
  }
}
