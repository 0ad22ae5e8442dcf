/** Builds an ONNX file node by node. The field numbers are those of `onnx.proto`. */

import { type Bytes, bytesField, concat, integerField, packedField, textField } from "./protobuf.ts";

export const TYPE = { float: 1, int64: 7, string: 8, double: 11 } as const;
export type ElementType = (typeof TYPE)[keyof typeof TYPE];
export type NumberType = Exclude<ElementType, typeof TYPE.string>;

type Attribute =
  | number
  | string
  | { readonly integers: readonly number[] }
  | { readonly texts: readonly string[] }
  | { readonly doubles: readonly number[] };
type Attributes = Readonly<Record<string, Attribute>>;

/** The older opset runs in more runtimes; `RegexFullMatch` needs the newer one. The other operators are the same in both. */
const VERSIONS = { plain: { ir: 8, opset: 13 }, withRegex: { ir: 9, opset: 20 } } as const;
const ATTRIBUTE_TYPE = { int: 2, string: 3, tensor: 4, ints: 7, strings: 8 } as const;
/** The first version whose trees have thresholds and leaves in double precision. */
const ML = { domain: "ai.onnx.ml", opset: 3, operators: ["TreeEnsembleRegressor"] };

/** Every method that adds a value returns its name. Inputs come first, so that they keep the names they ask for. */
export class OnnxGraph {
  readonly #names = new Set<string>();
  readonly #fields: Bytes[] = [];
  #usesRegex = false;
  #usesMl = false;

  /** `dimensions` follow the batch dimension. */
  input(name: string, type: ElementType, dimensions: readonly number[] = []): string {
    const unique = this.#unique(name);
    this.#fields.push(bytesField(11, valueInfo(unique, type, dimensions)));
    return unique;
  }

  output(name: string, value: string, type: ElementType, dimensions: readonly number[] = []): void {
    const unique = this.#unique(name);
    this.#addNode("Identity", [value], [unique], {});
    this.#fields.push(bytesField(12, valueInfo(unique, type, dimensions)));
  }

  numbers(type: NumberType, values: ArrayLike<number>, shape: readonly number[] = [values.length]): string {
    return this.#initializer(type, shape, [bytesField(9, littleEndian(type, values))]);
  }

  texts(values: readonly string[]): string {
    return this.#initializer(
      TYPE.string,
      [values.length],
      values.map((text) => textField(6, text)),
    );
  }

  node(operator: string, inputs: readonly string[], attributes: Attributes = {}): string {
    const name = this.#unique(`${operator}_${this.#names.size}`);
    this.#addNode(operator, inputs, [name], attributes);
    return name;
  }

  /** The indices of the `count` smallest values of each row; of equal values, the first. */
  smallest(values: string, count: number): string {
    const outputs = [this.#unique("smallest_values"), this.#unique("smallest_indices")] as const;
    this.#addNode("TopK", [values, this.numbers(TYPE.int64, [count])], outputs, { axis: 1, largest: 0 });
    return outputs[1];
  }

  toModel(description: string, metadata: Readonly<Record<string, string>>): Bytes {
    const { ir, opset } = this.#usesRegex ? VERSIONS.withRegex : VERSIONS.plain;
    return concat([
      integerField(1, ir),
      textField(2, "mabeam"),
      textField(6, description),
      bytesField(7, textField(2, "model"), concat(this.#fields)),
      bytesField(8, textField(1, ""), integerField(2, opset)),
      ...(this.#usesMl ? [bytesField(8, textField(1, ML.domain), integerField(2, ML.opset))] : []),
      ...Object.entries(metadata).map(([key, value]) =>
        bytesField(14, textField(1, key), textField(2, value)),
      ),
    ]);
  }

  #unique(wanted: string): string {
    let name = wanted;
    while (this.#names.has(name)) name += "_";
    this.#names.add(name);
    return name;
  }

  #initializer(type: ElementType, shape: readonly number[], data: readonly Bytes[]): string {
    const name = this.#unique(`constant_${this.#names.size}`);
    const dimensions = shape.map((size) => integerField(1, size));
    this.#fields.push(bytesField(5, ...dimensions, integerField(2, type), textField(8, name), concat(data)));
    return name;
  }

  #addNode(
    operator: string,
    inputs: readonly string[],
    outputs: readonly string[],
    attributes: Attributes,
  ): void {
    this.#usesRegex ||= operator === "RegexFullMatch";
    const isMl = ML.operators.includes(operator);
    this.#usesMl ||= isMl;
    const node = [
      ...inputs.map((input) => textField(1, input)),
      ...outputs.map((output) => textField(2, output)),
      textField(4, operator),
      ...Object.entries(attributes).map(([name, value]) =>
        bytesField(5, textField(1, name), attribute(value)),
      ),
      ...(isMl ? [textField(7, ML.domain)] : []),
    ];
    this.#fields.push(bytesField(1, concat(node)));
  }
}

export function scalar(graph: OnnxGraph, value: number, type: NumberType = TYPE.double): string {
  return graph.numbers(type, [value], []);
}

export function secondAxis(graph: OnnxGraph): string {
  return graph.numbers(TYPE.int64, [1]);
}

function attribute(value: Attribute): Bytes {
  const typed = (type: keyof typeof ATTRIBUTE_TYPE, field: Bytes): Bytes =>
    concat([field, integerField(20, ATTRIBUTE_TYPE[type])]);
  if (typeof value === "number") return typed("int", integerField(3, value));
  if (typeof value === "string") return typed("string", textField(4, value));
  if ("integers" in value) return typed("ints", packedField(8, value.integers));
  if ("texts" in value) {
    // A large ensemble repeats a few words a million times.
    const fields = new Map([...new Set(value.texts)].map((text) => [text, textField(9, text)]));
    return typed("strings", concat(value.texts.map((text) => fields.get(text) as Bytes)));
  }
  const data = bytesField(9, littleEndian(TYPE.double, value.doubles));
  return typed(
    "tensor",
    bytesField(5, integerField(1, value.doubles.length), integerField(2, TYPE.double), data),
  );
}

function valueInfo(name: string, type: ElementType, dimensions: readonly number[]): Bytes {
  const sizes = [textField(2, "batch"), ...dimensions.map((size) => integerField(1, size))];
  const shape = bytesField(2, ...sizes.map((size) => bytesField(1, size)));
  return concat([textField(1, name), bytesField(2, bytesField(1, integerField(1, type), shape))]);
}

function littleEndian(type: NumberType, values: ArrayLike<number>): Bytes {
  const size = type === TYPE.float ? 4 : 8;
  const view = new DataView(new ArrayBuffer(size * values.length));
  for (let i = 0; i < values.length; i++) {
    const value = values[i] as number;
    if (type === TYPE.float) view.setFloat32(size * i, value, true);
    else if (type === TYPE.double) view.setFloat64(size * i, value, true);
    else view.setBigInt64(size * i, BigInt(value), true);
  }
  return new Uint8Array(view.buffer);
}
