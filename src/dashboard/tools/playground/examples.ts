/** The Playground's examples, from a bare process to a supervised system. Each opens with its entries already run. */

import { ensure } from "#beam/base/index.ts";
import type { UserCode } from "#worker/user-code.ts";

export interface Example extends UserCode {
  readonly title: string;
  readonly description: string;
  /** The diagram shows the last one. */
  readonly entries: readonly string[];
}

const SOURCES = import.meta.glob<string>("../../../../examples/playground/*.exs", {
  query: "?raw",
  import: "default",
  eager: true,
});

function source(fileName: string): UserCode {
  return {
    fileName,
    text: ensure(SOURCES[`../../../../examples/playground/${fileName}`], `${fileName} is missing`),
  };
}

/** What a first visit opens. */
export const FIRST_EXAMPLE: Example = {
  ...source("chat.exs"),
  title: "Registry and dynamic children",
  description: "Chat rooms that start on demand and are found by name",
  entries: [
    "Chat.start_link()",
    'Enum.each(["lobby", "garden"], &Chat.open/1)',
    'Chat.Room.say("lobby", "hi")',
  ],
};

export const EXAMPLES: readonly Example[] = [
  {
    ...source("echo.exs"),
    title: "Spawn, send and receive",
    description: "One process that answers messages",
    entries: ["echo = spawn(Echo, :loop, [])", 'send(echo, {:say, self(), "hi"})'],
  },
  {
    ...source("links.exs"),
    title: "Links and monitors",
    description: "How a crash spreads, and who is told",
    entries: ["{worker, _ref} = spawn_monitor(Worker, :run, [])"],
  },
  {
    ...source("counter.exs"),
    title: "GenServer",
    description: "A counter with calls, casts and state",
    entries: ["{:ok, counter} = Counter.start_link(40)", "Counter.add(counter, 2)"],
  },
  {
    ...source("tasks.exs"),
    title: "Task and Agent",
    description: "Concurrent work with shared results",
    entries: ["Prices.start_link()", 'Prices.fetch(["coffee", "tea"])'],
  },
  {
    ...source("store.exs"),
    title: "Supervisor",
    description: "Which children restart, and what they forget",
    entries: ["Store.start_link()", "Store.buy(:tea, 3)"],
  },
  FIRST_EXAMPLE,
];
