/**
 * The link that the user last followed. If any part of it is refused, a newer version of the app may still open it, so it
 * stays in the address bar until the user goes elsewhere or intervenes. Playing, seeking and selecting do not replace it.
 */

import type { SessionOptions } from "./session.ts";

/** Keeps the link in the address bar. A link that the user has postponed is intact, so no newer version is looked for. */
export type RefuseLink = (why?: "postponed") => void;

/** Opens the link in the address bar, and calls `refuse` if a part of it cannot be used. */
export type LinkOpener = (refuse: RefuseLink) => Promise<void>;

interface FollowedLink {
  readonly follow: (open: LinkOpener) => Promise<void>;
  /** For a refusal that comes after the link has opened, from a screen that is loaded on first use. */
  readonly refuse: () => void;
  readonly isRefused: () => boolean;
  /** Whether it was refused, and the user has not moved on. */
  readonly isKept: () => boolean;
  /** Call when the address is written. */
  readonly forgetIfLeft: () => void;
}

interface Link {
  readonly hash: string;
  /** What the page showed once the link had opened. */
  place?: string;
  isRefused?: true;
}

export function trackFollowedLink(options: SessionOptions): FollowedLink {
  let link: Link | undefined;
  const hasMovedOn = (): boolean => link?.place !== undefined && link.place !== describePlace(options);
  const isKept = (): boolean => link?.isRefused === true && !hasMovedOn();
  const refuse: RefuseLink = (why) => {
    if (link !== undefined && !hasMovedOn()) {
      link.isRefused = true;
      if (options.readHash() !== link.hash) options.writeHash(link.hash, false);
    }
    if (why === undefined) options.onLinkRefused?.(isKept);
  };
  return {
    async follow(open) {
      const followed: Link = { hash: options.readHash() };
      link = followed;
      try {
        await open((why) => link === followed && refuse(why));
      } finally {
        followed.place = describePlace(options);
      }
    },
    refuse,
    isKept,
    isRefused: () => link?.isRefused === true,
    forgetIfLeft() {
      if (hasMovedOn()) link = undefined;
    },
  };
}

function describePlace({ client, runStore, uiStore }: SessionOptions): string {
  const { lens, labs, course, carried, playground } = uiStore.getState();
  const { opened } = runStore.getState();
  return JSON.stringify([opened, client.inputs().length, lens, labs, course, carried, playground]);
}
