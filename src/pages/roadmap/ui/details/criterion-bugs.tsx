/** The seeded bugs that a criterion must catch. Ticking one measures the criterion again with it. */
import type { ReactNode } from "react";
import { CRITERION_BUGS } from "../../../../features/roadmap/index.ts";
import type { CriterionRow } from "../../view/assigns.ts";
import { chooseBug } from "../choices.ts";

/** `chosen` follows the user at once, while the row's measurement follows the worker. */
export function CriterionBugs({
  row,
  chosen,
}: {
  readonly row: CriterionRow;
  readonly chosen: string | undefined;
}): ReactNode {
  return (
    <fieldset className="roadmap-bugs">
      <legend>Seeded bugs that it must catch. Tick one to measure “After” with it.</legend>
      {row.bugs.map((name) => (
        <label key={name}>
          <input
            type="checkbox"
            checked={name === chosen}
            onChange={() => chooseBug(row.id, name === chosen ? undefined : name)}
          />
          <span>
            <code>{name}</code> {CRITERION_BUGS[name]}
          </span>
        </label>
      ))}
    </fieldset>
  );
}
