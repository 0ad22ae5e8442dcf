/** The ledger that strict protocols agree on: the buyers, in order. */

import type { Answer } from "./protocol.ts";

/** Request ids. They are never compacted, so a stock can have thousands of units, but not millions. */
export type Book = readonly string[];

/** Appends requests to the ledger in order, while stock lasts. A repeated request does not get a second unit. */
export function entered(book: Book, requests: Book, stock: number): Book {
  const news = requests.filter((request, i) => !book.includes(request) && requests.indexOf(request) === i);
  const added = news.slice(0, stock - book.length);
  return added.length === 0 ? book : [...book, ...added];
}

/** Answers the waiting requests that the ledger decides, and returns the rest as still waiting. */
export function settled(
  waiting: Book,
  book: Book,
  stock: number,
): { readonly answers: readonly Answer[]; readonly waiting: Book } {
  const isFull = book.length >= stock;
  const answers = waiting.flatMap((request): Answer[] => {
    if (book.includes(request)) return [[request, "sold"]];
    return isFull ? [[request, "sold_out"]] : [];
  });
  if (answers.length === 0) return { answers, waiting };
  return { answers, waiting: isFull ? [] : waiting.filter((request) => !book.includes(request)) };
}
