/** Slows the open run after the user's actions, for as long as the calling page is shown. */

import { useCallback, useEffect, useRef, useState } from "react";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { runStore, uiStore } from "../../../../web/state/hooks.ts";
import {
  createSlowMotion,
  isSlowMotionWanted,
  keepSlowMotionWanted,
  type SlowMotion,
} from "./slow-motion.ts";

export interface SlowMotionControls {
  readonly isWanted: boolean;
  readonly setWanted: (isWanted: boolean) => void;
  readonly skip: () => void;
  readonly replay: (atUs: number) => void;
}

export function useSlowMotion(): SlowMotionControls {
  const session = useSession();
  const slowMotion = useRef<SlowMotion>(null);
  const [isWanted, setIsWanted] = useState(isSlowMotionWanted);
  const wanted = useRef(isWanted);
  useEffect(() => {
    const controller = createSlowMotion({
      session,
      runStore,
      isAutomatic: () => wanted.current && !uiStore.getState().display.lock.includes("speed"),
    });
    slowMotion.current = controller;
    return controller.close;
  }, [session]);
  const skip = (): void => slowMotion.current?.skip();
  return {
    isWanted,
    skip,
    replay: useCallback((atUs) => void slowMotion.current?.replay(atUs), []),
    setWanted(next) {
      wanted.current = next;
      setIsWanted(next);
      keepSlowMotionWanted(next);
      if (!next) skip();
    },
  };
}
