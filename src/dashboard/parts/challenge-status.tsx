/** The line below the sliders of "Tune it yourself" and of a chapter's goal: what to do next, or the verdict. */

import type { ReactNode } from "react";
import "./challenge-status.css";

export interface Status {
  readonly title: string;
  readonly detail?: ReactNode;
  readonly tone?: "good" | "problem";
}

export function ChallengeStatus({ title, detail, tone }: Status): ReactNode {
  return (
    <p className="challenge-status" role="status" data-tone={tone}>
      <strong>{title}</strong> <span>{detail}</span>
    </p>
  );
}
