/** A trader that sends each gift once. The platform saves its state. */

import { type AgentBehaviour, defineSolution } from "mabeam-live";
import { sendToAgent } from "mabeam-live/platform";

type Message =
  "balance" | ["give", id: number, recipient: string, amount: number] | ["coins", amount: number];

// You will need:
//   sendToAgent(ctx, name, message)   sends to another agent, at most once
//   agent.name, agent.peers           this trader, and the other three
//   agent.from                        the sender of the message
const trader: AgentBehaviour<{ coins: number }> = {
  state: { coins: 100 },
  everyMs: 250,

  step(_ctx, state, _agent) {
    // Your task: make up for what was lost or forgotten.
    return state;
  },

  onMessage(ctx, message: Message, { coins }, agent) {
    const sender = agent.from as string;
    if (message === "balance") {
      sendToAgent(ctx, sender, ["balance", coins]);
      return { coins };
    }
    if (message[0] === "coins") return { coins: coins + message[1] };
    // Your task: this order may be a repetition, and the coins may never arrive.
    const [, id, recipient, amount] = message;
    sendToAgent(ctx, recipient, ["coins", amount]);
    sendToAgent(ctx, sender, ["done", id]);
    return { coins: coins - amount };
  },

  // What the picture of a failing run shows.
  fields: ({ coins }) => ({ coins }),
};

export default defineSolution("traders", { agents: { trader } });
