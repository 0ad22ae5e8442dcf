/** Edits an added chapter: the order of its figures, and its Markdown. */

import { type ReactNode, useDeferredValue, useEffect, useMemo, useRef, useState } from "react";
import type { ChapterFile } from "#analysis/chapter-file.ts";
import { saveFile } from "#dashboard/parts/save-file.ts";
import { Button, IconButton } from "#dashboard/parts/widgets/button.tsx";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import { openCourse } from "#dashboard/state/open-course.ts";
import { listFigurePassages, removeFigure, swapFigures } from "../model/edit-chapter.ts";
import { readOwnChapter } from "../model/own-course.ts";
import { whyUnreadable } from "../model/read-chapter.ts";
import { type ChapterDraft, discardDraft, saveDraft, setDraft } from "./chapter-drafts.ts";
import { Mistakes, WritingGuideLink } from "./chapter-offer.tsx";

const CUTS_COMMENT = "That would cut through a comment. Make the change in the text below.";

/** The first line for which Publish and Download refuse the chapter. */
function findRefusedLine(source: ChapterFile): number | undefined {
  const chapter = readOwnChapter(source);
  return chapter.ok ? chapter.value.warnings.find(({ isRefusal }) => isRefusal)?.line : undefined;
}

function selectLine(editor: HTMLTextAreaElement, line: number): void {
  const rows = editor.value.split("\n", line);
  const end = rows.join("\n").length;
  // The focus scrolls to a caret, but not to a range.
  editor.setSelectionRange(end, end);
  editor.focus();
  editor.setSelectionRange(end - (rows.at(-1)?.length ?? 0), end);
}

export function ChapterEditor({
  id,
  draft,
}: {
  readonly id: string;
  readonly draft: ChapterDraft;
}): ReactNode {
  const { base, text } = draft;
  const [mistakes, setMistakes] = useState<readonly string[]>([]);
  const [refusedLine] = useState(() => findRefusedLine({ ...base, text }));
  const heading = useRef<HTMLHeadingElement>(null);
  const editor = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    if (refusedLine !== undefined && editor.current) selectLine(editor.current, refusedLine);
    else heading.current?.focus();
  }, [refusedLine]);
  const change = (next: string): void => setDraft(id, { base, text: next });
  const apply: OrderProps["onEdit"] = (edit, index) => {
    const edited = edit(text, index);
    setMistakes(edited === undefined ? [CUTS_COMMENT] : []);
    if (edited !== undefined) change(edited);
    return edited !== undefined;
  };
  const save = (): void => {
    const saved = saveDraft(id, draft);
    if (saved.ok) openCourse({ chapter: saved.value.id });
    else setMistakes(saved.error.split("\n"));
  };
  const download = (): void =>
    saveFile(base.file.replace(/.*\//, ""), new Blob([text], { type: "text/markdown" }));
  return (
    <article className="reading-frame chapter chapter-editor">
      <h1 ref={heading} tabIndex={-1}>{`Edit ${base.file}`}</h1>
      <div className="control-row course-actions">
        <Button variant="primary" onPress={save}>
          Save
        </Button>
        <Button onPress={() => discardDraft(id, draft)}>
          {text === base.text ? "Cancel" : "Discard changes"}
        </Button>
        <Button hint="Your own copy, with your comments and speaker notes" onPress={download}>
          Download with notes
        </Button>
        <WritingGuideLink />
        {text !== base.text && <span className="hint">Not saved</span>}
      </div>
      {mistakes.length > 0 && <Mistakes mistakes={mistakes} />}
      <FigureOrder text={useDeferredValue(text)} onEdit={apply} />
      <textarea
        ref={editor}
        aria-label="Markdown"
        value={text}
        spellCheck={false}
        onChange={({ currentTarget }) => change(currentTarget.value)}
      />
    </article>
  );
}

interface OrderProps {
  readonly text: string;
  /** Returns whether the edit was made. */
  readonly onEdit: (edit: typeof swapFigures, index: number) => boolean;
}

function FigureOrder({ text, onEdit }: OrderProps): ReactNode {
  const figures = useMemo(() => (whyUnreadable(text) === undefined ? listFigurePassages(text) : []), [text]);
  const list = useRef<HTMLOListElement>(null);
  if (figures.length === 0) return null;
  const findButtons = (index: number): readonly HTMLButtonElement[] => [
    ...(list.current?.children[index]?.querySelectorAll("button") ?? []),
  ];
  // The focus follows the figure, so that the next press moves it further.
  const move = (from: number, to: number): void => {
    if (!onEdit(swapFigures, Math.min(from, to))) return;
    const [up, down] = findButtons(to);
    (to < from ? [up, down] : [down, up]).find((button) => !button?.disabled)?.focus();
  };
  const remove = (index: number): void => {
    if (onEdit(removeFigure, index) && index === figures.length - 1)
      findButtons(index - 1)
        .at(-1)
        ?.focus();
  };
  return (
    <ol ref={list} aria-label="Order of the figures">
      {figures.map(({ title }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two figures may have the same title
        <li key={index}>
          <span dir="auto">{`${index + 1}. ${title}`}</span>
          <IconButton
            label={`Move figure ${index + 1} up`}
            icon={<Icon name="chevronUp" />}
            disabled={index === 0}
            onPress={() => move(index, index - 1)}
          />
          <IconButton
            label={`Move figure ${index + 1} down`}
            icon={<Icon name="chevronDown" />}
            disabled={index === figures.length - 1}
            onPress={() => move(index, index + 1)}
          />
          <IconButton
            label={`Remove figure ${index + 1}`}
            icon={<Icon name="close" />}
            onPress={() => remove(index)}
          />
        </li>
      ))}
    </ol>
  );
}
