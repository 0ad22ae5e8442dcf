/** The ledger that strict protocols agree on: the buyers, in order. */

import type { Answer } from "./protocol.ts";

/** Names of requests. */
export type Book = readonly string[];

/** The book after these requests, first come, first served. Nobody gets two units, however often they have asked. */
export function entered(book: Book, requests: Book, stock: number): Book {
  const news = requests.filter((request, i) => !book.includes(request) && requests.indexOf(request) === i);
  const added = news.slice(0, stock - book.length);
  return added.length === 0 ? book : [...book, ...added];
}

/** Answers to whoever waits here and is told by the book; the others go on waiting. */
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
