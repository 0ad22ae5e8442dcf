/**
 * Shows teams that search for the best value of one variable: the points that each has tried, and its regret. Only the simulator
 * knows the optimum, which is shown on request.
 */
import { useState } from "react";
import { Button } from "../../../../web/widgets/button.tsx";
import type { SearchRow } from "../view/search-assigns.ts";
import { SearchPlaces } from "./search-places.tsx";
import { SearchRegret } from "./search-regret.tsx";
import "../../../../web/charts/chart.css";
import "./search.css";

interface SearchProps {
  readonly searches: Readonly<Record<string, SearchRow>>;
  readonly select: (target: string) => void;
}

const colourOf = (index: number): string => `var(--series-${index + 1})`;

export function SearchView({ searches, select }: SearchProps) {
  const [isRevealed, setIsRevealed] = useState(false);
  const teams = Object.entries(searches);
  return (
    <section className="variables-page" aria-label="Variables">
      <header className="search-header">
        <p>Each dot is one trial, with the earliest at the top. Larger, darker dots are better results.</p>
        <Button pressed={isRevealed} onPress={() => setIsRevealed(!isRevealed)}>
          Reveal the optimum
        </Button>
      </header>
      <div className="search-teams">
        {teams.map(([team, search], index) => (
          <SearchPlaces key={team} {...{ team, search, isRevealed, select }} colour={colourOf(index)} />
        ))}
      </div>
      <SearchRegret searches={searches} colourOf={colourOf} />
    </section>
  );
}
