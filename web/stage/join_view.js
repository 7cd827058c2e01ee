// The join view: everything a person needs to come in, and nothing else. The QR picture takes more than half of the
// height; address and code stand under it in digits that the last row can read; the hall's Wi-Fi has its own picture.

import { el, setAttr, setShown, setText, setVar, setWords } from '../shared/dom.js';
import { createLogos } from '../shared/logos.js';
import { canBeTyped, qrElement } from '../shared/qr.js';
import { showSampleLabel } from '../shared/sample_label.js';
import { firstThatFits } from './fit.js';
import { secondOf } from './texts.js';

/** @typedef {import('./stage.js').Wall} Wall */
/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {import('../shared/store.js').State} State */

/** Logos, Wi-Fi and the line about cards all take height: title, logos and counter shrink by these factors until everything fits. */
const TITLE_SCALES = [1, 0.88, 0.76, 0.66, 0.56].map((scale, at, all) => ({ scale, compact: at === all.length - 1 }));

/** @param {Wall} wall */
export function createJoinView({ i18n }) {
  const sample = el('span', { class: 'tag tag-sample' });
  const title = el('bdi'),
    second = el('bdi');
  const title_line = el('h1', { class: 'join-title' }, title),
    second_line = el('p', { class: 'second' }, second);
  const invite = el('p', { class: 'join-invite' });
  const wifi = createStep('join-wifi', '1');
  const scan = createStep('join-scan', '2');
  const wifi_name = el('bdi', { class: 'join-network', dir: 'auto' });
  const password = el('bdi', { class: 'code', dir: 'ltr' }),
    password_name = el('span');
  const password_line = el('span', { class: 'join-password' }, password_name, ' ', password);
  wifi.words.append(wifi_name, password_line);
  const stay = el('p', { class: 'join-stay' }); // phones that miss the internet go round the hall's Wi-Fi
  wifi.root.append(stay);
  const alone = el('p', { class: 'join-alone' });
  const host = el('bdi', { class: 'join-host code', dir: 'ltr' });
  const code = el('bdi', { class: 'join-code code', dir: 'ltr' });
  const or = el('p', { class: 'join-or' });
  const locked = el('p', { class: 'join-stay', 'data-locked': '' });
  const card = el('p', { class: 'join-card', 'data-card-needed': '' }),
    logos = createLogos(i18n, 'full');
  const connected = el('b', { class: 'join-number num' });
  const connected_rest = el('span', { class: 'join-connected-rest' });
  const root = el(
    'div',
    { class: 'join' },
    el(
      'div',
      { class: 'join-start' },
      el('header', null, el('p', { class: 'eyebrow' }, logos.root, sample), title_line, second_line),
      wifi.root,
      invite,
      el('div', { class: 'join-connected' }, card, el('p', null, connected, ' ', connected_rest), locked),
    ),
    el('section', { class: 'join-end' }, scan.root, alone, el('div', { class: 'join-address' }, host, or, code)),
  );
  let drawn = '';

  /** @param {State} state */
  function drawPictures({ join }) {
    const key = `${join?.qr.path}/${join?.wifi?.qr.path}/${i18n.lang}`;
    if (drawn === key || !join) return;
    drawn = key;
    // The picture itself, without its quiet zone, must be at least half as high as the wall.
    scan.picture.style.setProperty('--whole', String((join.qr.size + 8) / join.qr.size));
    scan.picture.replaceChildren(qrElement(join.qr, i18n.t('qr_join')));
    wifi.picture.replaceChildren(...(join.wifi ? [qrElement(join.wifi.qr, i18n.t('qr_wifi'))] : []));
  }

  return {
    root,
    /** @param {Scene} _scene @param {State} state @param {boolean} refit */
    update(_scene, state, refit) {
      const { workshop, join, room } = state;
      if (!workshop) return;
      showSampleLabel(sample, i18n, workshop);
      const words = i18n.pick(workshop.title);
      setWords(title, words);
      setAttr(title_line, 'data-long', words.text.length > 60);
      const next = secondOf(workshop.title, words.lang, workshop.languages);
      setShown(second_line, next !== null);
      setWords(second, next);
      setShown(wifi.root, join?.wifi !== undefined);
      setShown(invite, join?.wifi === undefined && !room.locked);
      setText(invite, i18n.t('join_title'));
      setAttr(root, 'data-wifi', join?.wifi !== undefined);
      setShown(scan.number, join?.wifi !== undefined);
      setText(wifi.line, i18n.t('join_wifi'));
      setText(wifi_name, join?.wifi?.name ?? '');
      setText(password_name, i18n.t('wifi_password'));
      setText(password, join?.wifi?.password ?? '');
      setShown(password_line, join?.wifi?.password !== undefined);
      setText(stay, i18n.t('join_stay'));
      setShown(scan.root, !join?.alone);
      setShown(alone, join?.alone === true);
      setText(alone, i18n.t('alone'));
      setText(scan.line, i18n.t('join_scan'));
      for (const typed of [or, host, code]) setShown(typed, canBeTyped(join));
      setText(or, i18n.t('join_type'));
      setText(host, join?.host ?? '');
      setText(code, workshop.code);
      setText(wifi.number, i18n.number(1));
      setText(scan.number, i18n.number(2));
      setText(connected, i18n.number(room.connected));
      setText(connected_rest, i18n.t('connected', { n: room.connected }));
      setShown(locked, room.locked === true);
      setText(locked, i18n.t('door_closed_join'));
      setShown(card, workshop.admission === 'cards');
      setText(card, i18n.t('join_card'));
      logos.update(workshop);
      setAttr(root, 'data-connected', room.connected);
      drawPictures(state);
      const bottom = (/** @type {Element} */ node) => node.getBoundingClientRect().bottom;
      if (refit)
        firstThatFits(
          [TITLE_SCALES],
          ({ scale, compact }) => {
            setVar(root, '--scale', scale);
            setAttr(root, 'data-dense', compact);
          },
          () => bottom(/** @type {Element} */ (locked.parentElement)) <= bottom(root) + 1,
        );
    },
  };
}

/** @param {string} name @param {string} count */
function createStep(name, count) {
  const picture = el('div', { class: 'step-qr' });
  const number = el('span', { class: 'step-number num' }, count);
  const line = el('span', { class: 'step-line' });
  const words = el('p', { class: 'step-words' }, line);
  const root = el('section', { class: `step ${name}` }, el('div', { class: 'step-head' }, number, words), picture);
  return { root, picture, number, words, line };
}
