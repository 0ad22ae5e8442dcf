/** What a visitor can do with the variable in the plot, and the tools that look further. */

import { type ReactNode, useRef, useState } from "react";
import { UNTUNED } from "#analysis/variants/variation.ts";
import type { VariableValue } from "#mabeam/variables/index.ts";
import type { Action } from "#worker/protocol.ts";
import type { PageProps } from "../../../page.ts";
import type { MenuEntry } from "../../../parts/aria/menu.tsx";
import { MenuButton } from "../../../parts/aria/menu-button.tsx";
import { Popover } from "../../../parts/aria/popover.tsx";
import { useRunCommands } from "../../../parts/story-actions.tsx";
import type { ProposedVariable } from "../../../parts/variables/variable-values.ts";
import { compareStore } from "../../../state/compare-store.ts";
import { useComparison } from "../../../state/use-comparison.ts";
import { findGoodValues, startSweepOf, useCanSearch } from "../../../tools/measure/open-sweep.ts";
import { openPage } from "../../shared/ui/page-elements.tsx";
import { ProposeForm } from "../../shared/ui/propose-form.tsx";
import type { TuningData, Variable } from "../view/assigns.ts";
import { formatValue } from "./words.ts";

interface ActionsMenuProps extends Pick<PageProps<"tuning">, "act" | "select" | "playing"> {
  readonly data: TuningData;
  /** The visitor's value; null until they have chosen one. */
  readonly fixed: VariableValue | null;
  readonly push: (params: Readonly<Record<string, unknown>>) => void;
}

function formVariable({ name, title, spec, value }: Variable): ProposedVariable {
  const { min = null, max = null } = "min" in spec ? spec : {};
  const choices = "choices" in spec ? spec.choices.map(String) : null;
  const kinds: Readonly<Record<string, string>> = { boolean: "true or false", structured: "JSON" };
  const bounds = choices?.join(", ") ?? (min === null ? (kinds[spec.type] ?? "text") : `${min} to ${max}`);
  return { name, title, value, type: spec.type, min, max, choices, bounds };
}

export function ActionsMenu(props: ActionsMenuProps): ReactNode {
  const { data, push, playing } = props;
  const { variable, variables } = data;
  const [isTyping, setIsTyping] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const commands = useRunCommands();
  const tools = useToolEntries(data);
  const act = (action: Action): void => {
    // The evidence turns to the request, which a paused run would not deliver.
    push({ decision: "", suggest: "", fixed: props.fixed ?? "" });
    props.act(action);
    if (!playing) commands?.().transport({ kind: "play" });
  };
  // A live variable cannot change together with one of another source, and the settings are too many to list.
  const others = variables.filter(
    ({ name, isLive }) => name !== variable.name && isLive === variable.isLive && !name.includes("."),
  );
  return (
    <>
      <MenuButton
        ref={button}
        label="Actions"
        groups={() => [
          { title: "Change this run", entries: listChanges({ ...props, act }, () => setIsTyping(true)) },
          { title: "Look further", entries: tools },
        ]}
      />
      <Popover
        label="Type a value"
        placement="bottom end"
        triggerRef={button}
        isOpen={isTyping}
        onOpenChange={setIsTyping}
      >
        <div className="tuning-form">
          <ProposeForm
            variable={formVariable(variable)}
            others={others.map(formVariable)}
            onClose={() => setIsTyping(false)}
            onPropose={(value, also) => {
              act({ kind: "propose", target: variable.name, value, ...(also.length > 0 && { also }) });
              setIsTyping(false);
            }}
          />
        </div>
      </Popover>
    </>
  );
}

function listChanges(
  { data, fixed: value, act, select, push }: ActionsMenuProps,
  onType: () => void,
): readonly MenuEntry[] {
  const { variable, isFrozen, path, evidence, spanS } = data;
  const target = variable.name;
  const submit = (kind: "propose" | "force", verb: string, description: string): MenuEntry =>
    value === null
      ? {
          title: verb,
          description: "First drag the blue handle to a value",
          isDisabled: true,
          run: () => undefined,
        }
      : {
          title: `${verb} ${formatValue(variable, value)}`,
          description,
          isDisabled: value === variable.value,
          run: () => act({ kind, target, value }),
        };
  const suggestion = {
    title: "Suggest a value",
    description: "Tries values on copies, and moves your line to the best",
    run: () => push({ suggest: `${spanS[1]} ${target}` }),
  };
  return [
    submit("propose", "Propose", "The agents judge your value, and vote"),
    submit("force", "Force", "No trial and no vote. It is rolled back if it does harm"),
    { title: "Type a value", description: "An exact one, or together with other variables", run: onType },
    ...(variable.isLive || evidence === null ? [] : [suggestion]),
    {
      title: "Roll back",
      description: "Brings back the value before the last change",
      isDisabled: path.every(({ cause }) => cause === "start" || cause === "controller"),
      run: () => act({ kind: "rollback", target }),
    },
    isFrozen
      ? {
          title: "Unfreeze",
          description: "Allows proposals and the controller again",
          run: () => act({ kind: "release", target }),
        }
      : {
          title: "Freeze",
          description: "Stops the controller, and refuses all proposals",
          run: () => act({ kind: "freeze", target }),
        },
    {
      title: "Versions",
      description: "Its values and proposals so far, in the inspector",
      run: () => select(target),
    },
  ];
}

function useToolEntries({
  variable: { name },
  offersRound,
  evidence,
  tuner,
}: TuningData): readonly MenuEntry[] {
  const [canSearch, comparison] = [useCanSearch(), useComparison()];
  const compareUntuned = (): void => {
    void comparison.start(UNTUNED);
    compareStore.setState({ isOpen: true });
  };
  const round = {
    title: "Tune it yourself",
    description: "Play against the agents through a surge. Your run is kept",
    run: () => openPage("overview", { variable: name, round: true }),
  };
  const search = {
    title: "Find good values",
    description: "A starting value and a tested range for each live variable",
    run: findGoodValues,
  };
  const events = {
    title: "Follow events",
    description: "The stored events of the proposal whose evidence is shown",
    run: () => openPage("events", { tab: "store", correlation: evidence?.proposal }),
  };
  return [
    ...(offersRound ? [round] : []),
    ...(canSearch ? [search] : []),
    {
      title: "Sweep this variable",
      description: "Fixed values on several seeds, with every result",
      run: () => startSweepOf(name),
    },
    {
      title: "Open beside no tuning",
      description: "Both runs in Compare, with all their figures and charts",
      isDisabled: tuner === "off",
      run: compareUntuned,
    },
    ...(evidence?.proposal ? [events] : []),
  ];
}
