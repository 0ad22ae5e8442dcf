/** Collects the statements and constants of one function, and makes JavaScript of them. */

import type { Term } from "#beam/kernel/index.ts";
import { SITES, type Site, UNFINISHED } from "../runtime/closures.ts";
import { type Code, MACHINE, SUSPEND, saveFrame } from "../runtime/machine.ts";
import { withCaller } from "../runtime/stack-trace.ts";
import type { Tuple } from "../terms/kinds.ts";
import { after, findSites, type Printing, print, type Statement, variableNames } from "./statements.ts";

/** A JavaScript expression without effects that cannot raise. */
export type Operand = string;

/** Gives ids to the closures and sites of one definition. */
export interface Owner {
  readonly id: string;
  count: number;
  /** How many anonymous functions it has so far. Their names are numbered. */
  anonymous?: number;
}

/** A function with more variables has a larger stack frame, so it uses more fuel. */
const VARIABLES_PER_FUEL = 16;

export class Builder {
  readonly owner: Owner;
  readonly id: string;
  readonly parameters: readonly string[];
  /** For a closure, the function in which it is made, and the operands there that it captures. */
  readonly outer: Builder | undefined;
  readonly captured: Operand[] = [];
  /** The line that the machine is known to be at, or 0. */
  lineSet = 0;
  private statements: Statement[] = [];
  private variables: number;
  /** The most variables that an earlier clause has used. */
  private variablesMax = 0;
  private labels = 0;
  private repeats = false;
  private readonly constants = new Map<unknown, string>();
  private readonly terms = new Map<Operand, Term>();

  constructor(owner: Owner, arity: number, outer?: Builder) {
    this.owner = owner;
    this.outer = outer;
    this.id = this.nextId();
    this.variables = outer === undefined ? arity : arity + 1;
    this.parameters = variableNames(this.variables);
  }

  private nextId(): string {
    return `${this.owner.id}#${this.owner.count++}`;
  }

  variable(): string {
    return `$${this.variables++}`;
  }

  /** Begins another clause of the function. It reuses the variables, so that many clauses do not make a large stack frame. */
  nextClause(): void {
    this.variablesMax = Math.max(this.variablesMax, this.variables);
    this.variables = this.parameters.length;
  }

  /** The name under which the code can use any JavaScript value. */
  use(value: unknown): string {
    const name = this.constants.get(value) ?? `c${this.constants.size}`;
    this.constants.set(value, name);
    return name;
  }

  constant(value: Term): Operand {
    const isPlain = value === null || typeof value !== "object";
    const operand = isPlain ? JSON.stringify(value ?? null) : this.use(value);
    // `1.length` and `a--1` are not JavaScript.
    const safe = typeof value === "number" ? `(${operand})` : operand;
    this.terms.set(safe, value ?? null);
    return safe;
  }

  /** Undefined unless all operands are constants. */
  valuesOf(operands: readonly Operand[]): Tuple | undefined {
    return operands.every((one) => this.terms.has(one))
      ? operands.map((one) => this.terms.get(one))
      : undefined;
  }

  apply(helper: (...args: never[]) => unknown, ...args: readonly (string | number)[]): string {
    return `${this.use(helper)}(${args.join(",")})`;
  }

  add(statement: Statement): void {
    this.repeats ||= statement.kind === "repeat";
    this.statements.push(statement);
  }

  /** Evaluates code that cannot be suspended, here and once. */
  assign(code: string, target = this.variable()): Operand {
    this.add({ kind: "code", code: `${target}=${code}` });
    return target;
  }

  /** The operand in a form that is cheap to repeat. */
  named(operand: Operand): Operand {
    return /^\$\d+$/.test(operand) || this.terms.has(operand) ? operand : this.assign(operand);
  }

  /** Evaluates code that may return `SUSPEND`. `caller` is added to the stack trace of what it raises. */
  call(
    code: string,
    { target = this.variable(), caller }: { target?: Operand; caller?: Term } = {},
  ): Operand {
    this.add({ kind: "call", target, code, site: this.nextId(), variables: this.variables, caller });
    this.lineSet = 0;
    return target;
  }

