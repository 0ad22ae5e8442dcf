/** What one decision rests on: the figure that each tried value gave beside the objective, or the controller's moves. */

import type { CSSProperties, ReactNode } from "react";
import { formatSeconds, NBSP } from "#analysis/figures/numbers.ts";
import type { SearchData } from "#analysis/trials/search-data.ts";
import { listTriedRows } from "#analysis/trials/tried-rows.ts";
import { figureText } from "#analysis/trials/wording.ts";
import { placeText } from "../../../parts/picture/search/scales.ts";
import { quantityText } from "../../../parts/picture/search/search-layout.ts";
import { SearchPlot } from "../../../parts/picture/search/search-plot.tsx";
import { openPage } from "../../shared/ui/page-elements.tsx";
import { capitalisedName } from "../../shared/view/messages.ts";
import type { ControllerMove, DecisionEvidence, TuningData } from "../view/assigns.ts";

interface EvidenceCardProps {
  readonly data: TuningData;
  readonly evidence: DecisionEvidence;
  /** It stands in place of the status. */
  readonly note: string | undefined;
}

const ROWS_MAX = 5;

const MOVE_CAUSES: Readonly<Record<ControllerMove["cause"], string>> = {
  backlog: "a backlog grew",
  late: "answers were late",
  load_fell: "the load fell",
  hand_over: "its moves had not helped",
  cure: "a trial found a cure",
  released: "its range or the setting changed",
};

/** What the bars measure. */
function describeBars({ quantity, target }: SearchData): string {
  const objective =
    target === null ? "" : ` (objective: ${figureText(target, quantity.unit).replace(" ", NBSP)})`;
  return `${capitalisedName(quantity.name)}${objective}:`;
}

export function EvidenceCard({ data, evidence, note }: EvidenceCardProps): ReactNode {
  const { path, variable } = data;
  const { search, status, reason, pause, proposal, isUsersRequest } = evidence;
  const step = path.find(({ id }) => id === evidence.step);
  const hasBars = variable.isLive === true;
  const text =
    hasBars || search === null
      ? (reason ?? status.text)
      : `${status.text} Below: the ${quantityText(search)}.`;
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
            {step?.cause === "controller" ? "The range's vote" : "The vote"}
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
      {step?.cause === "controller" && <Moves moves={step.moves} />}
      {hasBars && search && listTriedRows(search, ROWS_MAX).length > 0 && (
        <p className="hint">{describeBars(search)}</p>
      )}
      {search &&
        (hasBars ? <TriedBars search={search} flaw={describeFlaw(data)} /> : <SearchPlot search={search} />)}
      {pause !== null && pause !== text && <p className="hint">{pause}</p>}
    </section>
  );
}

/** The newest moves of a series, each with what the controller had measured. */
function Moves({ moves }: { readonly moves: readonly ControllerMove[] }): ReactNode {
  return (
    <ol className="tuning-moves" aria-label="The controller's moves">
      {moves.slice(-ROWS_MAX).map(({ atS, from, value, cause }) => (
        <li key={atS}>
          <span>{formatSeconds(atS)}</span> <b>{`${placeText([from])} → ${placeText([value])}`}</b>{" "}
          <span>{MOVE_CAUSES[cause]}</span>
        </li>
      ))}
    </ol>
  );
}

/** What was wrong with a value whose bar does not show it. The built-in service constrains only its failed requests. */
function describeFlaw({ isOwnService }: TuningData): string {
  return isOwnService
    ? "but past an error budget or a constraint"
    : "but too many requests were late or failed";
}

function TriedBars({ search, flaw }: { readonly search: SearchData; readonly flaw: string }): ReactNode {
  const { quantity, target, base, candidate } = search;
  const isReplaced =
    !base.isCurrent || candidate?.standing === "accepted" || candidate?.standing === "forced";
  const rows = listTriedRows(search, ROWS_MAX);
  const most = Math.max(target ?? 0, ...rows.map(({ mean }) => mean).filter(Number.isFinite)) || 1;
  const shareOf = (figure: number): number => Math.max(0, Math.min(1, figure / most));
  const looksGood = (mean: number): boolean =>
    Number.isFinite(mean) && (target === null || (quantity.isMaximized ? mean >= target : mean <= target));
  return (
    <dl
      className="tuning-bars"
      aria-label={capitalisedName(quantity.name)}
      style={{ "--objective": target === null ? undefined : shareOf(target) } as CSSProperties}
    >
      {rows.map(({ place, mean, role, isFailing }) => (
        <div key={String(place)} data-role={role}>
          <dt>{`${role === "base" ? (isReplaced ? "was " : "now ") : ""}${placeText(place)}`}</dt>
          <dd
            className="tuning-bar"
            data-has-target={target !== null}
            style={{ "--share": shareOf(mean) } as CSSProperties}
          />
          <dd>{Number.isFinite(mean) ? figureText(mean, quantity.unit) : "failing"}</dd>
          {isFailing && looksGood(mean) && <dd className="tuning-flaw">{flaw}</dd>}
        </div>
      ))}
    </dl>
  );
}
