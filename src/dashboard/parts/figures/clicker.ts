/** How the presses of a presenter's clicker reach a figure, on a chapter's slide or in an embed. */

import {
  type Context,
  createContext,
  use,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import type { Player } from "./player.ts";

/** How many presses the slide around a component has had. It stays 0 in a text. */
export const Presses: Context<number> = createContext(0);

export interface FigureSlide {
  /** Gets the player of a figure on the slide. It returns a function for when that figure is gone. */
  attach(player: Player): () => void;
  /** The presenter has played the figure with its own controls. */
  onPlayedByHand(): void;
  /** A result is on its way. Until the returned function is called, no press goes past it. */
  hold(): () => void;
  /** Code was edited after its run. Until the returned function is called, a press calls `run`. */
  offerRun(run: () => void): () => void;
}

/** On a slide, a figure fits the room that it is given, and loads when the slide asks for it. */
export const OnSlide: Context<FigureSlide | null> = createContext<FigureSlide | null>(null);

/** On a slide, the clicker waits while `isBusy` is true. */
export function useHold(isBusy: boolean): void {
  const slide = use(OnSlide);
  useLayoutEffect(() => (isBusy ? slide?.hold() : undefined), [slide, isBusy]);
}

/**
 * Calls `act` when `isDue` becomes true or is so at first, and `undo` when it becomes false again.
 * It is a layout effect, so that the state which `act` sets is rendered, and holds the clicker, before the next press.
 */
export function useCue(isDue: boolean, act: () => void, undo?: () => void): void {
  const wasDue = useRef(false);
  const follow = useEffectEvent(() => (isDue ? act() : undo?.()));
  useLayoutEffect(() => {
    if (isDue !== wasDue.current) follow();
    wasDue.current = isDue;
  }, [isDue]);
}

/** Plays the figure to its end when `isDue` becomes true, and resets it when the presenter goes back. */
export function usePlayCue(player: Player, isDue: boolean, onPlayedByHand?: () => void): void {
  // Playing takes several commands, and a reset must not come between them.
  const pending = useRef<Promise<void>>(undefined);
  const [isBusy, setIsBusy] = useState(false);
  useHold(isBusy);
  const enqueue = (command: () => Promise<void>): void => {
    const done = Promise.resolve(pending.current).then(command);
    pending.current = done;
    setIsBusy(true);
    void done.then(() => {
      if (pending.current !== done) return;
      pending.current = undefined;
      setIsBusy(false);
    });
  };
  useCue(
    isDue,
    () => enqueue(() => player.playThrough()),
    () => enqueue(() => player.reset()),
  );
  const report = useEffectEvent(() => isDue || pending.current !== undefined || onPlayedByHand?.());
  useEffect(
    () => player.store.subscribe((now, before) => now.isPlaying && !before.isPlaying && report()),
    [player],
  );
}