  /** The statements that `build` adds. */
  nested(build: () => void): Statement[] {
    const outer = this.statements;
    const inner: Statement[] = [];
    this.statements = inner;
    build();
    this.statements = outer;
    this.lineSet = 0;
    return inner;
  }

  /** A block that its statements can leave by breaking to the label. */
  block(build: (label: string) => void): void {
    const label = `b${this.labels++}`;
    this.add({ kind: "block", label, body: this.nested(() => build(label)) });
  }

  when(test: string, build: () => void): void {
    this.add({ kind: "if", test, body: this.nested(build) });
  }

  /** As `finish`, when the result is first called. Most functions of a project never are, and making them takes long. */
  finishLater(): () => Code {
    let code: Code | undefined;
    const finish = (): Code => {
      code ??= this.finish();
      return code;
    };
    UNFINISHED.set(this.owner.id, (UNFINISHED.get(this.owner.id) ?? new Map()).set(this.id, finish));
    return finish;
  }

  /** Makes the function, and registers the sites at which it can go on. */
  finish(): Code {
    this.nextClause();
    const sites = findSites(this.statements);
    const [machine, suspend, save] = [MACHINE, SUSPEND, saveFrame].map((value) => this.use(value));
    const saving = (id: string, saved: readonly string[]): string =>
      `return ${save}([${[JSON.stringify(id), ...saved].join(",")}]);`;
    const printing: Printing = {
      call: (call) => {
        const { target, code, site, caller } = call;
        const save = saving(site, sites.get(call)?.saved ?? []);
        if (caller === undefined) return `if((${target}=${code})===${suspend})${save}`;
        const traced = this.apply(withCaller, "e", this.use(caller));
        return `try{${target}=${code}}catch(e){throw ${traced}}if(${target}===${suspend})${save}`;
      },
      repeat: (args) =>
        `{${args.map((arg, index) => `const a${index}=${arg};`).join("")}${args.map((_, index) => `$${index}=a${index};`).join("")}continue;}`,
    };
    const all = variableNames(this.variablesMax);
    const declare = (names: readonly string[]): string =>
      names.length === 0 ? "" : `let ${names.join(",")};`;
    const fuel = 1 + Math.floor(this.variablesMax / VARIABLES_PER_FUEL);
    const body = `if((${machine}.fuel-=${fuel})<0)${saving(this.id, this.parameters)}\n${print(this.statements, printing)}`;
    const run = this.evaluate<Code>(
      `function(${this.parameters.join(",")}){${declare(all.slice(this.parameters.length))}\n${this.repeats ? `for(;;){${body}}` : body}}`,
    );
    // A function that needs more fuel than a slice has must still be able to start.
    const restart = (frame: Tuple): Term => {
      MACHINE.fuel += fuel;
      return run(...frame.slice(1));
    };
    SITES.set(this.id, { resume: restart, catches: false });
    for (const { call, saved, catches } of sites.values()) {
      const site: Site = {
        catches,
        place: call.caller,
        resume: (frame, result, raised) => {
          const first: Statement = { kind: "code", code: `if(t!==undefined)throw t;${call.target}=r` };
          const repeat = (args: readonly string[]): string => `return ${this.apply(run, ...args)};`;
          const rest = print(after(this.statements, call, first) ?? [], { ...printing, repeat });
          const restore = saved.map((name, index) => `${name}=f[${index + 1}];`).join("");
          site.resume = this.evaluate(`function(f,r,t){${declare(all)}${restore}\n${rest}}`);
          return site.resume(frame, result, raised);
        },
      };
      SITES.set(call.site, site);
    }
    return run;
  }

  /** No text of the user's is in `source`, other than as JSON strings. */
  private evaluate<T>(source: string): T {
    const constants = [...this.constants.values()]
      .map((name, index) => `const ${name}=c[${index}];`)
      .join("");
    return new Function("c", `"use strict";${constants}return (${source})`)([...this.constants.keys()]);
  }
}
