/** What one decision rests on: the figure that each tried value gave, beside the objective. */

import type { CSSProperties, ReactNode } from "react";
import { NBSP } from "#analysis/figures/numbers.ts";
import type { SearchData } from "#analysis/trials/search-data.ts";
import { listTriedRows } from "#analysis/trials/tried-rows.ts";
import { figureText } from "#analysis/trials/wording.ts";
import { placeText } from "../../../parts/picture/search/scales.ts";
import { quantityText } from "../../../parts/picture/search/search-layout.ts";
import { SearchPlot } from "../../../parts/picture/search/search-plot.tsx";
import { openPage } from "../../shared/ui/page-elements.tsx";
import { capitalisedName } from "../../shared/view/messages.ts";
import type { DecisionEvidence, TuningData } from "../view/assigns.ts";

interface EvidenceCardProps {
  readonly data: TuningData;
  readonly evidence: DecisionEvidence;
  /** It stands in place of the status. */
  readonly note: string | undefined;
}

const ROWS_MAX = 5;

/** What the bars measure. */
function describeBars({ quantity, target }: SearchData): string {
  const objective =
    target === null ? "" : ` (objective: ${figureText(target, quantity.unit).replace(" ", NBSP)})`;
  return `${capitalisedName(quantity.name)}${objective}:`;
}

export function EvidenceCard({ data: { path, variable }, evidence, note }: EvidenceCardProps): ReactNode {
  const { search, status, reason, proposal, isUsersRequest } = evidence;
  const step = path.find(({ version }) => version === evidence.version);
  const hasBars = variable.isLive === true;
  const isRemembered = step?.cause === "return" && search.evidence[0]?.pooled == null;
  const text = hasBars ? (reason ?? status.text) : `${status.text} Below: the ${quantityText(search)}.`;
  const title = step
    ? `Why ${placeText([step.value])}, at ${Math.floor(step.atS)}\u00a0s?`
    : isUsersRequest
      ? "Your request"
      : "The search so far";
  return (
    <section className="part-card tuning-evidence" aria-label="Evidence">
      <header>
        <h3>{title}</h3>
        {proposal !== null && (
          <button
            type="button"
            className="link-button"
            onClick={() => openPage("coordination", { proposal, section: undefined })}
          >
            The vote
          </button>
        )}
      </header>
      <p className="tuning-reason" data-trouble={status.isTrouble && text.startsWith(status.text)}>
        {note ?? text}
      </p>
      {/* The agents' own trials would interrupt a screen reader every few seconds. */}
      <p className="visually-hidden" role="status">
        {note ?? (isUsersRequest ? status.text : "")}
      </p>
      {hasBars && !isRemembered && listTriedRows(search, ROWS_MAX).length > 0 && (
        <p className="hint">{describeBars(search)}</p>
      )}
      {isRemembered ? null : hasBars ? <TriedBars search={search} /> : <SearchPlot search={search} />}
    </section>
  );
}

function TriedBars({ search }: { readonly search: SearchData }): ReactNode {
  const { quantity, target, base, candidate } = search;
  const isReplaced =
    !base.isCurrent || candidate?.standing === "accepted" || candidate?.standing === "forced";
  const rows = listTriedRows(search, ROWS_MAX);
  const most = Math.max(target ?? 0, ...rows.map(({ mean }) => mean).filter(Number.isFinite)) || 1;
  const shareOf = (figure: number): number => Math.max(0, Math.min(1, figure / most));
  return (
    <dl
      className="tuning-bars"
      aria-label={capitalisedName(quantity.name)}
      style={{ "--objective": target === null ? undefined : shareOf(target) } as CSSProperties}
    >
      {rows.map(({ place, mean, role }) => (
        <div key={String(place)} data-role={role}>
          <dt>{`${role === "base" ? (isReplaced ? "was " : "now ") : ""}${placeText(place)}`}</dt>
          <dd
            className="tuning-bar"
            data-has-target={target !== null}
            style={{ "--share": shareOf(mean) } as CSSProperties}
          />
          <dd>{Number.isFinite(mean) ? figureText(mean, quantity.unit) : "failing"}</dd>
        </div>
      ))}
    </dl>
  );
}
