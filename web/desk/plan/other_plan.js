import { useEffect, useState } from 'preact/hooks';
import { usePlan } from './context.js';

/** @typedef {{plan?: import('../../shared/register_types.d.ts').Register, error?: import('../start/admin_api.js').ApiError}} Loaded neither while it loads */

/** The plan at another date or entry. @param {string} query '' loads nothing @returns {Loaded} */
export function useOtherPlan(query) {
  const { store, register } = usePlan(),
    [loaded, setLoaded] = useState(/** @type {Loaded & {query?: string}} */ ({}));
  useEffect(() => {
    let is_wanted = true;
    const show = (/** @type {Loaded} */ result) => is_wanted && setLoaded({ query, ...result });
    if (query)
      store.read(query).then(
        (plan) => show({ plan }),
        (error) => show({ error }),
      );
    return () => void (is_wanted = false);
  }, [store, query, register.entry]);
  return loaded.query === query ? loaded : {};
}
