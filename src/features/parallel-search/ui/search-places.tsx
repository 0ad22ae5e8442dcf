/**
 * Where one team looked: a dot for each trial, the first at the top, from the smallest value on the left to the largest on
 * the right. The better the trial, the fuller the dot.
 */
import type { SearchRow } from "../view/search-assigns.ts";
import { standingText, TEAM_TITLES } from "./search-words.ts";

interface PlacesProps {
  readonly team: string;
  readonly search: SearchRow;
  readonly isRevealed: boolean;
  readonly colour: string;
  readonly select: (target: string) => void;
}

const percent = (share: number): string => `${(share * 100).toFixed(2)}%`;

export function SearchPlaces({ team, search, isRevealed, colour, select }: PlacesProps) {
  const { places, losses, optimum, pid } = search;
  const title = TEAM_TITLES[team] ?? team;
  const rows = Math.min(search.trialsMax, Math.max(places.length, SHOWN_MIN));
  return (
    <figure className="chart" aria-label={title}>
      <figcaption className="chart-head">
        <h3 className="chart-title">
          <button type="button" className="variable-name" onClick={() => select(pid)}>
            {title}
          </button>
        </h3>
        <span className="chart-hint">{standingText(search)}</span>
      </figcaption>
      <svg className="search-places" role="img" aria-label={`${title}: ${places.length} places tried`}>
        {isRevealed ? (
          <line className="search-optimum" x1={percent(optimum)} x2={percent(optimum)} y1="0" y2="100%" />
        ) : null}
        {places.map((place, trial) => {
          const good = 1 - Math.min(1, Math.max(0, losses[trial] ?? 1));
          return (
            <circle
              // biome-ignore lint/suspicious/noArrayIndexKey: a trial is its number.
              key={trial}
              cx={percent(place)}
              cy={percent((trial + 0.5) / rows)}
              r={2 + 2.5 * good}
              stroke={colour}
              fill={colour}
              fillOpacity={good}
            />
          );
        })}
      </svg>
      <p className="search-axis">
        <span>smaller</span>
        <span>larger</span>
      </p>
    </figure>
  );
}

/** Rows that a picture has room for from the start. */
const SHOWN_MIN = 160;
