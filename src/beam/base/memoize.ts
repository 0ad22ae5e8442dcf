/** Caches for pure functions of one immutable argument. They change no result, so they are not part of any snapshot. */

/** Keeps each result for as long as its argument lives. */
export function memoizeByObject<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const results = new WeakMap<K, V>();
  return (key) => {
    let result = results.get(key);
    if (result === undefined) {
      result = compute(key);
      results.set(key, result);
    }
    return result;
  };
}

const NAMES_MAX = 1_024;

/** For names that recur. Users can make up any number of them, so a full cache starts again. */
export function memoizeByName<V>(compute: (name: string) => V): (name: string) => V {
  const results = new Map<string, V>();
  return (name) => {
    let result = results.get(name);
    if (result === undefined) {
      if (results.size === NAMES_MAX) results.clear();
      result = compute(name);
      results.set(name, result);
    }
    return result;
  };
}

/** Gives `prefix + name`. A key that is built anew for each lookup must also be copied and hashed anew. */
export function prefixed<P extends string>(prefix: P): <N extends string>(name: N) => `${P}${N}` {
  return memoizeByName((name) => prefix + name) as <N extends string>(name: N) => `${P}${N}`;
}
