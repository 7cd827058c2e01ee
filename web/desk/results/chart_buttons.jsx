import { IMAGE_ACTIONS, drawChart, exportChart } from '../../shared/chart_images.js';
import { fileNameOf } from '../../shared/file_name.js';
import { ButtonRow } from '../components/button.jsx';
import { useDesk } from '../components/context.js';

/** Saves or copies a result's chart as an image. @param {{item: Item, round: number, by_group: boolean}} props */
export function ChartButtons(props) {
  const { t, i18n, state, notices } = useDesk();
  /** @param {(typeof IMAGE_ACTIONS)[number]} action */
  async function save(action) {
    const name = fileNameOf(i18n.pick(props.item.title).text, props.by_group && t('by_group'), i18n.lang),
      message = await exportChart(action, drawChart({ ...props, state, lang: i18n.lang }), name);
    if (message === 'chart_copied') notices.say(message);
    else if (message) notices.refuse(t(message));
  }
  return (
    <ButtonRow
      list={IMAGE_ACTIONS.map((action) => ({
        act: `chart-${action}`,
        label: t(`chart_save_${action}`),
        icon: action === 'copy' ? 'copy' : 'save',
        tone: 'quiet',
        run: () => save(action),
      }))}
    />
  );
}
