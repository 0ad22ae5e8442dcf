/** Merges changes into the parameters of a page's view, without losing any when they come in quick succession. */
import { useCallback, useInsertionEffect, useRef } from "react";

type Params = Readonly<Record<string, unknown>>;

interface Parametrised {
  readonly params: Params;
  readonly setParams: (params: Params) => void;
}

export function usePush({ params, setParams }: Parametrised): (change: Params) => void {
  const latest = useRef({ given: params, params, setParams });
  useInsertionEffect(() => {
    const isNew = latest.current.given !== params;
    latest.current = { given: params, params: isNew ? params : latest.current.params, setParams };
  });
  return useCallback((change) => {
    const { current } = latest;
    const isNews = Object.entries(change).some(([key, value]) => current.params[key] !== value);
    if (!isNews) return;
    current.params = { ...current.params, ...change };
    current.setParams(current.params);
  }, []);
}
