import { Component, h, isValidElement } from 'preact';

/**
 * Compares arrays, plain objects and JSX elements by their content, and everything else by identity.
 * @param {any} one @param {any} other @returns {boolean}
 */
export function isSame(one, other) {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false;
  if (isValidElement(one) && isValidElement(other))
    return one.type === other.type && one.key === other.key && isSame(one.props, other.props);
  if (Array.isArray(one))
    return Array.isArray(other) && one.length === other.length && one.every((each, at) => isSame(each, other[at]));
  if (one.constructor !== Object || other.constructor !== Object) return false;
  for (const key in one) if (!isSame(one[key], other[key])) return false;
  for (const key in other) if (!(key in one)) return false;
  return true;
}

/**
 * Renders a component again only when its props or the context have changed. Most of the screen stays the same from one vote to
 * the next.
 * @template {object} Props @param {import('preact').FunctionComponent<Props>} Inner
 * @returns {import('preact').ComponentClass<Props>}
 */
export const memo = (Inner) =>
  /** @extends {Component<Props>} */
  class Memo extends Component {
    /** @param {Props} next */
    shouldComponentUpdate(next) {
      return !isSame(this.props, next);
    }

    render() {
      return h(Inner, this.props);
    }
  };
