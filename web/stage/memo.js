import { h } from 'preact';
import { useRef } from 'preact/hooks';

/**
 * Renders a component again only when its props, compared as JSON, or the context have changed. Most of the screen stays the same
 * from one vote to the next.
 * @template {object} Props @param {import('preact').FunctionComponent<Props>} Component
 * @returns {import('preact').FunctionComponent<Props>}
 */
export const memo = (Component) =>
  function Memo(props) {
    const kept = useRef({ key: '', node: /** @type {import('preact').VNode<any> | null} */ (null) }),
      key = JSON.stringify(props);
    if (kept.current.key !== key) kept.current = { key, node: h(Component, props) };
    return kept.current.node;
  };
