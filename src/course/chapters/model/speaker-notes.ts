/** The blocks `::: notes` of a chapter's file. They are no part of the chapter, and only the speaker's window shows them. */

import type { Prose } from "./chapter.ts";
import { listNoteBlocks } from "./comments.ts";
import { splitHeader } from "./header.ts";
import { blockTokensOf } from "./markdown.ts";
import { proseOf } from "./prose.ts";
import { normalised } from "./read-chapter.ts";

export interface SpeakerNote {
  readonly kind: "note";
  readonly line: number;
  readonly blocks: readonly Prose[];
}

/** In the order of their lines. */
export function readSpeakerNotes(given: string): readonly SpeakerNote[] {
  const { header, body } = splitHeader(normalised(given));
  const linesAbove = header.split("\n").length - 1;
  return listNoteBlocks(body).map((note) => {
    const line = linesAbove + note.line;
    const blocks = blockTokensOf(note.text, line).flatMap((token) => proseOf(token, () => undefined) ?? []);
    return { kind: "note", line, blocks };
  });
}
