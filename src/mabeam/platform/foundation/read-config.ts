/** The settings of the cluster and the totals of its clients' fallback, for the Services page and the summary. */

import type { Node } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { configStateOf, type SettingSpec } from "#foundation/config/index.ts";
import { CONFIG_SERVER, readNodeCounter, type SettingValue } from "#foundation/service/index.ts";
import { stateOn } from "./read-health.ts";

export interface ConfigReading {
  readonly settings: readonly (SettingSpec & {
    /** The newest value on any node. */
    readonly value: SettingValue;
    /** Nodes whose running config server still has another value. */
    readonly staleOn: readonly string[];
  })[];
  /** Totals over the nodes that are up, since each one started. */
  readonly cacheHits: number;
  readonly queued: number;
  readonly drained: number;
}

export function readConfig(nodes: readonly Node[]): ConfigReading {
  const servers = nodes.flatMap((node) => {
    const state = stateOn(node, CONFIG_SERVER, configStateOf);
    return state === undefined ? [] : [{ node: node.name, ...state }];
  });
  const settings = (servers[0]?.schema ?? []).map((spec) => {
    const stampOf = ({ overrides }: (typeof servers)[number]): number => overrides[spec.path]?.stampUs ?? -1;
    const value = servers.toSorted((a, b) => stampOf(b) - stampOf(a))[0]?.settings[spec.path] ?? spec.initial;
    const staleOn = servers.filter((server) => server.settings[spec.path] !== value).map(({ node }) => node);
    return { ...spec, value, staleOn };
  });
  const total = (counter: string): number =>
    sumBy(nodes, (node) => readNodeCounter(node, `config.${counter}`));
  return { settings, cacheHits: total("cacheHits"), queued: total("queued"), drained: total("drained") };
}
