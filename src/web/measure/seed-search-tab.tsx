/** Seed search: finds a seed whose random faults violate an invariant, and shrinks the failure. */
import { useStore } from "zustand";
import { experimentStore, type SeedSearchRun } from "../state/experiment-store.ts";
import { formatCount, formatNumber } from "../widgets/format.ts";
import { counted } from "../widgets/words.ts";
import { FoundRun } from "./found-run.tsx";
import { ProgressRow } from "./progress-row.tsx";
import { SeedSearchForm } from "./seed-search-form.tsx";

export function SeedSearchTab() {
  const hunt = useStore(experimentStore, (state) => state.hunt);
  return (
    <>
      <SeedSearchForm />
      {hunt === null ? null : <SeedSearchOutcome hunt={hunt} />}
    </>
  );
}

function SeedSearchOutcome({ hunt }: { readonly hunt: SeedSearchRun }) {
  const { status, request, progress } = hunt;
  const { seeds, events, others, found, whyInconclusive } = progress;
  const nothingFound = whyInconclusive === undefined ? "no violation" : "search failed";
  const verdict = found === null ? nothingFound : `seed ${found.seed} fails`;
  const elsewhere = others === 0 ? "" : `, a different invariant was violated in ${formatCount(others)}`;
  const ending = status === "stopped" ? ", stopped" : "";
  const text = `${counted(seeds, "seed")}, ${formatNumber(events, "events")}, ${verdict}${elsewhere}${ending}`;
  const share = found === null ? seeds / request.count : 1;
  return (
    <>
      <ProgressRow label="Seed search" share={share} text={text} isRunning={status === "running"} />
      {whyInconclusive === undefined ? null : (
        <p className="measure-problem" role="alert">
          These seeds prove nothing, because {whyInconclusive}.
        </p>
      )}
      {found === null ? null : <FoundRun found={found} seededBug={request.seededBug} />}
    </>
  );
}
