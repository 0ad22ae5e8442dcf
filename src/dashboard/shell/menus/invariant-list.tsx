/** Every invariant of the run: how often it was checked, or when and how it was violated. */
import { Fragment, type ReactNode } from "react";
import type { InvariantLight } from "#worker/assigns/views.ts";
import { EventLink } from "../../parts/event-link.tsx";
import { LIGHT_ICONS, type Light, lightOf, summaryOf } from "../../parts/invariant-state.ts";
import { IconButton } from "../../parts/widgets/button.tsx";
import { formatTime } from "../../parts/widgets/format.ts";
import { Icon } from "../../parts/widgets/icon.tsx";
import { counted } from "../../parts/widgets/words.ts";
import { useRun } from "../../state/hooks.ts";
import "./invariant-list.css";

/** Violations come first. */
const URGENCY: Readonly<Record<Light, number>> = {
  violated: 0,
  expected: 1,
  unchecked: 2,
  holding: 3,
  inapplicable: 4,
};

type Entry = readonly [id: string, light: InvariantLight];

/** A user's team may have a leader and elections of its own, so its run keeps the platform's invariants apart. */
export function groupInvariants(
  entries: readonly Entry[],
): readonly (readonly [heading: string, readonly Entry[]])[] {
  if (!entries.some(([id]) => id === "agents_run")) return [["", entries]];
  const own = entries.filter(([, { isOwn }]) => isOwn);
  return [
    ["Your code, on the newest copy of each agent", own],
    ["The platform that runs it", entries.filter((one) => !own.includes(one))],
  ];
}

export function InvariantList({ close }: { readonly close: () => void }): ReactNode {
  const lights = useRun((run) => run.invariants) ?? {};
  const entries = Object.entries(lights).sort(([, a], [, b]) => URGENCY[lightOf(a)] - URGENCY[lightOf(b)]);
  return (
    <>
      <div className="invariants-total">
        <p>{entries.length === 0 ? "Invariants" : `Invariants: ${summaryOf(Object.values(lights))}`}</p>
        <IconButton
          label="Close the list of invariants"
          shortcut="Esc"
          icon={<Icon name="close" />}
          onPress={close}
        />
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long list scrolls, so the keyboard must reach it. */}
      <ul className="invariants-list" tabIndex={0} aria-label="Invariants">
        {groupInvariants(entries).map(([heading, group]) => (
          <Fragment key={heading}>
            {heading && (
              <li>
                <strong>{heading}</strong>
              </li>
            )}
            {group.map(([id, light]) => (
              <InvariantRow key={id} light={light} close={close} />
            ))}
          </Fragment>
        ))}
        {entries.length === 0 ? <li>This scenario checks no invariant.</li> : null}
      </ul>
    </>
  );
}

function InvariantRow({
  light,
  close,
}: {
  readonly light: InvariantLight;
  readonly close: () => void;
}): ReactNode {
  const state = lightOf(light);
  const violation = light.expectedFailure ?? light.violation;
  return (
    <li className={`invariants-row invariants-${state}`}>
      <Icon name={LIGHT_ICONS[state]} size={16} />
      <span>
        {state === "expected" ? <strong>Expected failure: </strong> : null}
        {light.title}
        <span className="hint invariants-detail">
          {violation !== null ? `${formatTime(violation.atUs)}: ${violation.text} ` : null}
          {state === "holding" ? `checked ${counted(light.checked, "time")}` : null}
          {state === "unchecked" ? `not checked yet: ${light.whyIdle}` : null}
          {state === "inapplicable" ? "not applicable: nothing to check so far" : null}
          {violation?.event ? <EventLink event={violation.event} onShown={close} /> : null}
        </span>
        {light.warning === undefined ? null : (
          <span className="hint invariants-detail">
            <strong>Warning: </strong>
            <span>{light.warning}</span>
          </span>
        )}
      </span>
    </li>
  );
}
