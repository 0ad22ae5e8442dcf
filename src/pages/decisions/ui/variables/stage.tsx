/** One stage of a left-to-right pipeline: its mark shows whether it was reached, its text what happened there. */
import type { ReactNode } from "react";
import type { StageProgress } from "./proposal-messages.ts";

interface StageProps {
  readonly title: string;
  readonly progress: StageProgress;
  readonly children: ReactNode;
}

const PROGRESS_WORD: Readonly<Record<StageProgress, string>> = {
  done: "done",
  now: "in progress",
  pending: "not reached",
  failed: "ended here",
};

export function Stage({ title, progress, children }: StageProps) {
  return (
    <li className={`phase phase-${progress}`}>
      <span className="phase-title">
        <span className="phase-mark" aria-hidden="true" />
        {title}
        <span className="visually-hidden">{`, ${PROGRESS_WORD[progress]}: `}</span>
      </span>
      <span className="phase-text">{children}</span>
    </li>
  );
}
