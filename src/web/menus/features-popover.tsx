/** One switch for each platform feature. Applying them restarts the run and puts them into the link. */

import { type ReactNode, type SyntheticEvent, useId, useState } from "react";
import { type OverlayProps, Popover } from "../aria/popover.tsx";
import { useSession } from "../shell/session-context.tsx";
import { editionUpgrade } from "../state/edition-upgrade.ts";
import { addedFeatures, type FeatureChoice, featureChoices, toggled } from "../state/feature-choices.ts";
import { useRun } from "../state/hooks.ts";
import "../parts/form.css";
import "./features.css";
import "./panels.css";

export function FeaturesPopover(overlay: OverlayProps): ReactNode {
  return (
    <Popover {...overlay} placement="bottom end">
      <FeaturesForm close={() => overlay.onOpenChange(false)} />
    </Popover>
  );
}

function FeaturesForm({ close }: { readonly close: () => void }): ReactNode {
  const session = useSession();
  const active = useRun((run) => run.features) ?? [];
  const upgrade = useRun((run) => editionUpgrade(run)?.["edition"]) ?? undefined;
  const [draft, setDraft] = useState<readonly string[] | null>(null);
  const running = addedFeatures(active);
  const added = draft ?? running;
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    close();
    if (String(added.toSorted()) !== String(running.toSorted())) void session.setFeatures(added);
  };
  return (
    <form className="menu-panel features-form" aria-label="Platform features" onSubmit={submit}>
      <div className="features-list">
        {featureChoices(active, added).map((choice) => (
          <FeatureSwitch
            key={choice.id}
            choice={choice}
            onToggle={() => setDraft(toggled(added, choice.id))}
          />
        ))}
      </div>
      <div className="control-row part-form-buttons">
        <button type="submit" className="button button-primary">
          Apply and restart
        </button>
        <p>
          Your data and the parameters that you set stay. A feature may change other defaults.
          {upgrade === undefined
            ? null
            : ` Switching one on also moves this run to edition ${upgrade}, which has the latest fixes.`}
        </p>
      </div>
    </form>
  );
}

interface FeatureSwitchProps {
  readonly choice: FeatureChoice;
  readonly onToggle: () => void;
}

function FeatureSwitch({ choice, onToggle }: FeatureSwitchProps): ReactNode {
  const { title, summary, isOn, isFixed, conflict } = choice;
  const id = useId();
  const whyLocked = isFixed ? "Part of this scenario" : conflict;
  // Unlike `disabled`, `aria-disabled` keeps the switch focusable, so a screen reader reaches the reason.
  return (
    <label className="feature-switch">
      <input
        type="checkbox"
        role="switch"
        checked={isOn}
        aria-checked={isOn}
        aria-disabled={whyLocked !== undefined}
        aria-labelledby={`${id}-title`}
        aria-describedby={`${id}-note`}
        onChange={() => whyLocked === undefined && onToggle()}
      />
      <b id={`${id}-title`}>{title}</b>
      <span id={`${id}-note`}>
        {summary} {whyLocked === undefined ? null : <em>{whyLocked}.</em>}
      </span>
    </label>
  );
}
