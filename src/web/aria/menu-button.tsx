/** A button with its menu, for parts of the page that are fetched on first use. */
import { type ReactNode, useRef, useState } from "react";
import { Icon } from "../widgets/icon.tsx";
import { Menu, type MenuGroup } from "./menu.tsx";

interface MenuButtonProps {
  readonly label: string;
  /** Called when the menu opens. Empty groups are left out. */
  readonly groups: () => readonly MenuGroup[];
}

export function MenuButton({ label, groups }: MenuButtonProps): ReactNode {
  const [shown, setShown] = useState<readonly MenuGroup[]>();
  const button = useRef<HTMLButtonElement>(null);
  const open = (): void => setShown(groups().filter(({ entries }) => entries.length > 0));
  return (
    <>
      <button
        ref={button}
        type="button"
        className="button"
        aria-haspopup="menu"
        aria-expanded={shown !== undefined}
        onClick={open}
        onKeyDown={(event) => {
          if (event.key !== "ArrowDown") return;
          event.preventDefault();
          open();
        }}
      >
        {label}
        <Icon name="chevronDown" size={14} />
      </button>
      <Menu
        label={label}
        groups={shown ?? []}
        placement="bottom start"
        triggerRef={button}
        isOpen={shown !== undefined}
        onOpenChange={() => setShown(undefined)}
      />
    </>
  );
}
