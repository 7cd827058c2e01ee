// Asks which paper ballots to print.

import { useLayoutEffect, useState } from 'preact/hooks';
import { languageName } from '../../shared/language_choice.js';
import { itemsInOrder } from '../../shared/store.js';
import { useDesk } from '../components/context.js';
import { Dialog } from '../components/dialog.jsx';
import { Checkbox, SelectField } from '../components/fields.jsx';
import { removePrintout } from '../components/printout.jsx';
import { Note, UserText } from '../components/text.jsx';
import { limitsOf } from './marks.js';
import { SPARE_SETS_MAX, awaitsOptions, printBallots } from './printed_ballots.jsx';
import { hasPaperBallot } from './rounds.js';

const BOXES_MAX = 100;

/** @param {{only?: Item}} props the vote to print; by default, all that are still to come and one spare set */
export function PrintBallotsDialog({ only }) {
  const desk = useDesk(),
    { t, i18n, state } = desk,
    { languages = [], groups = [] } = state.workshop ?? {};
  const votes = itemsInOrder(state).filter(({ kind, status }) => kind === 'vote' && status !== 'closed'),
    printable = votes.filter((item) => hasPaperBallot(item) && limitsOf(item).cap <= BOXES_MAX);
  const [chosen, setChosen] = useState((only ? [only] : printable).map(({ id }) => id));
  const [settings, setSettings] = useState({
    lang: String(languages[0] ?? i18n.lang),
    rows: 15,
    spares: only ? 0 : 1,
    boxes: 1,
    with_groups: !printable.some(({ secrecy }) => secrecy === 'secret'),
  });
  useLayoutEffect(() => removePrintout, []);
  /** @param {'rows' | 'spares' | 'boxes'} name @param {number[]} values */
  const numberField = (name, values) => (
    <SelectField
      name={`ballot-${name}`}
      label={t(`paper_print_${name}`)}
      value={String(settings[name])}
      options={values.map((value) => [String(value), i18n.number(value)])}
      onChange={(value) => setSettings({ ...settings, [name]: Number(value) })}
    />
  );
  const print = () =>
    printBallots(
      desk,
      printable.filter(({ id }) => chosen.includes(id)),
      settings,
    ).then(() => false);

  return (
    <Dialog
      name="print-ballots"
      title={t('paper_print')}
      actions={[
        {
          act: 'print',
          label: t('paper_print_now'),
          tone: 'act',
          off: chosen.length + settings.spares === 0,
          run: print,
        },
      ]}
    >
      {printable.map((item) => (
        <Checkbox
          key={item.id}
          act={`ballot-${item.id}`}
          label={<UserText text={item.title} />}
          hint={awaitsOptions(item) ? t('paper_print_awaits') : undefined}
          checked={chosen.includes(item.id)}
          onChange={(on) => setChosen(on ? [...chosen, item.id] : chosen.filter((id) => id !== item.id))}
        />
      ))}
      <Note text={printable.length < votes.length && t('paper_print_others')} />
      <div class="field-grid">
        {languages.length > 1 && (
          <SelectField
            name="ballot-language"
            label={t('language')}
            value={settings.lang}
            options={languages.map((lang) => [lang, languageName(lang)])}
            onChange={(lang) => setSettings({ ...settings, lang })}
          />
        )}
        {numberField('rows', [15, 30])}
        {numberField('spares', [...Array(SPARE_SETS_MAX + 1).keys()])}
        {settings.spares > 0 && numberField('boxes', [1, 2, 3, 4, 5])}
      </div>
      {settings.spares > 0 && groups.length > 0 && (
        <Checkbox
          act="spare-groups"
          label={t('paper_print_groups')}
          checked={settings.with_groups}
          onChange={(with_groups) => setSettings({ ...settings, with_groups })}
        />
      )}
      <Note text={t('paper_print_hint')} />
      <Note text={state.workshop?.admission === 'cards' && t('pile_cards')} />
    </Dialog>
  );
}
