/** What can be done to the selection. A process shows Kill and what would resume it, and has its other actions in a menu. */
import { type ReactNode, useRef, useState } from "react";
import type { InspectorAction, InspectorAssigns } from "#worker/assigns/views.ts";
import { lazyComponent } from "../parts/loading/lazy-component.tsx";
import { Button } from "../parts/widgets/button.tsx";
import { Icon } from "../parts/widgets/icon.tsx";
import { useSession } from "../state/session-context.tsx";

const Menu = lazyComponent(async () => (await import("../parts/aria/menu.tsx")).Menu, {
  subject: "The menu",
});

const isMain = ({ key, action }: InspectorAction): boolean =>
  key === "K" || /^(resume|start)_/.test(action.kind);

export function Actions({
  inspector: { kind, actions },
}: {
  readonly inspector: InspectorAssigns;
}): ReactNode {
  const session = useSession();
  if (actions.length === 0) return null;
  const others = kind === "process" ? actions.filter((entry) => !isMain(entry)) : [];
  return (
    <div className="control-row">
      {actions
        .filter((entry) => !others.includes(entry))
        .map((entry) => (
          <Button
            key={entry.label}
            variant={entry.danger ? "danger" : "plain"}
            shortcut={entry.key}
            {...(entry.hint && { hint: entry.hint })}
            onPress={() => void session.actFromInspector(entry)}
          >
            {entry.label}
          </Button>
        ))}
      {others.length === 0 ? null : <OtherActions actions={others} />}
    </div>
  );
}

function OtherActions({ actions }: { readonly actions: readonly InspectorAction[] }): ReactNode {
  const session = useSession();
  const [isOpen, setIsOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const title = "Other actions";
  const entries = actions.map((entry) => ({
    title: entry.label,
    description: entry.hint ?? "",
    ...(entry.key !== null && { shortcut: entry.key }),
    run: () => session.actFromInspector(entry),
  }));
  return (
    <>
      <button
        ref={button}
        type="button"
        className="button"
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setIsOpen(true)}
      >
        {title}
        <Icon name="chevronDown" size={14} />
      </button>
      <Menu
        label={title}
        triggerRef={button}
        isOpen={isOpen}
        onOpenChange={setIsOpen}
        groups={[{ title, entries }]}
      />
    </>
  );
}
