/**
 * Details of the selected event: the sizes of its causal past and future, its vector clock, and its relation and message
 * path to a second event.
 */

import type { SpacetimeFocus, SpacetimeLine, SpacetimePair } from "../../../../host/assigns/spacetime.ts";
import type { SpacetimeAssigns } from "../../../../host/assigns/views.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { formatTime } from "../../../../web/widgets/format.ts";
import { counted } from "../../../../web/widgets/words.ts";
import { MarkKey } from "./mark-key.tsx";
import { clockParts, lineName, pairSentence } from "./spacetime-messages.ts";

export interface FocusPanelProps {
  readonly assigns: SpacetimeAssigns;
  readonly isNarrow: boolean;
  /** Selects a line. */
  readonly onLine: (id: string) => void;
  /** Shows an event of the path in the picture. */
  readonly onShow: (ordinal: number) => void;
  readonly onGo: (event: string) => void;
  readonly onClear: () => void;
}

export function FocusPanel(props: FocusPanelProps) {
  const { assigns, isNarrow, onGo } = props;
  const { focus, other, missing } = assigns.answers;
  return (
    <section className="spacetime-panel" aria-label="Selected event">
      {focus !== null ? (
        <Focus {...props} focus={focus} other={other} />
      ) : missing !== null ? (
        <p className="spacetime-missing">
          {missing} is not among the {counted(assigns.to - assigns.from, "event")} retained here.{" "}
          <Button onPress={() => onGo(missing)}>Go to this time</Button>
        </p>
      ) : (
        <>
          <p>
            Select an event to see its causal past and future. Shift-click a second event to compare the two.
          </p>
          {isNarrow ? (
            <details>
              <summary>Legend</summary>
              <MarkKey />
            </details>
          ) : (
            <MarkKey />
          )}
        </>
      )}
    </section>
  );
}

interface FocusProps extends FocusPanelProps {
  readonly focus: SpacetimeFocus;
  readonly other: SpacetimePair | null;
}

function Focus({ assigns, focus, other, onLine, onShow, onGo, onClear }: FocusProps) {
  const { lines } = assigns;
  const line = lines[focus.line];
  return (
    <>
      <div className="control-row spacetime-focus-head">
        <h3>{focus.id}</h3>
        {line === undefined ? null : (
          <button type="button" className="link-button spacetime-link" onClick={() => onLine(line.id)}>
            {lineName(line)}
          </button>
        )}
        <span>{focus.kind}</span>
        <span className="number">{formatTime(focus.atUs)}</span>
        <span className="spacetime-text" title={focus.text}>
          {focus.text}
        </span>
        <span className="spacetime-actions">
          <Button onPress={() => onGo(focus.id)}>Go to this time</Button>
          <Button onPress={onClear}>Clear</Button>
        </span>
      </div>
      <p className="spacetime-cones" role="status">
        <span data-cone="past">{counted(focus.before, "event")} before</span>
        <span data-cone="future">{counted(focus.after, "event")} after</span>
        <span data-cone="apart">
          {focus.concurrent === 0 ? "none" : counted(focus.concurrent, "event")} concurrent
        </span>
      </p>
      {other === null ? null : <Pair focus={focus} other={other} lines={lines} onShow={onShow} />}
      <Clock clock={focus.clock} lines={lines} />
    </>
  );
}

function Clock({
  clock,
  lines,
}: {
  readonly clock: readonly number[];
  readonly lines: readonly SpacetimeLine[];
}) {
  return (
    <dl
      className="spacetime-clock"
      title="Vector clock: for each lane, the number of its latest event that happened before this one"
    >
      <dt>Vector clock</dt>
      {clockParts(clock, lines).map(({ id, label, seq }) => (
        <dd key={id} title={label}>
          <span>{id}</span> <span className="number">{seq}</span>
        </dd>
      ))}
    </dl>
  );
}

interface PairProps extends Pick<FocusPanelProps, "onShow"> {
  readonly focus: SpacetimeFocus;
  readonly other: SpacetimePair;
  readonly lines: readonly SpacetimeLine[];
}

function Pair({ focus, other, lines, onShow }: PairProps) {
  return (
    <div className="spacetime-pair">
      <p role="status">
        <strong>{pairSentence(focus, other)}</strong>
      </p>
      {other.path.length < 2 ? null : (
        <ol aria-label="Shortest message path">
          {other.path.map(({ id, at, line, text }, i) => (
            <li key={id} data-across={i > 0 && other.path[i - 1]?.line !== line}>
              <button
                type="button"
                className="link-button spacetime-link"
                title={text}
                onClick={() => onShow(at)}
              >
                {id}
              </button>
              {lines[line]?.isNode === true ? null : <span> {lines[line]?.label}</span>}
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}
