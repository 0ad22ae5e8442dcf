/** The sentence above the page that says what became of a request or a deployment. */

import { isTagged, type Node } from "../../../engine/kernel/index.ts";
import type { Messages } from "../../../engine/world/messages.ts";
import { sourceOfFlawed } from "../model/flaws.ts";
import { type Flaw, MODEL_REGISTRY } from "../model/names.ts";
import type { RegistryServer } from "../model/registry-server.ts";
import { readAll, readExchanges, readRegistry } from "../readings.ts";

type Outcome = { readonly text: string; readonly pending: boolean };

function ofRequest(nodes: readonly Node[]): Outcome {
  const exchange = readExchanges(nodes).at(-1);
  if (exchange === undefined)
    return { text: "Your request was lost with its client; send it again.", pending: false };
  if (exchange.answer === null) return { text: "Your request is under way.", pending: true };
  const { status, result } = exchange.answer.response;
  const text =
    status === 200 ? `The model predicted ${result}.` : `Your request got error ${status}: ${result}.`;
  return { text, pending: false };
}

function ofDeployment(nodes: readonly Node[], flaw: Flaw): Outcome {
  const [server] = readAll<RegistryServer>(nodes, MODEL_REGISTRY);
  if (server?.refusal != null)
    return { text: `The registry refused the ${flaw} model: ${server.refusal}.`, pending: false };
  const record = readRegistry(nodes)?.history.findLast(({ source }) => source === sourceOfFlawed(flaw));
  if (
    record === undefined ||
    server?.log.requests.held.some(({ message }) => isTagged(message, "deploy_flawed"))
  )
    return { text: `The ${flaw} model is not in the registry yet.`, pending: true };
  const name = `The ${flaw} model, version ${record.version},`;
  if (record.status === "canary") return { text: `${name} is being measured as the canary.`, pending: true };
  if (record.status === "replaced")
    return { text: `${name} was replaced before its verdict.`, pending: false };
  const verdict = record.status === "rolled_back" ? "rolled back" : "promoted";
  return { text: `${name} was ${verdict}: ${record.reason}.`, pending: false };
}

export const outcome: NonNullable<Messages["outcome"]> = ({ nodes }, { action }) => {
  if (action.kind === "infer") return ofRequest(nodes);
  return action.kind === "deploy_model" ? ofDeployment(nodes, action.flaw) : undefined;
};
