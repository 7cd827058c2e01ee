// A closed round's chart on the results page, with buttons that save it as an image.

import { IMAGE_ACTIONS, NOT_DRAWN, drawChart, exportChart } from '../shared/chart_images.js';
import { imageUrlOf } from '../shared/chart_png.js';
import { el, setAttr, setShown, setText } from '../shared/dom.js';
import { fileNameOf } from '../shared/file_name.js';
import { whilePending } from '../shared/pending.js';
import { tallyOf } from '../shared/store.js';

/** @param {import('../shared/i18n.js').I18n} i18n */
export function createChartFigure(i18n) {
  /** @type {import('../shared/chart_images.js').Subject | null} */
  let subject = null;
  /** @type {ReturnType<typeof drawChart>} */
  let drawn = Promise.resolve(null);
  let drawn_key = '',
    is_near = false;

  /** @param {(typeof IMAGE_ACTIONS)[number]} action */
  async function save(action) {
    void draw(); // again, if the last attempt failed
    const name = fileNameOf(i18n.pick(subject?.item.title).text, by_group.checked && i18n.t('by_group'), i18n.lang),
      message = await exportChart(action, drawn, name);
    setText(status, message && i18n.t(message));
  }
  const image = el('img', { alt: '' }),
    status = el('span', { class: 'small soft', role: 'status' }),
    by_group = el('input', { type: 'checkbox', 'data-act': 'chart-by-group', onchange: draw }),
    choice = el('label', { class: 'check' }, by_group, i18n.t('by_group'));
  const buttons = IMAGE_ACTIONS.map((action) =>
    el(
      'button',
      { type: 'button', class: 'button button-quiet', 'data-act': `chart-${action}`, onclick: () => save(action) },
      i18n.t(`chart_save_${action}`),
    ),
  );
  const root = el(
    'figure',
    { class: 'chart-figure', hidden: true },
    image,
    el(
      'div',
      { class: 'row screen-only' },
      el('details', { class: 'more-files' }, el('summary', null, i18n.t('chart_save')), ...buttons),
      status,
      choice,
    ),
  );

  // A day has many charts, so each is drawn when it comes near the screen.
  new IntersectionObserver(
    (entries) => {
      is_near = entries[entries.length - 1].isIntersecting;
      void draw();
    },
    { rootMargin: '100% 0px' },
  ).observe(root);

  async function draw() {
    if (!subject) return;
    const { state, item, round } = subject,
      key = JSON.stringify([item, tallyOf(state, item.id, round), state.workshop?.branding, by_group.checked]);
    if (key === drawn_key) return;
    if (!is_near) return setShown(root, true);
    drawn_key = key;
    setText(status, '');
    const attempt = (drawn = drawChart({ ...subject, by_group: by_group.checked })),
      chart = await whilePending(attempt).catch(() => undefined);
    if (attempt !== drawn || key !== drawn_key) return;
    setAttr(image, 'src', chart ? imageUrlOf(chart) : null);
    setShown(root, chart !== null || by_group.checked);
    if (chart !== undefined) return;
    drawn_key = '';
    setText(status, i18n.t(NOT_DRAWN));
  }

  return {
    root,
    /** @param {Omit<import('../shared/chart_images.js').Subject, 'lang'> | null} of @param {boolean} has_groups */
    update(of, has_groups) {
      subject = of && { ...of, lang: i18n.lang };
      setShown(choice, has_groups);
      if (subject) return void draw();
      drawn_key = '';
      setShown(root, false);
    },
  };
}
