/** The features, the parameters and the seed of the open scenario as a form. Applying them restarts the run and puts them into the link. */

import { type ReactNode, useId, useState } from "react";
import { defaultsOf, overridesIn } from "#beam/world/parameter-defaults.ts";
import {
  belongsToFile,
  type ParameterSpec,
  type Parameters,
  type ParameterValue,
  problemWith,
} from "#beam/world/scenario.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import { featureIdsIn, WITH_PARAMETER } from "#mabeam/platform/index.ts";
import type { ActiveFeature } from "#worker/assigns/views.ts";
import { codeIn } from "#worker/user-code.ts";
import { type OverlayProps, Popover } from "../../parts/aria/popover.tsx";
import { Form } from "../../parts/form.tsx";
import type { Field } from "../../parts/form-fields.ts";
import { Button } from "../../parts/widgets/button.tsx";
import {
  addedFeatures,
  type FeatureChoice,
  featureChoices,
  listOptionalFeatures,
  toggled,
} from "../../state/feature-choices.ts";
import { useRun } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import { SEED_MAX } from "../../state/url-state.ts";
import { useIsSeedHidden } from "./seed-field.tsx";
import "./features.css";
import "./panels.css";

/** Its name has a space, so that it cannot be that of a parameter. */
const SEED: Field = { name: "run seed", label: "Seed", type: "integer", min: 0, max: SEED_MAX };

interface ParametersProps {
  /** The features are unfolded at first. */
  readonly showsFeatures?: boolean;
}

export function ParametersPopover({
  showsFeatures = false,
  ...overlay
}: OverlayProps & ParametersProps): ReactNode {
  return (
    <Popover {...overlay} placement="bottom end">
      <div className="menu-panel">
        <ParametersForm {...{ showsFeatures }} close={() => overlay.onOpenChange(false)} />
      </div>
    </Popover>
  );
}

/** The form's feature switches, and the restart that applies them together with its other changes. */
function useFeatures(isOpen: boolean) {
  const session = useSession();
  const active = useRun(listOptionalFeatures) ?? undefined;
  const [draft, setDraft] = useState<readonly string[]>();
  const running = addedFeatures(active ?? []);
  const added = draft ?? running;
  const isRunning = (features: readonly string[]): boolean =>
    String(features.toSorted()) === String(running.toSorted());
  return {
    isRunning,
    dropDraft: () => setDraft(undefined),
    switches: active && <FeatureSwitches {...{ active, added, isOpen }} onChange={setDraft} />,
    restartWith: (
      change: { readonly parameters: Parameters; readonly seed?: number },
      features = added,
    ): Promise<void> =>
      isRunning(features) ? session.openRun(change) : session.setFeatures(features, change),
  };
}

function ParametersForm({
  close,
  showsFeatures = false,
}: ParametersProps & { readonly close: () => void }): ReactNode {
  const { switches, restartWith, isRunning, dropDraft } = useFeatures(showsFeatures);
  const allSpecs = useRun((run) => run.parameterSpecs) ?? [];
  const scenario = useRun((run) => run.scenario);
  const values = useRun((run) => run.parameters) ?? {};
  // A user's file may build on a listed scenario, whose id it then has.
  const main = codeIn(values) ? undefined : SUMMARIES.find(({ id }) => id === scenario)?.mainParameters;
  const specs = arranged(
    allSpecs.filter((spec) => !isChosenElsewhere(spec)),
    main,
  );
  const seed = useRun((run) => run.seed) ?? 0;
  const isSeedHidden = useIsSeedHidden();
  const [resets, setResets] = useState(0);
  const wholePreset = presetOf(scenario, allSpecs, values);
  const preset = keepAllowed(wholePreset, allSpecs);
  const shown = { ...defaultsOf(allSpecs), ...values };
  const restart = (changes: Parameters, newSeed?: unknown): void => {
    close();
    void restartWith({
      parameters: overridesIn(allSpecs, { ...values, ...changes }),
      ...(typeof newSeed === "number" && { seed: newSeed }),
    });
  };
  const reset = (): void => {
    const defaults = specs
      .filter(({ name, survivesReset }) => name in preset || !survivesReset)
      .map((spec) => [spec.name, preset[spec.name] ?? spec.initial] as const);
    const features = switches ? featureIdsIn(wholePreset[WITH_PARAMETER]) : [];
    const parameters = overridesIn(allSpecs, { ...values, ...Object.fromEntries(defaults) });
    if (isRunning(features) && defaults.every(([name, initial]) => (values[name] ?? initial) === initial)) {
      dropDraft();
      setResets(resets + 1);
      return;
    }
    close();
    // The preset may have values for a feature that is off now.
    void restartWith({ parameters: { ...parameters, ...(!isRunning(features) && wholePreset) } }, features);
  };
  return (
    <>
      {specs.length === 0 ? <p>This scenario has no parameters of its own.</p> : null}
      <Form
        key={resets}
        label="Scenario parameters"
        fields={[
          ...specs.map((spec) => fieldOf(spec, preset[spec.name] ?? spec.initial)),
          ...(isSeedHidden ? [] : [SEED]),
        ]}
        values={{ ...shown, [SEED.name]: seed }}
        lead={switches}
        submitLabel="Apply and restart"
        onSubmit={(_, { [SEED.name]: newSeed, ...changes }) => restart(changes, newSeed)}
      >
        {specs.length === 0 ? null : <Button onPress={reset}>Reset to defaults</Button>}
      </Form>
    </>
  );
}

