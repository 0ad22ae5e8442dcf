/** A menu of commands anchored to a `PopoverButton`, described as data. */
import { type FocusEvent, type ReactNode, useState } from "react";
import { Menu as AriaMenu, Header, MenuItem, MenuSection, Popover } from "react-aria-components";
import { flushSync } from "react-dom";
import { useCloseOnBack } from "../widgets/use-close-on-back.ts";
import type { OverlayProps } from "./popover.tsx";
import "./popover.css";

export interface MenuEntry {
  readonly title: string;
  readonly description: string;
  /** The key that does the same outside the menu. */
  readonly shortcut?: string;
  /** Synonyms, for Search. */
  readonly keywords?: readonly string[];
  readonly isDisabled?: boolean;
  readonly run: () => unknown;
}

export interface MenuGroup {
  readonly title: string;
  readonly entries: readonly MenuEntry[];
  /** A last entry, which replaces the menu's entries by those of its own groups. */
  readonly submenu?: Submenu;
}

interface Submenu extends Pick<MenuEntry, "title" | "description"> {
  readonly groups: readonly MenuGroup[];
}

interface MenuProps extends OverlayProps {
  readonly placement?: "bottom start" | "bottom end" | "top end";
  /** A single group is shown without its title. */
  readonly groups: readonly MenuGroup[];
  /** Each description stands beside its title where there is room, so that a long menu fits a low window. */
  readonly isDense?: boolean;
}

export function Menu(props: MenuProps): ReactNode {
  const { label, groups: outer, isDense, placement = "bottom end", ...overlay } = props;
  const [opened, setOpened] = useState<string | null>(null);
  if (!overlay.isOpen && opened !== null) setOpened(null);
  const groups = outer.find(({ submenu }) => submenu?.title === opened)?.submenu?.groups ?? outer;
  useCloseOnBack(() => overlay.onOpenChange(false), overlay.isOpen);
  const choose = (entry: MenuEntry): void => {
    // A panel that the entry opens gives the focus back to where it was, which must be the button and not the menu.
    flushSync(() => overlay.onOpenChange(false));
    overlay.triggerRef.current?.focus();
    entry.run();
  };
  const item = (entry: MenuEntry): ReactNode => (
    <Item key={entry.title} entry={entry} onAction={() => choose(entry)} />
  );
  const items = ({ entries, submenu }: MenuGroup): ReactNode => [
    ...entries.map(item),
    submenu && <Item key={submenu.title} entry={submenu} onAction={() => setOpened(submenu.title)} />,
  ];
  return (
    <Popover
      {...overlay}
      aria-label={label}
      className="floating popover"
      placement={placement}
      offset={4}
      containerPadding={8}
      onFocusWithin={focusEntry}
    >
      <AriaMenu
        key={opened}
        aria-label={opened ?? label}
        data-dense={isDense}
        className="popover-body menu"
        autoFocus="first"
        shouldFocusWrap={true}
      >
        {groups.length === 1
          ? groups.flatMap(items)
          : groups.map((group) => (
              <MenuSection key={group.title} className="menu-group">
                <Header className="menu-group-title">{group.title}</Header>
                {items(group)}
              </MenuSection>
            ))}
      </AriaMenu>
    </Popover>
  );
}

/** After a click without a pointer (Enter, a screen reader), React Aria focuses the menu instead of its first entry. */
function focusEntry({ target }: FocusEvent): void {
  if (target.matches(".menu")) target.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
}

function Item({
  entry,
  onAction,
}: {
  readonly entry: Omit<MenuEntry, "run">;
  readonly onAction: () => void;
}): ReactNode {
  const { title, description, shortcut, isDisabled = false } = entry;
  return (
    <MenuItem id={title} textValue={title} className="menu-item" isDisabled={isDisabled} onAction={onAction}>
      {/* Not React Aria's slots, which would leave visible text out of the accessible name (WCAG 2.5.3). */}
      <span className="menu-item-title">{title}</span>{" "}
      <span className="hint menu-item-description">{description}</span>{" "}
      {shortcut === undefined ? null : <kbd className="button-key">{shortcut}</kbd>}
    </MenuItem>
  );
}
