/** The answers of a class that is over, beside its run. */
import { useState } from "react";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { RecordedTallies } from "./recorded-tallies.tsx";
import "../teach/panel.css";
import "../teach/bench.css";
import "./live.css";

export function ReplayPanel() {
  const [isCompact, setIsCompact] = useState(false);
  return (
    <aside className="side-panel live bench" data-compact={isCompact} aria-label="Class answers">
      <header className="panel-header live-header">
        <h2>Class answers</h2>
        <Button onPress={() => setIsCompact(!isCompact)}>{isCompact ? "Expand" : "Collapse"}</Button>
      </header>
      {isCompact ? null : (
        <div className="teach-body">
          <RecordedTallies />
        </div>
      )}
    </aside>
  );
}
