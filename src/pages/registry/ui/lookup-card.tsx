/** The chosen name and its neighbours, each with an arrow to what a lookup has returned over time. */

import type { ReactNode } from "react";
import type { ChosenName } from "../../../host/assigns/registry.ts";
import { NameLanes } from "../../shared/ui/name-lanes.tsx";
import { shortName } from "./name-cards.ts";

interface LookupCardProps {
  readonly chosen: ChosenName;
  readonly nowUs: number;
  readonly onInspect: (pid: string) => void;
  readonly onSeek: ((event: string) => void) | undefined;
}

export function LookupCard({ chosen, nowUs, onInspect, onSeek }: LookupCardProps): ReactNode {
  const { holder, story, metadata, answers, isClusterWide } = chosen;
  const isGapOver = story?.during.holderCount === 0 && story.after !== null;
  return (
    <section className="part-card name-lookup" aria-label={`Look up ${shortName(chosen)}`}>
      <header>
        <h3>{`What a lookup returns${isClusterWide && answers.length === 0 ? " on the name’s own node" : ""}`}</h3>
        {metadata !== "" && (
          <details>
            <summary>Metadata</summary>
            {metadata}
          </details>
        )}
        {isGapOver && onSeek !== undefined && (
          <button type="button" className="button" onClick={() => onSeek(story.during.event)}>
            Rewind to the gap
          </button>
        )}
        {holder !== null && (
          <button type="button" className="button" onClick={() => onInspect(holder.pid)}>
            Inspect
          </button>
        )}
      </header>
      <NameLanes lanes={[chosen, ...chosen.neighbours]} nowUs={nowUs} />
    </section>
  );
}
