// The header: the participant's group or the workshop's title, the timer and the language. Where the question is also the title, a bar
// would be empty, so the header has none: its buttons stand beside the question, and a ballot's timer beside Submit.

import { el, keyed, setAttr, setClass, setShown, setText, setWords } from '../shared/dom.js';
import { nameTab } from '../shared/tab.js';
import { groupIn } from './group-view.js';
import { tablet } from './identity.js';
import { ballotForm } from './keep_still.js';
import { menuOf, wordsOfLanguage } from './language.js';
import { i18n, place } from './page.js';
import { iconElement } from './paper.js';
import { isClosingSoon, timeLeft } from './parts.js';

const GLOBE = 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18zM3 12h18M12 3c-5 5-5 13 0 18 5-5 5-13 0-18';
const HOURGLASS = 'M7 3h10M7 21h10M8 3c0 7 8 11 8 18M16 3c0 7-8 11-8 18';

/** @param {{setLang: (lang: import('../shared/wire.js').Lang) => void, changeGroup: () => void}} actions */
export function createHeader({ setLang, changeGroup }) {
  const language = el('select', {
    'data-action': 'lang',
    onchange: () => setLang(/** @type {any} */ (language.value)),
  });
  const chooser = el('label', { class: 'head-button head-lang' }, iconElement(GLOBE), language),
    clock = el('span'),
    time = el('span', { class: 'time num', role: 'timer', 'data-time': '' }, iconElement(HOURGLASS), clock);
  const title = el('bdi', { class: 'head-title' }),
    sample = el('p', { class: 'head-sample' }),
    group_name = el('bdi', { class: 'head-group' });
  const group_button = el(
    'button',
    { class: 'head-button', type: 'button', onclick: changeGroup },
    group_name,
    iconElement('m8 10 4 4 4-4'),
  );
  const root = place('head');
  root.append(el('div', { class: 'head-text' }, title, group_button), sample, time, chooser);

  /** @param {import('./session.js').Session} session @returns {import('../shared/wire.js').T|undefined} */
  function groupName({ state: { workshop, you }, storage }) {
    // The next person at the tablet must not learn the group of the one before.
    if (tablet || !workshop?.groups.length || you?.needs_card || you?.outside) return undefined;
    return groupIn(workshop, storage)?.name ?? (storage.get('no_group') ? i18n.t('no_group') : undefined);
  }

  return {
    /**
     * @param {import('./session.js').Session|null} session @param {import('../shared/wire.js').Item|null} item that is shown
     * @param {import('../shared/wire.js').Lang} lang that is chosen, which may still be loading
     */
    update(session, item, lang) {
      const workshop = session?.state.workshop,
        group = session ? groupName(session) : undefined,
        is_fixed = !!session?.state.you?.card_group,
        left = session && item && timeLeft(item, session.now());
      setWords(title, i18n.pick(workshop?.title ?? i18n.t('sawt')));
      setShown(title, !group && title.textContent !== document.querySelector('h1')?.textContent);
      const in_dock = ballotForm()?.querySelector('.left'),
        is_title_asked = title.textContent === document.querySelector('.question h1')?.textContent,
        is_bare = is_title_asked && !group && (left === null || !!in_dock);
      setClass(root, 'head-bare', is_bare);
      const neighbour = is_bare && in_dock ? in_dock : sample;
      if (time.parentNode !== neighbour.parentNode) neighbour.after(time);
      setText(sample, i18n.t(workshop?.rehearsal ? 'rehearsal' : 'sample'));
      setShown(sample, !!workshop?.sample);
      setClass(root, 'head-with-sample', !!workshop?.sample);
      setWords(group_name, i18n.pick(group));
      setShown(group_button, !!group);
      setAttr(group_button, 'disabled', is_fixed);
      setAttr(group_button, 'data-action', !is_fixed && 'change-group');
      setAttr(group_button, 'aria-label', `${i18n.t('my_group')}: ${i18n.pick(group).text}`);
      setShown(time, left !== null);
      setText(clock, i18n.clock(left ?? 0));
      setAttr(time, 'aria-label', i18n.t('time_remaining'));
      setAttr(time, 'data-soon', isClosingSoon(left));
      setAttr(language, 'aria-label', i18n.t('language'));
      keyed(
        language,
        menuOf(workshop),
        (one) => one,
        (value) => el('option', { value }),
        (option, one) => setWords(option, wordsOfLanguage(one)),
      );
      if (language.value !== lang) language.value = lang;
      setShown(chooser, !!session); // the page that asks for a code has a button for every language
      nameTab(workshop ? `${i18n.pick(workshop.title).text} · ${i18n.t('sawt')}` : i18n.t('sawt'));
    },
  };
}
