/**
 * Byte strings in the pages of a file. Pages are reference-counted, so that several checkpoints can share one.
 *
 * Invariants
 * - A page's checksum stays in memory and is verified at every read, so nothing but what was written is ever returned.
 * - A page that has lost its last reference is never used again; its place in the file is.
 */

import { type CacheFile, PAGE_BYTES } from "./cache-file.ts";

export type PageFile = Pick<CacheFile, "read" | "write">;

export interface Page {
  /** Its place in the file. */
  index: number;
  references: number;
  readonly checksum: number;
}

/** `length` bytes from `offset` in a sequence of pages. */
export interface Extent {
  readonly pages: readonly Page[];
  readonly offset: number;
  readonly length: number;
}

export function pagesOf({ pages, offset, length }: Extent): readonly Page[] {
  return pages.slice(Math.floor(offset / PAGE_BYTES), Math.ceil((offset + length) / PAGE_BYTES));
}

export class PageStore {
  /** All that was ever written. */
  writtenBytes = 0;
  readonly #file: PageFile;
  readonly #places: (Page | undefined)[] = [];
  #count = 0;
  readonly #buffer = new Uint8Array(PAGE_BYTES);
  /** The page that `#buffer` holds. */
  #buffered: Page | undefined;

  constructor(file: PageFile) {
    this.#file = file;
  }

  get bytes(): number {
    return this.#count * PAGE_BYTES;
  }

  /** Writes the parts end to end into new pages, which the caller must `retain`. */
  write(parts: readonly Uint8Array[]): readonly Extent[] {
    const pages: Page[] = [];
    let end = 0;
    const flush = (): void => {
      const page = { index: -1, references: 0, checksum: checksumOf(this.#buffer) };
      this.#place(page, (pages.at(-1)?.index ?? -1) + 1);
      this.#count++;
      pages.push(page);
    };
    this.#buffered = undefined;
    const extents = parts.map((part): Extent => {
      const offset = end;
      for (let done = 0; done < part.length;) {
        const piece = part.subarray(done, done + PAGE_BYTES - (end % PAGE_BYTES));
        this.#buffer.set(piece, end % PAGE_BYTES);
        done += piece.length;
        end += piece.length;
        if (end % PAGE_BYTES === 0) flush();
      }
      return { pages, offset, length: part.length };
    });
    if (end % PAGE_BYTES !== 0) flush();
    return extents;
  }

  /** Throws if the file does not hold what was written. */
  read({ pages, offset, length }: Extent): Uint8Array<ArrayBuffer> {
    const bytes = new Uint8Array(length);
    for (let done = 0; done < length;) {
      this.#load(pages[Math.floor((offset + done) / PAGE_BYTES)] as Page);
      const start = (offset + done) % PAGE_BYTES;
      const piece = this.#buffer.subarray(start, start + length - done);
      bytes.set(piece, done);
      done += piece.length;
    }
    return bytes;
  }

  retain(pages: readonly Page[]): void {
    for (const page of pages) page.references++;
  }

  release(pages: readonly Page[]): void {
    for (const page of pages) {
      if (--page.references > 0) continue;
      this.#places[page.index] = undefined;
      this.#count--;
    }
  }

  /** Forgets all pages. None may be used afterwards. */
  clear(): void {
    this.#places.length = 0;
    this.#count = 0;
  }

  /** Moves the pages beyond `limitBytes` to free places before it, of which there must be enough. */
  compact(limitBytes: number): void {
    for (const page of this.#places.splice(Math.floor(limitBytes / PAGE_BYTES))) {
      if (page === undefined) continue;
      this.#load(page);
      this.#place(page, 0);
    }
  }

  /** Writes the buffer to the first free place from `fromIndex` on. */
  #place(page: Page, fromIndex: number): void {
    const free = this.#places.indexOf(undefined, fromIndex);
    page.index = free < 0 ? this.#places.length : free;
    const written = this.#file.write(this.#buffer, page.index * PAGE_BYTES);
    if (written !== PAGE_BYTES) throw new Error("a page was written in part");
    this.#places[page.index] = page;
    this.writtenBytes += PAGE_BYTES;
  }

  #load(page: Page): void {
    if (page === this.#buffered) return;
    this.#buffered = undefined;
    const read = this.#file.read(this.#buffer, page.index * PAGE_BYTES);
    if (read !== PAGE_BYTES || checksumOf(this.#buffer) !== page.checksum)
      throw new Error("a page is damaged");
    this.#buffered = page;
  }
}

/** Each round is a bijection, so a change within one word is always detected. */
function checksumOf({ buffer }: Uint8Array): number {
  const words = new Int32Array(buffer);
  let sum = 1;
  for (let i = 0; i < words.length; i++) {
    sum = Math.imul(sum ^ (words[i] as number), 0x9e3779b1);
    sum ^= sum >>> 15;
  }
  return sum;
}
