/** The templates of a user's own agents and service, as the gallery, Search and the Playground offer them. */

import type { Searchable } from "#analysis/search/match.ts";
import { canRunCode } from "#worker/published.ts";
import { withEditor } from "./open-editor.ts";

interface Template extends Searchable {
  /** The name of its file. */
  readonly id: string;
  readonly description: string;
}

export const AGENT_TEMPLATES: readonly Template[] = [
  {
    id: "traders.ex",
    text: "Traders",
    description: "Your own agents in Elixir. They pass coins and vote on a tax.",
  },
  {
    id: "average.ex",
    text: "Agreeing on an average",
    description: "Your own agents in Elixir. Sensors find the mean of their readings by gossip.",
  },
  {
    id: "contract-net.ex",
    text: "Contract net",
    description: "Your own agents in Elixir. A manager awards tasks to the cheapest bidder.",
  },
  {
    id: "ring-election.ex",
    text: "Ring election",
    description: "Your own agents in Elixir. Ids travel around a ring until the highest wins.",
  },
  {
    id: "epidemic.ex",
    text: "Epidemic on a network",
    description: "Your own agents in Elixir. A virus spreads from neighbour to neighbour.",
  },
  {
    id: "autoscaler.ex",
    text: "Autoscaler",
    description: "Your own agents in Elixir. They watch a service's queues and vote on its workers.",
  },
  {
    id: "traders.ts",
    text: "Traders in TypeScript",
    description: "Your own agents in TypeScript. They pass coins and vote on a tax.",
  },
].map((template) => ({
  ...template,
  group: "Page",
  keywords: ["own agent", "my own agents", "write an agent", "agent-based model", "Mesa", "template"],
}));

export const SERVICE_TEMPLATES: readonly Template[] = [
  { id: "request-service.ex", language: "Elixir" },
  { id: "request-service.ts", language: "TypeScript" },
].map(({ id, language }) => ({
  id,
  group: "Page",
  text: `Your service in ${language}`,
  description: "A template with clients, a queue and retries, which the agents tune.",
  keywords: ["my own service", "tune my service", "template", "workers", "surge"],
}));

export const TEMPLATES = canRunCode() ? [...AGENT_TEMPLATES, ...SERVICE_TEMPLATES] : [];

export function isTemplate(id: string): boolean {
  return TEMPLATES.some((one) => one.id === id);
}

export function openTemplate(fileName: string): Promise<void> {
  return withEditor((editor) => editor.runTemplate(fileName));
}
