// The switch that holds a vote's results until the reveal, in Prepare and in Present.

import { waitsForClose } from '../../shared/result_status.js';
import { useDesk } from '../components/context.js';
import { Checkbox } from '../components/fields.jsx';
import { keyboardFocus } from '../components/old_browsers.js';
import { definitionOf } from '../editor/item_definition.js';
import { canBeLive, displayOf } from '../editor/result_display.js';
import { isEditable } from '../state/ui.js';
import { perform } from './commands.js';

/** @param {Definition} vote @param {State['workshop']} workshop @returns {string} the key of the message under the switch */
function hintOf(vote, workshop) {
  const display = displayOf(vote, workshop);
  if (vote.secrecy === 'secret') return 'display_secret';
  if (display === 'hidden' && waitsForClose(vote, workshop)) return 'display_hidden_at_close_hint';
  return vote.method === 'number' ? 'display_number' : `display_${display}_hint`;
}

/** @param {{vote: Definition, onChange: (changes: Definition) => unknown}} props */
export function HoldSwitch({ vote, onChange }) {
  const { t, state } = useDesk(),
    { workshop } = state;
  if (vote.kind !== 'vote' || workshop?.self_paced) return null;
  return (
    <div class="hold-switch" data-part="display-hint">
      <Checkbox
        role="switch"
        act="results-hidden"
        data-field="hold-results"
        label={t('hold_results')}
        hint={t(hintOf(vote, workshop), { least: workshop?.group_limit ?? 1 })}
        checked={displayOf(vote, workshop) === 'hidden'}
        disabled={!canBeLive(vote, workshop)}
        onChange={(is_held) => onChange({ results: is_held ? 'hidden' : 'live' })}
      />
    </div>
  );
}

/** The switch of a saved vote that has not been opened. @param {{item: Item}} props */
export function ResultsSwitch({ item }) {
  const desk = useDesk(),
    { state } = desk;
  // The projector follows the working groups whatever the setting is.
  if (!isEditable(state, item) || item.method === 'sheets') return null;
  if (!canBeLive(item, state.workshop)) return null;
  /** @param {Definition} changes */
  function save(changes) {
    // After a click, Space must open the vote instead of changing the switch back.
    if (!keyboardFocus()) /** @type {HTMLElement | null} */ (document.querySelector('.hold-switch :focus'))?.blur();
    return perform(desk, [{ do: 'replace', item: item.id, what: definitionOf(item, changes) }]);
  }
  return <HoldSwitch vote={item} onChange={save} />;
}
