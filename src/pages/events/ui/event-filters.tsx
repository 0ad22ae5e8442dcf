/** The filters above the log: text, node, and a chip per event kind with its count. */
import { useId } from "react";
import type { EventsAssigns } from "../../../host/assigns/views.ts";
import { FilterBox } from "../../../web/widgets/filter-box.tsx";
import { formatCount } from "../../../web/widgets/format.ts";
import { counted } from "../../../web/widgets/words.ts";
import { type EventParams, toggleKind } from "./event-params.ts";

export interface EventFiltersProps {
  readonly assigns: EventsAssigns;
  readonly params: EventParams;
  readonly onChange: (change: Partial<EventParams>) => void;
}

export function EventFilters({ assigns, params, onChange }: EventFiltersProps) {
  const id = useId();
  const { matching, kept, kinds } = assigns;
  const result =
    matching === kept ? keptWords(assigns) : `${formatCount(matching)} of ${formatCount(kept)} match`;
  return (
    <header className="event-filters">
      <div className="control-row event-filter-line">
        <FilterBox
          label="Filter events"
          placeholder={assigns.source === "trace" ? "text, pid or event id" : "any text"}
          value={params.filter}
          result={result}
          onChange={(filter) => onChange({ filter })}
        />
        <label className="event-node" htmlFor={id}>
          on
          <select
            id={id}
            value={params.node}
            onChange={(event) => onChange({ node: event.currentTarget.value })}
          >
            <option value="">all nodes</option>
            {withChosen(assigns.nodes, params.node).map((node) => (
              <option key={node} value={node}>
                {assigns.nodeLabels?.[node] ?? node}
              </option>
            ))}
          </select>
        </label>
        {assigns.source === "trace" ? null : (
          <Chip
            label="Include routine events"
            count={null}
            pressed={params.routine}
            onPress={() => onChange({ routine: !params.routine })}
          />
        )}
        <p className="hint event-count number">{result}</p>
      </div>
      <fieldset className="event-kinds" data-source={assigns.source}>
        <legend className="visually-hidden">
          {`Event kinds; counts cover the newest ${formatCount(kept)}`}
        </legend>
        <Chip
          label={assigns.source === "trace" ? "all kinds" : "All"}
          count={null}
          pressed={params.kinds.length === 0}
          onPress={() => onChange({ kinds: [] })}
        />
        {withChosen(Object.keys(kinds), ...params.kinds).map((kind) => (
          <Chip
            key={kind}
            label={kind}
            count={kinds[kind] ?? 0}
            pressed={params.kinds.includes(kind)}
            onPress={() => onChange({ kinds: toggleKind(params.kinds, kind) })}
          />
        ))}
      </fieldset>
    </header>
  );
}

interface ChipProps {
  readonly label: string;
  readonly count: number | null;
  readonly pressed: boolean;
  readonly onPress: () => void;
}

function Chip({ label, count, pressed, onPress }: ChipProps) {
  return (
    <button type="button" className="button event-chip" aria-pressed={pressed} onClick={onPress}>
      {label}
      {count === null ? null : <span className="event-chip-count">{formatCount(count)}</span>}
    </button>
  );
}

/** What the log holds: all events of the run, or the newest of them. */
function keptWords({ kept, total }: EventsAssigns): string {
  return kept === total
    ? counted(total, "event")
    : `newest ${formatCount(kept)} of ${counted(total, "event")}`;
}

/** Keeps a chosen filter in the options even when no retained event matches it. */
function withChosen(known: readonly string[], ...chosen: readonly string[]): readonly string[] {
  return [...known, ...chosen.filter((one) => one !== "" && !known.includes(one))];
}
