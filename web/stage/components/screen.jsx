import { showsJoinDetails } from '../facts.js';
import { Heading } from './heading.jsx';
import { JoinDetails } from './join_details.jsx';
import { StatusLine } from './status_line.jsx';

/** @typedef {import('preact').ComponentChildren} Children */

/**
 * The frame of a view: its heading, the joining details while they are useful, its content and the status line.
 * @param {Omit<import('../context.js').ViewProps, 'plan'> & {
 *   class: string,
 *   face?: string,
 *   heading?: Children,
 *   status?: Children,
 *   children?: Children,
 * }} props `heading` replaces the item's own; `status`: more paragraphs for the status line
 */
export function Screen({ scene, state, since, class: name, face, heading, status, children }) {
  return (
    <article class={`screen ${name}`} data-face={face}>
      {heading === undefined ? <Heading scene={scene} state={state} /> : heading}
      {showsJoinDetails(scene, state) && <JoinDetails state={state} class="corner" />}
      <div class="screen-body">{children}</div>
      <StatusLine scene={scene} state={state} since={since}>
        {status}
      </StatusLine>
    </article>
  );
}
