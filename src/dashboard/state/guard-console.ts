/**
 * Wraps the client so that a console line runs only once the user has approved it.
 *
 * Invariant: every new input passes here, whatever brought it: a link, a journal, a plan, a slide, a button or `window.mabeam`.
 * Compare, Measure and `reopen` are not checked: they get only the inputs that the open run reports. A sandbox could misreport
 * those, but the user has approved its code.
 */

import type { Client } from "#worker/client.ts";
import { tryLoadCode } from "#worker/load-code.ts";
import type { Action, Reply } from "#worker/protocol.ts";
import type { Page } from "./line-offer.ts";

type Offers = typeof import("./line-offer.ts");

const isLine = ({ action }: { readonly action: Action }): boolean => action?.kind === "console";

export function guardConsole(page: Page): Client {
  const { client, uiStore } = page;
  let opens = 0;
  // Even a repeated import() takes a task, so the browser would paint before it sends the entry.
  let loaded: Offers | undefined;
  const guarded = async <T>(call: (offers: Offers) => Promise<Reply<T>>): Promise<Reply<T>> => {
    if (loaded !== undefined) return call(loaded);
    const offers = await tryLoadCode(() => import("./line-offer.ts"));
    if (!offers.ok) return offers;
    loaded = offers.value;
    return call(loaded);
  };
  return {
    ...client,
    open(request, views) {
      const turn = ++opens;
      uiStore.getState().lineOffer?.decide("withdrawn");
      const hasLines = [request, ...(request.branches?.plans ?? [])].some(({ inputs }) =>
        inputs.some(isLine),
      );
      if (!hasLines) return client.open(request, views);
      return guarded(({ open }) => open(page, request, views, () => turn === opens));
    },
    plan: (coming) => (coming.some(isLine) ? guarded(({ plan }) => plan(page, coming)) : client.plan(coming)),
    act: (action, forUs) =>
      isLine({ action }) ? guarded(({ act }) => act(page, action)) : client.act(action, forUs),
  };
}
