/** The buttons that give the cluster a problem, and those that take it away again. */

import { memo, type ReactNode, useRef, useState } from "react";
import type { Action } from "#worker/protocol.ts";
import { lazyComponent } from "../../../parts/loading/lazy-component.tsx";
import { useEarlyPress } from "../../../parts/picture/use-early-press.ts";
import { Icon } from "../../../parts/widgets/icon.tsx";
import type { Offer, Offers } from "../view/offers.ts";
import "./fault-buttons.css";

const Menu = lazyComponent(async () => (await import("../../../parts/aria/menu.tsx")).Menu, {
  subject: "The menu",
  place: "floating",
  close: ({ onOpenChange }) => onOpenChange(false),
});

interface FaultButtonsProps {
  readonly offers: Offers;
  readonly act: (action: Action) => void;
  /** A page's own primary button. The changes of load and the crash then move into the menu. */
  readonly lead?: Offer | undefined;
  /** On a page that slows time after an action, the menu has the switch for that. */
  readonly slowMotion?:
    | { readonly isWanted: boolean; readonly setWanted: (isWanted: boolean) => void }
    | undefined;
}

/** Exactly one button is primary: the page's own, the one that undoes a fault, or else the first. */
export const FaultButtons = memo(function FaultButtons({
  offers,
  act,
  lead = offers.lead,
  slowMotion,
}: FaultButtonsProps): ReactNode {
  const { own, traffic, handwriting, kill, crash, isStarting } = offers;
  const change = lead ?? traffic ?? handwriting;
  const toggles = [traffic, handwriting, lead ? crash : null].filter((one) => one !== null);
  const second = toggles.filter((one) => one !== change);
  const cures = [...offers.cures, ...second.filter(({ isReverse }) => isReverse)];
  // One button restarts nodes already, so the restarts of further nodes stay in the menu.
  const cure = cures.find((one) => one === crash || one.action?.kind !== crash.action?.kind);
  // Users look for a cure where they began the fault, so the menu has them all.
  const repairs = [
    ...offers.cures,
    ...[own, traffic, handwriting, crash].flatMap((one) => (one?.isReverse ? one : [])),
  ];
  const faults = [...second.filter(({ isReverse }) => !isReverse), ...offers.faults];
  const reverse = [own, crash, own && traffic].find((one) => one?.isReverse);
  const primary = lead ?? cure ?? reverse ?? own ?? change ?? crash;
  return (
    <div className="cluster-buttons">
      {Object.entries({ cure, own, change, kill, crash: lead ? undefined : crash }).map(
        ([place, offer]) =>
          offer && <OfferButton key={place} isPrimary={offer === primary} {...{ offer, act, isStarting }} />,
      )}
      <FaultMenu {...{ repairs, faults, act, slowMotion }} />
    </div>
  );
});

function aimAction({ action, leader }: Offer): Action | null {
  return action === null || leader === undefined ? action : { ...action, aimedAtLeader: leader };
}

interface OfferButtonProps extends Pick<FaultButtonsProps, "act">, Pick<Offers, "isStarting"> {
  readonly offer: Offer;
  readonly isPrimary: boolean;
}

/** Pressed while the cluster starts, it waits for its target. */
function OfferButton({ offer, act, isStarting, isPrimary }: OfferButtonProps): ReactNode {
  const [{ title, description }, action] = [offer, aimAction(offer)];
  const { onPress } = useEarlyPress(
    { label: title, onPress: action ? () => act(action) : undefined },
    isStarting && action === null,
    title,
  );
  return (
    // Not `disabled` during an election: the button would lose the focus.
    <button
      type="button"
      className={`button button-${isPrimary ? "primary" : "plain"}`}
      title={description}
      data-action={action?.kind}
      aria-disabled={onPress === undefined}
      // The second click of a double click would undo the first.
      onClick={({ detail }) => detail < 2 && onPress?.()}
    >
      {title}
    </button>
  );
}

interface FaultMenuProps extends Omit<FaultButtonsProps, "offers"> {
  readonly repairs: readonly Offer[];
  readonly faults: readonly Offer[];
}

function FaultMenu({ repairs, faults, act, slowMotion }: FaultMenuProps): ReactNode {
  const [isOpen, setIsOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const entryOf = (offer: Offer) => {
    const [{ title, description }, action] = [offer, aimAction(offer)];
    return { title, description, isDisabled: action === null, run: () => void (action && act(action)) };
  };
  const pace = slowMotion && {
    title: `Turn slow motion ${slowMotion.isWanted ? "off" : "on"}`,
    description: "Whether time slows by itself after your actions",
    run: () => slowMotion.setWanted(!slowMotion.isWanted),
  };
  const groups = [
    { title: "Repairs", entries: repairs.map(entryOf) },
    { title: "Faults", entries: faults.map(entryOf) },
    { title: "Time", entries: pace ? [pace] : [] },
  ].filter(({ entries }) => entries.length > 0);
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
        Other faults <Icon name="chevronDown" size={16} />
      </button>
      {isOpen ? (
        <Menu label="Other faults" triggerRef={button} onOpenChange={setIsOpen} {...{ isOpen, groups }} />
      ) : null}
    </>
  );
}
