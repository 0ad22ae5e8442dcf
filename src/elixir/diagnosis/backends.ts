/** Implementations of the project's own behaviours that nothing names, or that are configured and never called. */

/**
 * **`unused-backend`** is an implementation of one of the project's behaviours that no code or configuration of any
 * environment names. Tests, documentation, types, other unused backends, servers that nothing starts and functions that
 * cannot be reached do not count as uses. In a library (no application, or `package:` in `mix.exs`), a module with
 * `start_link` is not reported, nor is a documented alternative to a default that is in use. It is documented if the
 * README, a guide or another module's documentation names it, or if it has a `@moduledoc` in a package. A library without
 * an application needs no default for the backends in its README and guides.
 *
 * A backend that is configured, or named as a value, is reported if no code outside the tests can call it: by its name, on a
 * variable, by delegation or through `apply`. A process, a module that uses a dependency's macros or behaviours, and a
 * documented backend of a package are left out, because code outside the project may call them.
 *
 * @format Diagnosis
 */

import type { Draft } from "./findings.ts";
import { type Lines, placeOf } from "./lines.ts";
import type { Block, CallSite, ModuleFacts, SourceFacts } from "./source-facts.ts";
import { shortList } from "./wording.ts";

const REMEDY =
  "Choose the implementation through the configuration and call it through the behaviour, or delete it.";
const OTP_BEHAVIOURS = /^(GenServer|Agent|Task|Application|(Dynamic)?Supervisor)$/;

/**
 * Anybody may call a public function. The exception is a behaviour that calls none of its callbacks: a default that it merely
 * returns is in use only if other code asks for it.
 */
function reachableIn({ name, blocks, callbacks }: ModuleFacts, facts: SourceFacts): Set<Block> {
  const isDispatch = ({ callee }: CallSite): boolean =>
    callee === "apply" || (callee.includes(".") && callbacks.has(callee.split(".").at(-1) ?? ""));
  const isPassive = callbacks.size > 0 && !blocks.some(({ calls }) => calls.some(isDispatch));
  const isEntry = (block: Block): boolean =>
    block.form === "def" && isPassive ? facts.called.has(`${name}.${block.name}`) : block.form !== "defp";
  const reachable = new Set(blocks.filter(isEntry));
  for (const { calls } of reachable) {
    const callees = new Set(calls.map(({ callee }) => callee));
    for (const block of blocks) if (callees.has(block.name)) reachable.add(block);
  }
  return reachable;
}

type RefersTo = (user: ModuleFacts, target: ModuleFacts) => boolean;

/** Only code that can be reached counts. */
function referencesIn(facts: SourceFacts): RefersTo {
  const named = new Map(
    facts.modules.map((one) => [
      one,
      new Set([one, ...reachableIn(one, facts)].flatMap(({ references }) => [...references])),
    ]),
  );
  return (user, { name }) =>
    user.name !== name && [name, name.replace(/\.\w+$/, ".*")].some((one) => named.get(user)?.has(one));
}

/** Backends that only name each other are not in use. */
function unusedAmong(
  backends: readonly ModuleFacts[],
  roots: readonly ModuleFacts[],
  refersTo: RefersTo,
): Set<ModuleFacts> {
  const unused = new Set(backends);
  const users = [...roots];
  for (const user of users)
    for (const backend of unused)
      if (refersTo(user, backend)) {
        unused.delete(backend);
        users.push(backend);
      }
  return unused;
}

const isInModuleDocs = (backend: ModuleFacts, { isPackage, modules }: SourceFacts): boolean =>
  (isPackage && backend.hasModuledoc) ||
  modules.some((one) => one.role === "lib" && one !== backend && one.mentions.has(backend.name));

/** Whether any code of the project may call one of the backend's functions, or hand it to a dependency that does. */
function mayBeCalled(backend: ModuleFacts, behaviour: ModuleFacts, facts: SourceFacts): boolean {
  const others = facts.modules.filter((one) => one.role !== "test" && one !== backend);
  const names = [...behaviour.callbacks, ...backend.functions, ...behaviour.functions];
  const isForeign = (name: string): boolean => facts.moduleNamed(name) === undefined;
  const isWiredByMacro = ({ adopts, references }: ModuleFacts): boolean =>
    (references.has(backend.name) || references.has(behaviour.name)) &&
    [...adopts].some((name) => isForeign(name) && !OTP_BEHAVIOURS.test(name));
  const isProcess = ["start_link", "child_spec"].some((name) => names.includes(name));
  if (isProcess || [...backend.adopts, ...behaviour.adopts].some(isForeign) || others.some(isWiredByMacro))
    return true;
  const calls = new Set(others.flatMap(({ remoteCalls }) => [...remoteCalls]));
  const isValue = (name: string): boolean => others.some(({ valueAtoms }) => valueAtoms.has(name));
  // A quoted function belongs to the macro's user, and calls that module's functions.
  const isCalledByMacro = ({ form, calls: sites }: Block): boolean =>
    form === "quoted" && sites.some(({ callee }) => behaviour.callbacks.has(callee.replace(/.*\./, "")));
  return (
    [...calls].some(
      (call) => call.startsWith(`${backend.name}.`) && /^[a-z_]/.test(call.slice(backend.name.length + 1)),
    ) ||
    names.some((name) => calls.has(`.${name}`) || (calls.has(".*") && isValue(name))) ||
    others.some(
      ({ name, imports, blocks }) =>
        imports.has(backend.name) || (backend.adopts.has(name) && blocks.some(isCalledByMacro)),
    ) ||
    behaviour.remoteCalls.has(".*")
  );
}

