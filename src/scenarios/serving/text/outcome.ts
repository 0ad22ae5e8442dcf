/** The sentence above the page that says what became of a request or a deployment. */

import { isTagged, type Node } from "#beam/kernel/index.ts";
import type { Messages } from "#beam/world/messages.ts";
import { verdictText } from "../model/canary-analysis.ts";
import { sourceOfFlawed } from "../model/flaws.ts";
import { type Flaw, MODEL_REGISTRY } from "../model/names.ts";
import type { RegistryServer } from "../model/registry-server.ts";
import { readWatch } from "../read-watch.ts";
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

function ofWatch(nodes: readonly Node[]): Outcome {
  const { first, shown } = readWatch(nodes) ?? {};
  if (shown === undefined || shown.response.status === 400) return ofRequest(nodes);
  if (first === undefined) return { text: `No prediction yet: ${shown.response.result}.`, pending: true };
  const version = first.attempts.at(-1)?.version;
  const text = `Model version ${version} predicted ${first.response.result}. Newer versions get the same request.`;
  return { text, pending: false };
}

function ofLabel(nodes: readonly Node[], label: string): Outcome {
  const [server] = readAll<RegistryServer>(nodes, MODEL_REGISTRY);
  if (server?.refusal != null) return { text: `Your label was refused: ${server.refusal}.`, pending: false };
  const isHeld = server?.log.requests.held.some(({ message }) => isTagged(message, "label_request"));
  if (isHeld || readRegistry(nodes)?.labelled?.at(-1)?.label !== label)
    return { text: "Your label is not in the Raft log yet.", pending: true };
  const text = `Every agent now trains on your ${label}. A model that fits it better is released as a canary.`;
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
  return { text: `${name} was ${verdict}: ${verdictText(record)}.`, pending: false };
}

export const outcome: NonNullable<Messages["outcome"]> = ({ nodes }, { action }) => {
  if (action.kind === "watch_prediction") return ofWatch(nodes);
  if (action.kind === "label_example") return ofLabel(nodes, String(action.label));
  if (action.kind === "infer") return ofRequest(nodes);
  return action.kind === "deploy_model" ? ofDeployment(nodes, action.flaw) : undefined;
};
