/** A chapter's cards, which lead to a section of the course, or to a lab with the reader's score. */

import type { ReactNode } from "react";
import { useStore } from "zustand";
import type { StageResult } from "#analysis/labs/results.ts";
import { pluralize } from "#beam/base/index.ts";
import { LABS } from "#catalog/labs.ts";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import { writeLabPlace } from "#dashboard/state/lab-place.ts";
import { keptStore, progressOf, recordOf } from "#dashboard/state/saved/lab-storage.ts";
import type { LabBlock, ReadingBlock } from "../model/chapter.ts";
import { FULL_MARKS } from "./chapter-progress.ts";
import { unknownName } from "./figure-options.ts";
import { MistakeNote, Words } from "./prose-view.tsx";

export function ReadingCard({
  block: { title, summary, text, href },
}: {
  readonly block: ReadingBlock;
}): ReactNode {
  return (
    <section className="card chapter-card" aria-label={`Further reading: ${title}`}>
      <p className="chapter-card-kind">Further reading</p>
      <h3>{title}</h3>
      <p>{text.length > 0 ? <Words parts={text} /> : summary}</p>
      <div className="control-row course-actions">
        <a className="button" href={href}>
          Read the section
        </a>
      </div>
    </section>
  );
}

export function LabCard({ block: { id, line, text, minutes } }: { readonly block: LabBlock }): ReactNode {
  const kept = useStore(keptStore);
  const lab = LABS.find((one) => one.id === id);
  const ids = LABS.map((one) => one.id);
  if (lab === undefined) return <MistakeNote line={line} cause={unknownName("lab", id, ids)} />;
  const { best, language } = progressOf(kept, id);
  const checked = recordOf(kept, "checked", `${id}.${language}`)?.result.stages;
  return (
    <section className="card chapter-card chapter-task chapter-lab" aria-label={`Lab: ${lab.title}`}>
      <div>
        <p className="chapter-card-kind">
          Lab{" "}
          <span className="hint">{`${minutes ? `about ${minutes} minutes, ` : ""}in Elixir or TypeScript`}</span>
        </p>
        <h3>{lab.title}</h3>
        <p>{text.length > 0 ? <Words parts={text} /> : lab.summary}</p>
        <div className="control-row course-actions">
          <a className="button button-primary" href={writeLabPlace({ id })}>
            {best === FULL_MARKS
              ? "Open the lab"
              : recordOf(kept, "progress", id)
                ? "Continue the lab"
                : "Start the lab"}
          </a>
        </div>
      </div>
      <LabStages titles={lab.stages} {...{ checked, best }} />
    </section>
  );
}

interface LabStagesProps {
  readonly titles: readonly string[];
  /** Of the last check, if there was one. */
  readonly checked: readonly StageResult[] | undefined;
  readonly best: number | null;
}

function LabStages({ titles, checked, best }: LabStagesProps): ReactNode {
  const stages = checked ?? titles.map((title) => ({ title, passed: undefined }));
  const count = `${stages.filter(({ passed }) => passed).length} of ${pluralize(stages.length, "stage")} passed`;
  return (
    <div className="slab chapter-lab-score">
      <p className="hint">{best === null ? count : `${count} · best score ${best} of ${FULL_MARKS}`}</p>
      <ul aria-label="Stages">
        {stages.map(({ title, passed }) => (
          <li key={title} data-passed={passed}>
            {passed === undefined ? <i /> : <Icon name={passed ? "check" : "close"} size={16} />}
            {title}
            {passed !== undefined && (
              <span className="visually-hidden">{passed ? ": passed" : ": failed"}</span>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}
