/**
 * Where one team looked: a dot for each trial, the first at the top, from the smallest value on the left to the largest on
 * the right. The better the trial, the fuller the dot.
 */
import { useMemo } from "react";
import type { XyData } from "../../../../web/charts/chart-types.ts";
import { XyChart } from "../../../../web/charts/xy-chart.tsx";
import { PHONE, useMedia } from "../../../../web/widgets/use-media.ts";
import type { SearchRow } from "../view/search-assigns.ts";
import { standingText, TEAM_TITLES } from "./search-messages.ts";

interface PlacesProps {
  readonly team: string;
  readonly search: SearchRow;
  readonly isRevealed: boolean;
  readonly colour: string;
  readonly select: (target: string) => void;
}

export function SearchPlaces({ team, search, isRevealed, colour, select }: PlacesProps) {
  const title = TEAM_TITLES[team] ?? team;
  const data = useMemo(() => placesData(search, colour, isRevealed), [search, colour, isRevealed]);
  // On a phone the teams stand below each other, and all three are to be in view.
  const height = useMedia(PHONE) ? 140 : 220;
  return (
    <figure className="chart" aria-label={title}>
      <figcaption className="chart-head">
        <h3 className="chart-title">
          <button type="button" className="variable-name" onClick={() => select(search.pid)}>
            {title}
          </button>
        </h3>
        <span className="chart-hint">{standingText(search)}</span>
      </figcaption>
      <div role="img" aria-label={`${title}: ${search.places.length} values tried`}>
        <XyChart data={data} height={height} />
      </div>
    </figure>
  );
}

function placesData(
  { places, losses, optimum, trialsMax }: SearchRow,
  colour: string,
  isRevealed: boolean,
): XyData {
  const rows = Math.min(trialsMax, Math.max(places.length, SHOWN_MIN));
  return {
    x: {
      title: "learning rate",
      domain: [0, 1],
      ticks: [0, 1],
      format: (place) => (place === 0 ? "low" : "high"),
    },
    y: { title: "trial", domain: [0, rows], ticks: [0, Math.round(rows / 2), rows], reversed: true },
    series: [],
    dots: places.map((x, index) => {
      const good = 1 - Math.min(1, Math.max(0, losses[index] ?? 1));
      const id = index + 1;
      return { id, x, y: id, label: `Trial ${id}`, colour, radiusPx: 2 + 2.5 * good, fillOpacity: good };
    }),
    rules: isRevealed ? [{ axis: "x", at: optimum, label: "optimum", dashed: true }] : [],
  };
}

/** Rows that a picture has room for from the start. */
const SHOWN_MIN = 160;