function neverCalledFinding(backend: ModuleFacts, behaviour: ModuleFacts, user: ModuleFacts): Draft {
  const message = `${backend.name} implements ${behaviour.name} and is configured in ${user.name || user.file}, but no code calls it.`;
  const remedy = `Read the configured module and call ${shortList([...behaviour.callbacks])} on it, or delete it and its configuration.`;
  return { kind: "unused-backend", ...placeOf(backend), message, remedy, subject: backend.name };
}

/** `ranInApplication` has the modules that ran without the tests, however they were chosen. It is empty for a library. */
export function backendFindings(
  facts: SourceFacts,
  lines: Lines,
  ranInApplication: ReadonlySet<string>,
): Draft[] {
  const { modules, isLibrary } = facts;
  const refersTo = referencesIn(facts);
  const own = modules.filter(({ role }) => role === "lib");
  const behaviours = own.filter(({ callbacks }) => callbacks.size > 0).map(({ name }) => name);
  const behaviourOf = ({ adopts, name }: ModuleFacts): string | undefined =>
    behaviours.find((one) => one !== name && adopts.has(one));
  // A library's users start or `use` such a module themselves.
  const isEntryPoint = ({ functions }: ModuleFacts): boolean =>
    functions.has("__using__") || (isLibrary && functions.has("start_link"));
  const isNeverStarted = (server: ModuleFacts): boolean =>
    ranInApplication.size > 0 &&
    server.functions.has("start_link") &&
    !ranInApplication.has(server.name) &&
    !modules.some((one) => refersTo(one, server));
  const backends = own.filter(
    (one) => behaviourOf(one) !== undefined && !isEntryPoint(one) && !ranInApplication.has(one.name),
  );
  const roots = modules.filter(
    (one) => one.role !== "test" && !backends.includes(one) && !isNeverStarted(one),
  );
  const unused = unusedAmong(backends, roots, refersTo);
  const ran = new Set([...lines.all.values()].flatMap(({ module, hasRun }) => (hasRun ? module : [])));
  const hasRunIndirectly = (one: ModuleFacts): boolean =>
    ran.has(one.name) && !modules.some((user) => user.role === "test" && refersTo(user, one));
  // A default that only its behaviour names is in use if it runs although no test calls it directly.
  const isDefault = (one: ModuleFacts): boolean =>
    !unused.has(one) &&
    (ranInApplication.size === 0 ||
      ranInApplication.has(one.name) ||
      roots.some((user) => user.name !== behaviourOf(one) && refersTo(user, one)) ||
      hasRunIndirectly(one));
  const hasDefault = (backend: ModuleFacts): boolean =>
    own.some((one) => behaviourOf(one) === behaviourOf(backend) && isDefault(one));
  // An application that uses no implementation at all has not wired its behaviour up, whatever its guides say.
  const isOffered = (backend: ModuleFacts): boolean =>
    facts.documented.includes(backend.name)
      ? ranInApplication.size === 0 || hasDefault(backend)
      : isInModuleDocs(backend, facts) && hasDefault(backend);
  const neverCalled = backends.flatMap((backend) => {
    const behaviour = facts.moduleNamed(behaviourOf(backend) ?? "");
    const user = roots.find((one) => refersTo(one, backend));
    const isForUsers =
      facts.isPackage && (facts.documented.includes(backend.name) || isInModuleDocs(backend, facts));
    if (behaviour === undefined || user === undefined || isForUsers || hasRunIndirectly(backend)) return [];
    return mayBeCalled(backend, behaviour, facts) ? [] : neverCalledFinding(backend, behaviour, user);
  });
  const unnamed = [...unused].filter((backend) => !(isLibrary && isOffered(backend)));
  return [
    ...unnamed.map((backend) => unnamedFinding(backend, behaviourOf(backend) ?? "", own)),
    ...neverCalled,
  ];
}

function unnamedFinding(backend: ModuleFacts, behaviour: string, own: readonly ModuleFacts[]): Draft {
  const users = own
    .filter(
      (one) => one !== backend && [one, ...one.blocks].some(({ references }) => references.has(backend.name)),
    )
    .map(({ name }) => name);
  const others = users.length === 0 ? "" : ` Only code that is itself unused names it: ${shortList(users)}.`;
  const message = `${backend.name} implements ${behaviour}, but neither the project's code nor its configuration uses it.${others}`;
  return { kind: "unused-backend", ...placeOf(backend), message, remedy: REMEDY, subject: backend.name };
}
