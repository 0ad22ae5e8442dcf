/** The keys of a server's records on its disk. Observers read them without loading the code that writes them. */

/** Key of the term and the vote. */
export const META_KEY = "raft/meta";
export const META_COPY_KEY = "raft/meta/copy";
export const COMMIT_KEY = "raft/commit";
export const END_KEY = "raft/end";

/** Key of the entry at `index`. */
export function entryKey(index: number): string {
  return `raft/log/${index}`;
}
