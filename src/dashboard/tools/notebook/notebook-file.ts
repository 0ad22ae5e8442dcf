/** A Livebook notebook as a file. The page tells it from other files without loading the reader. */

/** Notepad adds `.txt`, and some sites serve a notebook as `.livemd.md`. */
export const NOTEBOOK_ENDING = /\.livemd(?: ?\(\d+\))?(?:\.txt|\.md)?$/i;

/**
 * Bytes of a Livebook notebook.
 *
 * @limit Console
 */
const NOTEBOOK_BYTES_MAX = 500_000;

/** It needs only the size, so that a large file is refused before it is read. */
export function whyNotebookTooLarge(fileName: string, bytes: number): string | undefined {
  if (bytes <= NOTEBOOK_BYTES_MAX) return undefined;
  return `${fileName} is too large: a notebook may have ${NOTEBOOK_BYTES_MAX / 1_000} kB. Export it from Livebook without outputs, or split it.`;
}
