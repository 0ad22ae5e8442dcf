/** Topological order of services: a supervisor starts its children in this order and stops them in reverse. */

import { assert, mistake } from "#beam/base/index.ts";

export type ServiceSpec = {
  /** The name under which the process is registered on its node. */
  readonly name: string;
  readonly dependsOn: readonly string[];
};

/** Every service after its dependencies, otherwise in the given order. Throws on a cycle or an unknown dependency. */
export function startOrder<S extends ServiceSpec>(services: readonly S[]): readonly S[] {
  const ordered: S[] = [];
  const visit = (service: S, path: readonly string[]): void => {
    if (ordered.includes(service)) return;
    const here = [...path, service.name];
    assert(!path.includes(service.name), `services depend on each other: ${here.join(" -> ")}`);
    for (const name of service.dependsOn) {
      const dependency = services.find((other) => other.name === name);
      visit(dependency ?? mistake(`${service.name} depends on the unknown service ${name}`), here);
    }
    ordered.push(service);
  };
  for (const service of services) visit(service, []);
  return ordered;
}
