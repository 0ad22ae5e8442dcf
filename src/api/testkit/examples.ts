/**
 * Turns the examples in the public doc comments into programs.
 *
 * A line `expression; // => value` becomes an assertion. Code after `// In a process:` runs in a process, on a node with
 * `counter` and the example's `modules` and `children`. Code after `// In a process on the platform:` runs in a service of a
 * one-node platform that has started, beside `counter` and the example's `feature`.
 */

const IN_PROCESS = "// In a process:\n";
const ON_PLATFORM = "// In a process on the platform:\n";
const DOCUMENTED =
  /\/\*\*((?:(?!\*\/).)*)\*\/\s*export (?:declare |async )*(?:const|function\*?|type|interface) (\w+)/gs;

/** The example of each documented export in a source or declaration file, by name. */
export function examplesIn(source: string): Map<string, string> {
  const examples = new Map<string, string>();
  for (const [, comment = "", name = ""] of source.matchAll(DOCUMENTED)) {
    const [summary = "", example] = comment.replace(/^ *\* ?/gm, "").split("@example\n");
    if (summary.trim() !== "" && example !== undefined) examples.set(name, example);
  }
  return examples;
}

/** Statements that need all public names and Node's `assert` in scope. `counterExample` defines `counter`. */
export function programOf(example: string, counterExample: string): string {
  const [outside = "", inside] = withAssertions(example).replace(ON_PLATFORM, IN_PROCESS).split(IN_PROCESS);
  const counter = outside.includes("const counter =") ? "" : counterExample.split(IN_PROCESS)[0];
  if (inside === undefined) return `${counter}${outside}`;
  const spread = (name: string): string => (outside.includes(`const ${name} =`) ? `...${name}, ` : "");
  const defined = [...outside.matchAll(/const (\w+)(?:: Module =| = define(?:Server|Supervisor|Statem))/g)];
  const names = defined.map(([, name]) => name).join(", ");
  if (example.includes(ON_PLATFORM))
    return counter + outside + onPlatform(inside, names, outside.includes("const feature ="));
  return `${counter}${outside}
let hasFinished = false;
const example = defineServer<null>("example", {
  init: () => started(null, { continue: null }),
  *handleContinue(ctx) {
    ${inside}
    hasFinished = true;
    return noreply(null);
  },
});
await runScenario(defineScenario({
  id: "example",
  modules: [${spread("modules")}counter, example, ${names}],
  children: [serverChild(counter, 0), ${spread("children")}serverChild(example, null, { restart: "temporary" })],
}));
assert.deepStrictEqual(hasFinished, true);`;
}

function onPlatform(inside: string, modules: string, hasFeature: boolean): string {
  return `
let hasFinished = false;
const example = defineServer<null>("example", {
  init: () => started(null, { continue: null }),
  *handleContinue(ctx) {
    yield* receiveWithin(1_500_000, () => false);
    ${inside}
    hasFinished = true;
    return noreply(null);
  },
});
const host = defineFeature({ id: "example", services: [{ server: counter, args: 0 }, example], modules: [${modules}] });
await runScenario(definePlatform({ features: [host, ${hasFeature ? "feature" : ""}] }), {
  until: "2500ms",
  parameters: { nodes: 1, agentsPerNode: 1, trialEveryTasks: 0 },
});
assert.deepStrictEqual(hasFinished, true);`;
}

export function withAssertions(code: string): string {
  return code.replace(/^(.*); \/\/ => (.*)$/gm, "assert.deepStrictEqual($1, $2);");
}
