/** Implementations of the project's own behaviours that neither its code nor its configuration uses. */

import type { Draft } from "./findings.ts";
import { placeOf } from "./lines.ts";
import type { ModuleFacts, SourceFacts } from "./source-facts.ts";

const refersTo = ({ references }: ModuleFacts, name: string): boolean =>
  references.has(name) || references.has(name.replace(/\.\w+$/, ".*"));

/** Backends that only name each other are not in use. */
function unusedAmong(backends: readonly ModuleFacts[], roots: readonly ModuleFacts[]): Set<ModuleFacts> {
  const unused = new Set(backends);
  const users = [...roots];
  for (const user of users)
    for (const backend of unused)
      if (refersTo(user, backend.name)) {
        unused.delete(backend);
        users.push(backend);
      }
  return unused;
}

/** `ranInApplication` has the modules that ran without the tests, however they were chosen. */
export function backendFindings(facts: SourceFacts, ranInApplication: ReadonlySet<string>): Draft[] {
  const own = facts.modules.filter(({ role }) => role === "lib");
  const behaviours = own.filter(({ isBehaviour }) => isBehaviour).map(({ name }) => name);
  const behaviourOf = ({ adopts, name }: ModuleFacts): string | undefined =>
    behaviours.find((one) => one !== name && adopts.has(one));
  // A library's users start or `use` such a module themselves.
  const isEntryPoint = ({ functions }: ModuleFacts): boolean =>
    functions.has("__using__") || (facts.isLibrary && functions.has("start_link"));
  const backends = own.filter(
    (one) => behaviourOf(one) !== undefined && !isEntryPoint(one) && !ranInApplication.has(one.name),
  );
  const roots = facts.modules.filter((one) => one.role !== "test" && !backends.includes(one));
  const unused = unusedAmong(backends, roots);
  // A library offers a choice where it uses one implementation by default and documents the others.
  const isOffered = (backend: ModuleFacts): boolean =>
    facts.isLibrary &&
    own.some((one) => one !== backend && one.mentions.has(backend.name)) &&
    own.some((one) => behaviourOf(one) === behaviourOf(backend) && !unused.has(one));
  return [...unused]
    .filter((backend) => !isOffered(backend))
    .map((backend) => ({
      kind: "unused-backend",
      ...placeOf(backend),
      message: `${backend.name} implements ${behaviourOf(backend)}, but neither the project's code nor its configuration uses it.`,
      remedy:
        "Choose the implementation through the configuration and call it through the behaviour, or delete it.",
      subject: backend.name,
    }));
}
