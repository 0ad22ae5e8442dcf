/** The fault buttons of the platform's pages as commands, under the names that the buttons have now. */

import { useEffect, useMemo } from "react";
import type { Action } from "../../host/protocol.ts";
import { pagesOf } from "../navigation/index.ts";
import { useSession } from "../shell/session-context.tsx";
import { runStore, uiStore, useRun, useRunState } from "../state/hooks.ts";
import { playIfPaused } from "../state/play-if-paused.ts";
import { dropView, type RunState } from "../state/run-store.ts";
import type { Command } from "./command.ts";

interface ButtonOffer {
  readonly title: string;
  readonly description: string;
  readonly action: Action | null;
}

function listOffers({ assigns: { overview } }: RunState): readonly (ButtonOffer | null)[] {
  const offers = overview?.data?.offers;
  return offers
    ? [
        offers.own ?? null,
        offers.traffic,
        offers.handwriting,
        offers.kill,
        offers.crash,
        ...offers.cures,
        ...offers.faults,
      ]
    : [];
}

export function useButtonCommands(): readonly Command[] {
  useOverview();
  // As text, so that a frame which changes no offer does not repeat the search.
  const offers = useRunState((state) => JSON.stringify(listOffers(state)));
  return useMemo(() => (JSON.parse(offers) as readonly (ButtonOffer | null)[]).flatMap(toCommand), [offers]);
}

function toCommand(offer: ButtonOffer | null): Command | [] {
  if (!offer?.action) return [];
  const { title, description, action } = offer;
  return {
    id: `button ${title}`,
    group: "Action",
    text: title,
    description,
    bias: 7,
    async run({ session }) {
      if (await session.act(action)) playIfPaused(session);
    },
  };
}

/** The Overview's view has the offers, so it is mounted while the palette is open over another page. */
function useOverview(): void {
  const { client } = useSession();
  const isOffered = useRun((run) => pagesOf(run).includes("overview"));
  useEffect(() => {
    const isMounted = (): boolean => uiStore.getState().lens === "overview" || uiStore.getState().demoOpen;
    if (!isOffered || isMounted()) return;
    void client.mount({ view: "overview", params: {} });
    return () => {
      if (isMounted()) return;
      dropView(runStore, "overview");
      void client.unmount("overview");
    };
  }, [client, isOffered]);
}
