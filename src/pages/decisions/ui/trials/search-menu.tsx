/** What else a user can do with the variable in the picture. It is fetched when it is first opened. */
import type { ReactNode, RefObject } from "react";
import { Menu, type MenuEntry } from "../../../../web/aria/menu.tsx";
import { Popover } from "../../../../web/aria/popover.tsx";
import type { PageProps } from "../../../../web/page.ts";
import type { ProposedVariable } from "../../../../web/variables/variable-values.ts";
import { openPage } from "../../../shared/ui/page-elements.tsx";
import { ProposeForm } from "../../../shared/ui/propose-form.tsx";
import type { SearchReading } from "../../../shared/view/search-reading.ts";

/** The menu of a variable, or the form that it leads to. */
export interface Overlay {
  readonly kind: "menu" | "form";
  readonly name: string;
}

interface SearchMenuProps extends Pick<PageProps<"search">, "act" | "select"> {
  readonly tuning: SearchReading;
  readonly overlay: Overlay;
  readonly onOverlay: (overlay: Overlay | null) => void;
  readonly onSuggest: () => void;
  readonly triggerRef: RefObject<HTMLButtonElement | null>;
}

function formVariable({ name, title, spec, value }: SearchReading["variables"][number]): ProposedVariable {
  const { min = null, max = null } = "min" in spec ? spec : {};
  const choices = "choices" in spec ? spec.choices.map(String) : null;
  const kinds = { boolean: "true or false", structured: "JSON" } as Readonly<Record<string, string>>;
  const bounds = choices?.join(", ") ?? (min === null ? (kinds[spec.type] ?? "text") : `${min} to ${max}`);
  return { name, title, value, type: spec.type, min, max, choices, bounds };
}

export function SearchMenu(props: SearchMenuProps): ReactNode {
  const { tuning, act, overlay, onOverlay, triggerRef } = props;
  const variable = tuning.variables.find(({ name }) => name === overlay.name);
  if (variable === undefined) return null;
  const { name, title = name, isLive } = variable;
  const shared = { triggerRef, isOpen: true, onOpenChange: () => onOverlay(null) };
  if (overlay.kind === "menu")
    return (
      <Menu
        {...shared}
        label={`More for ${title}`}
        groups={[{ title, entries: entriesOf(props, variable) }]}
      />
    );
  // A live variable cannot change together with one of another source, and the settings are too many to list.
  const others = tuning.variables.filter(
    (one) => one !== variable && one.isLive === isLive && !one.name.includes("."),
  );
  return (
    <Popover {...shared} label={`Type a value of ${title}`} placement="bottom end">
      <div className="search-form">
        <b>{title}</b>
        <ProposeForm
          variable={formVariable(variable)}
          others={others.map(formVariable)}
          onClose={() => onOverlay(null)}
          onPropose={(value, also) => {
            act({ kind: "propose", target: name, value, ...(also.length > 0 && { also }) });
            onOverlay(null);
          }}
        />
      </div>
    </Popover>
  );
}

function entriesOf(
  { tuning: { proposal, isFrozen }, act, select, onOverlay, onSuggest }: SearchMenuProps,
  { name, isLive }: SearchReading["variables"][number],
): readonly MenuEntry[] {
  const target = name;
  const suggestion = {
    title: "Suggest a value",
    description: "Tries values on copies, and moves the handle to the best",
    run: onSuggest,
  };
  const ofProposal = [
    {
      title: "Show the vote",
      description: "Each agent's vote and its messages",
      run: () => openPage("coordination", { proposal }),
    },
    {
      title: "Follow events",
      description: "The stored events of this proposal",
      run: () => openPage("events", { tab: "store", correlation: proposal }),
    },
  ];
  return [
    {
      title: "Type a value",
      description: "An exact one, or together with other variables",
      run: () => onOverlay({ kind: "form", name }),
    },
    ...(isLive ? [] : [suggestion]),
    {
      title: "Roll back",
      description: "Brings back the value before the last change",
      run: () => act({ kind: "rollback", target }),
    },
    isFrozen
      ? {
          title: "Unfreeze",
          description: "Allows proposals again",
          run: () => act({ kind: "release", target }),
        }
      : {
          title: "Freeze",
          description: "Refuses all proposals, the agents' and yours",
          run: () => act({ kind: "freeze", target }),
        },
    {
      title: "Versions",
      description: "Its values and proposals so far, in the inspector",
      run: () => select(name),
    },
    ...(proposal === null ? [] : ofProposal),
  ];
}
