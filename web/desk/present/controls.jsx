// The next step in one large button that never moves, and the other steps beside it.

import { Button, Buttons, IconButton } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Menu } from '../components/menu.jsx';
import { turnoutOf, turnoutWords } from '../state/turnout.js';
import { viewedRound } from '../state/ui.js';
import { others, primary, reasonsActs, roundActs, toRecords } from './actions.js';
import { Countdown } from './countdown.jsx';
import { pageButtons } from './projector_buttons.js';

/** The rest go into the menu. */
const BESIDE_MAX = 2;

/** @param {{item: Item}} props */
export function Controls({ item }) {
  const desk = useDesk(),
    { t, i18n, state, ui } = desk,
    round = viewedRound(item, ui);
  const steps = others(desk, item),
    [back, forward] = pageButtons(desk),
    has_begun = item.kind === 'vote' && item.status !== 'waiting';
  return (
    <div class="controls">
      {ui.timing && item.status === 'open' && <Countdown key={item.id} item={item} />}
      <p class="turnout-mini num">
        {has_begun
          ? turnoutWords(i18n, item, turnoutOf(state, item, round))
          : t('people_connected', { n: state.room.connected })}
      </p>
      <div class="acts-main">
        <IconButton {...back} icon="back" />
        <Button {...(primary(desk, item) ?? toRecords(desk))} />
        <IconButton {...forward} icon="next" />
      </div>
      <div class="acts-more">
        <Buttons list={steps.slice(0, BESIDE_MAX)} />
        <Menu
          act="more-steps"
          tone="plain"
          label={t('more_steps')}
          list={[...steps.slice(BESIDE_MAX), ...reasonsActs(desk, item), ...roundActs(desk, item, round)]}
        />
      </div>
    </div>
  );
}
