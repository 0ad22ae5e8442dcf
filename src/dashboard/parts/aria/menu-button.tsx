/** A button with its menu, for parts of the page that are fetched on first use. */
import { type ReactNode, type RefObject, useRef, useState } from "react";
import { Icon } from "../widgets/icon.tsx";
import { Menu, type MenuGroup } from "./menu.tsx";

interface MenuButtonProps {
  readonly label: string;
  /** For a popover that an entry opens at the same button. */
  readonly ref?: RefObject<HTMLButtonElement | null>;
  /** Called when the menu opens. Empty groups are left out. */
  readonly groups: () => readonly MenuGroup[];
}

export function MenuButton({ label, groups, ref }: MenuButtonProps): ReactNode {
  const [shown, setShown] = useState<readonly MenuGroup[]>();
  const own = useRef<HTMLButtonElement>(null);
  const button = ref ?? own;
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
