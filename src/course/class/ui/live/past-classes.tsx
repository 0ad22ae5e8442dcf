/** The answers of this browser's live classes, to read, copy or delete. */

import { useState } from "react";
import { useStore } from "zustand";
import { pluralize } from "#beam/base/index.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { CopyRows } from "../teach/copy-rows.tsx";
import { HistogramBars } from "../teach/histogram.tsx";
import { deleteTallies, historyStore, type PastClass } from "./class-history.ts";
import { barsOfTally, rowsOfTallies } from "./tally.ts";

export function PastClasses() {
  const classes = useStore(historyStore);
  if (classes.length === 0) return null;
  return (
    <section className="bench-earlier teach-part" aria-label="Saved answers">
      <h3>Saved answers</h3>
      {classes.map((one) => (
        <Answers key={one.code} {...one} />
      ))}
    </section>
  );
}

function Answers({ code, timeMs, tallies }: PastClass) {
  const [isDeleting, setIsDeleting] = useState(false);
  const time = new Date(timeMs).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" });
  return (
    <details>
      <summary>{`${time} (${pluralize(tallies.length, "question")})`}</summary>
      <div className="control-row">
        <CopyRows rows={rowsOfTallies(tallies)} />
        <Button onPress={() => setIsDeleting(!isDeleting)}>{isDeleting ? "Keep" : "Delete"}</Button>
        {isDeleting ? (
          <Button variant="danger" onPress={() => deleteTallies(code)}>
            Delete these answers
          </Button>
        ) : null}
      </div>
      {tallies.map((tally) => (
        <div key={tally.round} className="histogram">
          <h4>{tally.question}</h4>
          <HistogramBars bars={barsOfTally(tally)} />
        </div>
      ))}
    </details>
  );
}
