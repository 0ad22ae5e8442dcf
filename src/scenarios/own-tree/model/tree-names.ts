/** From the ids that a user wrote to the names that the processes are registered under. */

import { NAME_LETTERS } from "#beam/world/faults/targets.ts";

const ID_LENGTH_MAX = 80;
const NOT_IN_NAMES = new RegExp(`[^${NAME_LETTERS}.@/-]+`, "gu");

/** An id such as `:cache` or `{Worker, 1}` as a name that plans can use. Letters of any script stay. */
export function nameOf(id: string): string {
  const name = id.replace(NOT_IN_NAMES, "_").replace(/^_|_$/g, "");
  const whole = /^[^\d.@/-]/.test(name) && name !== "undefined" ? name : `child_${name}`;
  return [...whole.slice(0, 2 * ID_LENGTH_MAX)].slice(0, ID_LENGTH_MAX).join("");
}

/** The name that engine 4 gave the id. */
function asciiNameOf(id: string): string {
  const name = id.replace(/[^\w.@/-]+/g, "_").replace(/^_|_$/g, "");
  return (/^[A-Za-z_]/.test(name) && name !== "undefined" ? name : `child_${name}`).slice(0, ID_LENGTH_MAX);
}

export function unusedName(name: string, taken: Pick<ReadonlySet<string>, "has">): string {
  let candidate = name;
  for (let i = 2; taken.has(candidate); i++) candidate = `${name}_${i}`;
  return candidate;
}

/** The names of one tree. */
export class TreeNames {
  readonly taken: Set<string> = new Set();
  private readonly byId = new Map<string, string[]>();
  private readonly dependedOn = new Set<string | undefined>();
  private readonly byPlainId = new Map<string, string>();
  private readonly byAsciiName = new Map<string, string>();

  add(id: string): string {
    const name = unusedName(nameOf(id), this.taken);
    this.taken.add(name);
    this.byAsciiName.set(unusedName(asciiNameOf(id), this.byAsciiName), name);
    this.byId.set(id, [...(this.byId.get(id) ?? []), name]);
    if (!this.byPlainId.has(plain(id))) this.byPlainId.set(plain(id), name);
    return name;
  }

  /** The first process with this id as written. Failing that, another spelling of the id, or a process's name. */
  find(id: string): string | undefined {
    const written = this.byId.get(id)?.[0] ?? this.byPlainId.get(plain(id));
    this.dependedOn.add(written);
    return written ?? [id, nameOf(id)].find((name) => this.taken.has(name)) ?? this.byAsciiName.get(id);
  }

  /** The names of engine 4, which saved runs contain, each with the present one. A present name is never an alias. */
  aliases(): ReadonlyMap<string, string> {
    return new Map([...this.byAsciiName].filter(([alias]) => !this.taken.has(alias)));
  }

  /** One sentence for each id that is not its process's name. Numbering a repeated id matters only to its dependents. */
  renamings(): readonly string[] {
    return [...this.byId].flatMap(([id, names]) => {
      const shown = JSON.stringify(id.length > ID_LENGTH_MAX ? `${id.slice(0, ID_LENGTH_MAX)}…` : id);
      if (names.length > 1 && this.dependedOn.has(names[0]))
        return `${names.length} processes have the id ${shown}; a dependency on it means the first, ${names[0]}.`;
      return plain(id) === names[0]?.normalize() ? [] : `The id ${shown} is named ${names.join(", ")} here.`;
    });
  }
}

/** Without an atom's colon, and with accents composed. */
function plain(id: string): string {
  return id.replace(/^:/, "").normalize();
}
