import { Component } from 'preact';

/** @typedef {{by: unknown[], children: () => Children}} Props */

/**
 * Renders its children again only when one of `by` has changed, so that a keystroke renders little more than its own field.
 * @extends {Component<Props>}
 */
export class Cached extends Component {
  /** @param {{by: unknown[]}} next */
  shouldComponentUpdate({ by }) {
    return by.some((value, at) => value !== this.props.by[at]);
  }

  render() {
    return this.props.children();
  }
}
