// The reasons for and against one option at a time.

import { SIDES, optionsWithReasons, projectedReasons } from '../../shared/reasons.js';
import { Heading } from '../components/heading.jsx';
import { Screen } from '../components/screen.jsx';
import { UserText } from '../components/user_text.jsx';
import { useProjector } from '../context.js';
import { Board } from './board.jsx';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {{text: string, count?: number, is_note?: boolean}} Line */

/** @param {I18n} i18n @param {import('../../shared/wire.js').OptionReasons | undefined} about @param {(typeof SIDES)[number]} side @returns {Line[]} */
function linesOf(i18n, about, side) {
  const reasons = about?.[side] ?? [],
    more = about?.more?.[side];
  if (reasons.length === 0) return [{ text: i18n.t('reasons_none'), is_note: true }];
  return more ? [...reasons, { text: i18n.t('reasons_more', { count: more }), is_note: true }] : reasons;
}

/** @param {import('../context.js').ViewProps} props */
export function ReasonsView({ scene, state, since }) {
  const { i18n } = useProjector();
  if (!scene.item) return null;
  const all = optionsWithReasons(scene.item),
    about = projectedReasons(scene.item, state.stage.option),
    sides = SIDES.map((id) => ({ id, name: i18n.t(`reasons_${id}`), items: linesOf(i18n, about, id) }));
  const heading = (
    <Heading scene={scene} state={state} title={about?.text} brief>
      {about && <p>{i18n.t('reasons_option', { at: all.indexOf(about) + 1, all: all.length })}</p>}
    </Heading>
  );
  const status = <p class="base">{i18n.t('reasons_not_votes')}</p>;
  return (
    <Screen class="reasons" scene={scene} state={state} since={since} heading={heading} status={status}>
      <Board key={about?.id} categories={sides}>
        {({ text, count = 1, is_note }, paging) => (
          <li key={text} class={`${is_note ? 'reason-note' : 'reason panel'} ${paging}`}>
            <UserText words={i18n.pick(text)} />
            {count > 1 && <span class="reason-count num">× {i18n.number(count)}</span>}
          </li>
        )}
      </Board>
    </Screen>
  );
}