/** The scenario's main parameters come first. If it names any, all others are folded away. */
function arranged(
  specs: readonly ParameterSpec[],
  main: readonly string[] | undefined,
): readonly ParameterSpec[] {
  if (main === undefined) return specs;
  const others = specs.filter(({ name }) => !main.includes(name));
  const first = main.flatMap((name) => specs.filter((spec) => spec.name === name));
  const loose = others.filter(({ group }) => group === undefined);
  return [
    ...first.map(({ group: _, ...spec }) => spec),
    ...loose.map((spec) => ({ ...spec, group: "More parameters" })),
    ...others.filter((spec) => !loose.includes(spec)),
  ];
}

/** Files are chosen on the scenario's own page, and features by their switches. */
function isChosenElsewhere(spec: ParameterSpec): boolean {
  return belongsToFile(spec) || spec.name === WITH_PARAMETER;
}

/**
 * The values with which the gallery opens the scenario. There are none for a run on
 * other code or data, because a preset is chosen for the scenario's own.
 */
function presetOf(scenario: string | null, specs: readonly ParameterSpec[], values: Parameters): Parameters {
  const preset = SUMMARIES.find(({ id }) => id === scenario)?.preset ?? {};
  const defaults = { ...defaultsOf(specs), ...preset };
  const hasOtherFile = specs.some(({ name, file }) => file !== undefined && values[name] !== defaults[name]);
  return hasOtherFile || codeIn(values) !== undefined ? {} : preset;
}

/** The values that the run's features allow. */
function keepAllowed(preset: Parameters, specs: readonly ParameterSpec[]): Parameters {
  return Object.fromEntries(
    Object.entries(preset).filter(([name, value]) =>
      specs.some((spec) => spec.name === name && problemWith(spec, value) === undefined),
    ),
  );
}

function fieldOf(spec: ParameterSpec, initial: ParameterValue): Field {
  const { name, title, min, max, isWhole, choices, group } = spec;
  const note = `default ${initial === "" ? "none" : initial}`;
  const base = { name, label: title, hint: `${name} · ${note}`, group };
  if (choices !== undefined) return { ...base, type: "choice", choices };
  if (typeof initial === "number")
    return { ...base, type: isWhole === true ? "integer" : "number", min, max };
  return { ...base, type: typeof initial === "boolean" ? "boolean" : "text" };
}

interface FeatureSwitchesProps {
  readonly active: readonly ActiveFeature[];
  /** The ids of those that are switched on besides the scenario's own. */
  readonly added: readonly string[];
  readonly onChange: (added: readonly string[]) => void;
  readonly isOpen: boolean;
}

/** The section of Parameters with one switch for each platform feature. */
function FeatureSwitches({ active, added, onChange, isOpen }: FeatureSwitchesProps): ReactNode {
  const choices = featureChoices(active, added);
  const titles = choices.filter(({ isOn }) => isOn).map(({ title }) => title);
  return (
    <details className="slab features" open={isOpen}>
      <summary>
        <b>Features</b> {titles.join(", ") || "Add serving, security, Kubernetes and more"}
      </summary>
      {choices.map((choice) => (
        <FeatureSwitch key={choice.id} choice={choice} onToggle={() => onChange(toggled(added, choice.id))} />
      ))}
      <p className="hint">
        Your data and the parameters that you set stay. A feature may change other defaults.
      </p>
    </details>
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
