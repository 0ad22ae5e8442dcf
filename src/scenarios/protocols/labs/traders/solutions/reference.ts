/** Both partners keep each gift under its id, and keep repeating to each other the gifts between them. */

import { type AgentBehaviour, defineSolution } from "mabeam-live";
import { sendToAgent } from "mabeam-live/platform";

/** `change` is that of the own balance. A gift is shared once the partner knows it too. */
type Gift = {
  readonly id: number;
  readonly partner: string;
  readonly change: number;
  readonly isShared: boolean;
};
type Gifts = { readonly [id: number]: Gift };
type Message = "balance" | ["give", number, string, number] | ["gifts", Gift[]];

const coinsOf = (gifts: Gifts) => Object.values(gifts).reduce((coins, { change }) => coins + change, 100);

const trader: AgentBehaviour<Gifts> = {
  state: {},
  everyMs: 250,

  step(ctx, gifts, { peers }) {
    for (const peer of peers) {
      const between = Object.values(gifts).filter(({ partner }) => partner === peer);
      sendToAgent(ctx, peer, ["gifts", between]);
    }
    return gifts;
  },

  onMessage(ctx, message: Message, gifts, agent) {
    const sender = agent.from as string;
    if (message === "balance") {
      sendToAgent(ctx, sender, ["balance", coinsOf(gifts)]);
      return gifts;
    }
    if (message[0] === "give") {
      const [, id, partner, amount] = message;
      if (gifts[id]?.isShared) sendToAgent(ctx, sender, ["done", id]);
      return id in gifts ? gifts : { ...gifts, [id]: { id, partner, change: -amount, isShared: false } };
    }
    const news = message[1]
      .filter(({ id }) => !gifts[id]?.isShared)
      .map(({ id, change }) => [id, { id, partner: sender, change: -change, isShared: true }]);
    return news.length === 0 ? gifts : { ...gifts, ...Object.fromEntries(news) };
  },

  fields: (gifts) => ({ coins: coinsOf(gifts) }),
};

export default defineSolution("traders", { agents: { trader } });
