/** Lets a feature put its own parts on the platform's Agents page, without either importing the other. */
import { createContext, type ReactNode } from "react";
import type { Action } from "#worker/protocol.ts";
import type { StoryCard } from "../story-cards.tsx";

export interface AgentsSlots {
  /** Replaces the page's introduction, primary button and three cards. `buttons` stand before the primary button. */
  readonly story?: {
    readonly question: string;
    readonly primary: { readonly title: string; readonly description: string; readonly action: Action };
    readonly buttons?: ReactNode;
    readonly cards: readonly StoryCard[];
  };
  /** A card in place of the selected agent's. */
  readonly side?: ReactNode;
  /** By agent, a short text in place of its row's score, and the heading of that column. */
  readonly answers?:
    | { readonly title: string; readonly byAgent: Readonly<Record<string, string>> }
    | undefined;
}

/** The context that a feature's extension of the page provides. To add data instead, the feature extends the view with `AgentsAdditions`. */
export const AgentsSlots = createContext<AgentsSlots>({});
