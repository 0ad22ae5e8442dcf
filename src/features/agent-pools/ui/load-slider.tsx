/** Sets the job rate. It acts when the thumb has come to rest, so that one drag is one entry in the journal. */

import { type ReactNode, useEffect, useState } from "react";
import { pluralize } from "../../../engine/base/index.ts";
import type { PageProps } from "../../../web/page.ts";
import "./load-slider.css";

const SLIDER_MAX = 80;
const REST_MS = 350;

export function LoadSlider({
  rate,
  act,
}: { readonly rate: number } & Pick<PageProps<"pools">, "act">): ReactNode {
  // `from` is the run's rate when it was moved. Once the run has another, the run's is shown again.
  const [draft, setDraft] = useState<{ readonly from: number; readonly rate: number } | null>(null);
  if (draft !== null && draft.from !== rate) setDraft(null);
  useEffect(() => {
    if (draft === null) return undefined;
    const timer = setTimeout(() => act({ kind: "set_job_rate", target: "world", rate: draft.rate }), REST_MS);
    return () => clearTimeout(timer);
  }, [draft, act]);
  const shown = draft?.rate ?? rate;
  return (
    <label className="load-slider">
      Load
      <input
        type="range"
        min={0}
        max={Math.max(SLIDER_MAX, rate)}
        value={shown}
        aria-valuetext={`${pluralize(shown, "job")} a second`}
        onChange={({ target }) => setDraft({ from: rate, rate: target.valueAsNumber })}
      />
      <b className="number" aria-hidden="true">{`${shown} jobs/s`}</b>
    </label>
  );
}
