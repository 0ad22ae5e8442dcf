/** A feature's actions: each is a message to a service or an agent, whose handler reports the outcome. */

import { type Context, isTagged, type Node, sendFromOutside, type Term } from "#beam/kernel/index.ts";
import { type Action, type ActionKind, fieldOf } from "#beam/world/faults/action.ts";
import type { ActionSpec, Affected, FieldSpec } from "#beam/world/faults/action-spec.ts";
import { writePhrase } from "#beam/world/faults/phrases.ts";
import { readPhrase } from "#beam/world/faults/read-phrase.ts";
import { whyLostBy } from "#beam/world/faults/request-action.ts";
import { reportDone, reportRefused } from "#beam/world/outcomes.ts";
import { addOwnActions } from "#catalog/actions.ts";
import { refuseUnknown } from "../arguments.ts";
import type { ActionOption, Scalar } from "../feature-options.ts";
import { entriesOf, nextState, requireTypes, withoutWaiting } from "./options.ts";
import { fieldSpecs } from "./values.ts";

const TAG = "$action";
const CURE = "cure_";

type Actions<State> = Readonly<Record<string, ActionOption<State>>> | undefined;
type Fields = Readonly<Record<string, Scalar>>;

interface ActionRequest {
  readonly kind: string;
  readonly fields: Fields;
  readonly inputSeq: number;
}

/** Without a service, the actions are the agents'. */
export function actionSpecs<State>(
  where: string,
  actions: Actions<State>,
  service?: string,
): readonly ActionSpec[] {
  return entriesOf(where, actions).flatMap(([kind, option]) => {
    const here = `${where}: ${kind}`;
    if (!/^[a-z][a-z0-9_]{0,59}$/.test(kind))
      throw new Error(`${where}: "${kind}" must be up to 60 lower-case letters, digits and _`);
    refuseUnknown(here, option, [
      "title",
      "summary",
      "fields",
      "phrase",
      "inCampaigns",
      "whyRefused",
      "run",
      "cure",
      "mark",
    ]);
    requireTypes(here, option, "string", ["title", "summary", "phrase", "mark"]);
    requireTypes(here, option, "function", ["whyRefused", "cure"]);
    if (typeof option.run !== "function") throw new Error(`${here} needs a run function`);
    const fields = fieldSpecs(`${here}: fields`, option.fields);
    const words =
      option.phrase ??
      [`${kind} on {target}`, ...fields.map(({ name }) => `${name.toLowerCase()} {${name}}`)].join(" ");
    const spec: ActionSpec = {
      kind: kind as ActionKind,
      family: "custom",
      role: "order",
      title: option.title ?? kind,
      what: option.summary ?? "",
      target: service === undefined ? "agent" : "node",
      fields,
      phrases: [{ words }],
      ...(option.inCampaigns === false && { samples: [] }),
      whyMalformed: (action) => whyWrongType(action, fields),
      ...delivery(fields, service),
    };
    checkPhrase(here, spec, words);
    if (option.cure === undefined && option.mark !== undefined)
      throw new Error(`${here} has a mark, so it needs a cure function that ends the fault`);
    if (option.cure === undefined) return spec;
    if (Object.hasOwn(actions ?? {}, CURE + kind))
      throw new Error(
        `${here} has a cure, which is the action ${CURE}${kind}; rename your action of that name`,
      );
    return withCure(spec, option.mark ?? spec.title, service);
  });
}

/** The action as a lasting fault, and its cure. The fault is in a process's state, so it ends with that process. */
function withCure(spec: ActionSpec, mark: string, service: string | undefined): readonly ActionSpec[] {
  const kind = (CURE + spec.kind) as ActionKind;
  const words = `cure ${spec.kind} on {target}`;
  const cure: ActionSpec = {
    ...{ kind, family: "custom", role: "cure", target: spec.target, fields: [], phrases: [{ words }] },
    title: `End “${spec.title}”`,
    what: "Undoes that fault.",
    narration: { en: (_, who, target) => `${who} ended “${spec.title}” on ${target}` },
    ...delivery([], service),
  };
  const fault: ActionSpec["fault"] = ({ target }, { nodes }) => {
    const node =
      service === undefined ? nodes.find(({ up, names }) => up && names.has(target))?.name : target;
    return { mark, process: `${node}:${service ?? target}`, cure: `End “${mark}” on ${target}` };
  };
  return [{ ...spec, fault, end: ({ target }) => ({ kind, target }) as Action }, cure];
}

