// Short messages that go away by themselves: what was refused, and what can still be undone. They never take the focus.

import { Button, Icon, IconButton } from '../components/button.jsx';
import { useDesk } from '../components/context.js';

/** @typedef {import('../../shared/i18n.js').Args} Args */
/** @typedef {{act: string, label: string, run: () => void, holds?: () => boolean}} Offer  `holds`: whether it is still possible */
/** @typedef {{tone: 'plain'|'refused', text: () => string, until: number, offer?: Offer}} Notice */

const READ_MS = 8000;

/** @param {I18n} i18n @param {() => void} onChange */
export function createNotices(i18n, onChange) {
  /** @type {Notice[]} */
  let all = [];
  /** @param {Notice['tone']} tone @param {() => string} text @param {Offer} [offer] */
  function add(tone, text, offer, ms = READ_MS) {
    all = [...all.filter((old) => old.text() !== text()).slice(-2), { tone, text, offer, until: Date.now() + ms }];
    onChange();
  }
  return {
    get busy() {
      return all.length > 0;
    },
    current: () => (all = all.filter(({ until, offer }) => Date.now() < until && offer?.holds?.() !== false)),
    /** @param {string} key @param {Args} [args] */
    say: (key, args) => add('plain', () => i18n.t(key, args)),
    /** @param {string} text already translated */
    refuse: (text) => add('refused', () => text),
    /** @param {string} key @param {Args} args @param {Offer} offer @param {number} ms */
    offer: (key, args, offer, ms) => add('plain', () => i18n.t(key, args), offer, ms),
    /** @param {Notice} notice */
    dismiss(notice) {
      all = all.filter((other) => other !== notice);
      onChange();
    },
  };
}

export function Notices() {
  const { t, i18n, notices } = useDesk();
  /** @param {Notice} notice */
  const render = (notice, { tone, text, until, offer } = notice) => (
    <div key={text()} class={`notice notice-${tone}`}>
      <Icon name={tone === 'refused' ? 'warn' : 'check'} />
      <p class="message">{text()}</p>
      {offer && <Button act={offer.act} label={t(offer.label)} run={() => [notices.dismiss(notice), offer.run()]} />}
      {offer && (
        <span class="soft num" aria-hidden="true">
          {i18n.clock(Math.max(1000, until - Date.now()))}
        </span>
      )}
      <IconButton act="dismiss" label={t('dismiss')} icon="cross" run={() => notices.dismiss(notice)} />
    </div>
  );
  return (
    <div class="notices" role="status" aria-live="polite">
      {notices.current().map((notice) => render(notice))}
    </div>
  );
}
