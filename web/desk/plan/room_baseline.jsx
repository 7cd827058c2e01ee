// Takes an indicator's baseline from a number question.

import { isNumberQuestion } from '../../shared/histogram.js';
import { unitOf } from '../../shared/unit.js';
import { decimal } from '../../shared/numbers.js';
import { standingRound } from '../../shared/result.js';
import { itemsInOrder, tallyOf } from '../../shared/store.js';
import { useDesk } from '../components/context.js';
import { confirmDialog } from '../components/dialog.jsx';
import { Select } from '../components/fields.jsx';
import { usePlan } from './context.js';

/** The medians and totals of the closed number questions. @param {State} state */
const roomFigures = (state) =>
  itemsInOrder(state)
    .filter((item) => isNumberQuestion(item) && item.status === 'closed')
    .flatMap((item) => {
      const { stats, decision, turnout, sensitive } =
          /** @type {any} */ (tallyOf(state, item.id, standingRound(item))?.result) ?? {},
        figures = decision?.is === 'opinion' ? stats?.[item.options?.[0].id ?? ''] : undefined;
      return ['median', 'total'].flatMap((name) =>
        figures?.[name] === undefined
          ? []
          : [
              {
                item,
                name,
                value: decimal(figures[name]),
                n: turnout.counted,
                is_sensitive: sensitive && name === 'total',
              },
            ],
      );
    });

/** @param {string} text */
const wordingOf = (text) => text.replace(/\P{L}/gu, '');

/** @param {{row: import('./register.js').Row, hold?: 'revision'}} props */
export function BaselineFromRoom({ row, hold }) {
  const desk = useDesk(),
    { t, i18n, state } = desk,
    { store, register } = usePlan(),
    figures = roomFigures(state);
  if (figures.length === 0) return null;
  /** @param {(typeof figures)[number]} figure */
  const sourceOf = ({ item, name, n }) => t(`strategy_source_${name}`, { title: i18n.pick(item.title).text, n });
  /** What the organisers have typed stays. @param {(typeof figures)[number]} figure */
  function take(figure) {
    const { item, value } = figure,
      inLine = (/** @type {string} */ text) =>
        [...text.replace(/\p{Cf}/gu, '').replace(/\s+/gu, ' ')].slice(0, register.limits.line).join('');
    // Such a source describes the figure that is being replaced, perhaps with another number of answers.
    const isGenerated = (/** @type {string} */ part) =>
        figures.some((one) => wordingOf(part) === wordingOf(inLine(sourceOf(one)))),
      typed = (store.valueAt({ ...row, field: 'source' }) ?? '')
        .split(' · ')
        .filter((part) => part && !isGenerated(part));
    const source = [...typed, inLine(sourceOf(figure))].join(' · ');
    store.type({ at: { ...row, field: 'baseline' }, typed: value, label: t('strategy_baseline'), hold }, [
      { ...row, field: 'baseline', value },
      {
        ...row,
        field: 'unit',
        value: store.valueAt({ ...row, field: 'unit' }) ?? inLine(i18n.pick(unitOf(item)).text),
      },
      { ...row, field: 'source', value: [...source].slice(0, register.limits.sentence).join('').trim() },
    ]);
    return store.flush();
  }
  /** @param {(typeof figures)[number]} figure */
  const choose = (figure) =>
    figure.is_sensitive
      ? confirmDialog(desk, {
          name: 'sensitive-baseline',
          title: t('strategy_sensitive_title'),
          text: t('strategy_sensitive_text'),
          label: t('strategy_sensitive_use'),
          run: () => void take(figure),
        })
      : take(figure);
  return (
    <Select
      class="input"
      data-field="baseline-from-room"
      aria-label={t('strategy_from_room')}
      commands
      value=""
      options={[
        ['', t('strategy_from_room')],
        ...figures.map(
          ({ item, name, value, n }, at) =>
            /** @type {[string, string]} */ ([
              String(at),
              t(`strategy_figure_${name}`, { value: Number(value), n, title: i18n.pick(item.title).text }),
            ]),
        ),
      ]}
      onChange={(at) => at !== '' && choose(figures[Number(at)])}
    />
  );
}