function whyWrongType(action: Action, fields: readonly FieldSpec[]): string | undefined {
  const wrong = fields.find(({ name, initial }) => typeof fieldOf(action, name) !== typeof initial);
  return wrong && `${action.kind} needs a ${typeof wrong.initial} as ${wrong.name}`;
}

function delivery(fields: readonly FieldSpec[], service: string | undefined) {
  const receivers = ({ nodes }: Affected, { target }: Action): readonly Node[] =>
    nodes.filter(
      (node) =>
        node.up &&
        node.names.has(service ?? target) &&
        (service === undefined ? /^agent_\d+$/.test(target) : node.name === target),
    );
  return {
    reportsOutcome: true,
    whySkipped: (world, action) =>
      receivers(world, action).length > 0
        ? undefined
        : service === undefined
          ? `no agent named ${action.target} is running`
          : `${service} is not running on ${action.target}`,
    whyLost: (world, { target }, inputSeq) => whyLostBy(world, service ?? target, [TAG, inputSeq]),
    apply(world, action, inputSeq) {
      const values = Object.fromEntries(fields.map(({ name }) => [name, fieldOf(action, name) as Term]));
      for (const node of receivers(world, action)) {
        if (!node.paused) node.idleUntil(world.nowUs);
        sendFromOutside(node, service ?? action.target, [TAG, [action.kind, values], inputSeq], inputSeq);
      }
    },
  } satisfies Partial<ActionSpec>;
}

/** Plans are written and read with the same phrase, so an example has to come back as the same action. */
function checkPhrase(where: string, spec: ActionSpec, words: string): void {
  const holes = [...words.matchAll(/\{(\w*)\}/g)].map(([, name]) => name).sort();
  const wanted = ["target", ...spec.fields.map(({ name }) => name)].sort();
  if (holes.join() !== wanted.join() || !/^[a-z]/.test(words))
    throw new Error(
      `${where}: the phrase must begin with a lower-case word, and have each of ${wanted.map((name) => `{${name}}`).join(", ")} once`,
    );
  const values = Object.fromEntries(spec.fields.map(({ name, initial }) => [name, initial]));
  const example = writePhrase(
    { ...values, kind: spec.kind, target: spec.target === "node" ? "n1" : "agent_01" } as Action,
    spec,
  );
  const read = readPhrase(example, addOwnActions([spec]));
  if (!read.ok)
    throw new Error(
      `${where}: a plan cannot read "${example}"; use lower-case words between spaces (${read.error})`,
    );
}

/** Undefined for any message but a request for one of these actions. */
export function requestIn<State>(message: Term, actions: Actions<State>): ActionRequest | undefined {
  if (!isTagged(message, TAG)) return undefined;
  const [kind, fields] = message[1] as readonly [string, Fields];
  return findOption(actions, kind) && { kind, fields, inputSeq: message[2] as number };
}

function findOption<State>(actions: Actions<State> = {}, kind: string): ActionOption<State> | undefined {
  if (Object.hasOwn(actions, kind)) return actions[kind];
  const cure = kind.startsWith(CURE) ? actions[kind.slice(CURE.length)]?.cure : undefined;
  return cure && { run: (ctx, _, state) => cure(ctx, state) };
}

export function isActionRequest(message: Term): boolean {
  return isTagged(message, TAG);
}

export function runAction<State>(
  ctx: Context,
  actions: Actions<State>,
  { kind, fields, inputSeq }: ActionRequest,
  state: State,
): State {
  const action = findOption(actions, kind) as ActionOption<State>;
  const refusal = withoutWaiting(`${kind}: whyRefused`, action.whyRefused?.(ctx, fields, state));
  if (typeof refusal === "string") {
    reportRefused(ctx, inputSeq, refusal);
    return state;
  }
  const next = nextState(`${kind}: run`, action.run(ctx, fields, state), state);
  reportDone(ctx, inputSeq);
  return next;
}
