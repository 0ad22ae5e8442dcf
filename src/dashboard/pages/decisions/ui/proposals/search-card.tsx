/** The search around the proposal in view, as it was at its decision, with the evidence of its trial and its probation. */
import { memo, type ReactNode } from "react";
import type { SearchData } from "#analysis/trials/search-data.ts";
import { Card } from "../../../../parts/page.tsx";
import { ForestPlot } from "../../../../parts/picture/search/forest-plot.tsx";
import { quantityText } from "../../../../parts/picture/search/search-layout.ts";
import { SearchPlot } from "../../../../parts/picture/search/search-plot.tsx";

interface SearchCardProps {
  readonly number: number;
  readonly search: SearchData;
}

export const SearchCard = memo(function SearchCard({ number, search }: SearchCardProps): ReactNode {
  const names = search.titles.join(" and ");
  return (
    <Card title={`The search behind proposal ${number}`} hint={`${quantityText(search)} against ${names}`}>
      <div className="decisions-search">
        <SearchPlot search={search} />
        <div>
          {search.evidence.length === 0 ? <p className="hint">It has no measurements.</p> : null}
          {search.evidence.map((evidence, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: trials are only ever appended.
            <div key={at} style={{ height: 44 + 18 * Math.max(1, Math.min(20, evidence.rows.length)) }}>
              <ForestPlot evidence={evidence} />
            </div>
          ))}
        </div>
      </div>
    </Card>
  );
});
