/**
 * The hot calls of servers that only some runs have: those of economics, coordination protocols, the gossip barrier and orchestration.
 *
 * They are listed here and not by their features because they are the roadmap's: every run of the platform has each flag
 * as a parameter and a choice of `switch`, and a stage sets them all.
 */

const phase = 2;

export const SESSION_HOT_CALLS = [
  {
    id: "async_auctions",
    number: "H1",
    operation: "Open an auction or bid",
    server: "auction_manager",
    cure: "task",
    phase,
    title: "Auctions run in their own processes",
    what: "Bids are cast to one process per auction, instead of queueing at the auction manager.",
  },
  {
    id: "market_read_table",
    number: "H2",
    operation: "Read market data",
    server: "market_data",
    cure: "read table",
    phase,
    title: "Market data from a read table",
    what: "An agent reads prices from a table, instead of asking the market data server.",
  },
  {
    id: "async_pricing",
    number: "H3",
    operation: "Calculate prices",
    server: "pricing_calculator",
    cure: "task",
    phase,
    title: "Prices are calculated in tasks",
    what: "The pricing calculator delegates each calculation and caches it, instead of computing in its handler.",
  },
  {
    id: "reputation_read_table",
    number: "H4",
    operation: "Read a reputation",
    server: "reputation",
    cure: "read table",
    phase,
    title: "Reputation from a read table",
    what: "Scores come from a maintained table, instead of a scan of the history inside the server.",
  },
  {
    id: "async_protocols",
    number: "H5",
    operation: "Start a protocol session",
    server: "protocol_engine",
    cure: "task",
    phase,
    title: "Protocol sessions do not block",
    what: "The protocol engine runs each session in its own process and publishes the result, instead of waiting for it.",
  },
  {
    id: "barrier_counter",
    number: "H7",
    operation: "Arrive at a barrier",
    server: "gossip_barrier",
    cure: "counter",
    phase,
    title: "Barrier as an atomic counter",
    what: "An agent counts itself in a table and gets an event on release, instead of calling the barrier's process.",
  },
  {
    id: "async_orchestration",
    number: "H13",
    operation: "Coordinate a variable",
    server: "orchestrator",
    cure: "task",
    phase,
    title: "Orchestration runs in tasks",
    what: "The orchestrator hands each variable's functions to a task, instead of running them in its handler.",
  },
] as const;
