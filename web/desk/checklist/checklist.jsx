// The check before the day: a button with the number of findings, and a dialog that leads to each.

import { languageName } from '../../shared/language_choice.js';
import { Button, Icon } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Dialog, showDialog, useClose } from '../components/dialog.jsx';
import { UserText } from '../components/text.jsx';
import { openTranslations } from '../translations/table.jsx';
import { rowsOf } from '../prepare/commands.js';
import { setAddressFromConsole } from '../start/address_dialog.jsx';
import { openCleanStart } from './clean_start.jsx';
import { findingsOf } from './findings.js';

/** Findings that the start page words in the same way. @type {Record<string, string>} */
const SHARED_MESSAGES = { no_network: 'conn_offline', local_address: 'conn_local' };

/** @param {Desk} desk */
const check = ({ state, images, editor }) =>
  findingsOf(state, { lacksImage: images.isMissing, unsaved: editor.order().filter(editor.stuck) });

export function ChecklistButton() {
  const desk = useDesk(),
    count = check(desk).length;
  return (
    <Button
      act="checklist"
      label={count > 0 ? desk.t('checklist_count', { count }) : desk.t('checklist')}
      icon={count > 0 ? 'warn' : 'check'}
      tone="quiet"
      run={() => showDialog(desk, () => <Checklist />)}
    />
  );
}

/** @param {Desk} desk @param {import('./findings.js').Finding} finding @returns {[act: string, label: string, run: () => unknown] | null} */
function remedyFor(desk, { kind, item, languages }) {
  const { t } = desk;
  if (kind === 'local_address') return ['set-address', t('address_set'), () => setAddressFromConsole(desk)];
  if (kind === 'tested') return ['clean-start', t('clean_start'), () => openCleanStart(desk)];
  if (kind === 'outdated')
    return [
      'review-translations',
      t('translations'),
      () => openTranslations(desk, { only_outdated: true, item: item ?? '' }),
    ];
  if (kind === 'untranslated')
    return ['add-translations', t('translations'), () => openTranslations(desk, { only_missing: languages })];
  if (kind === 'no_cards') return ['make-cards', t('voting_cards'), () => desk.dialogs.cards()];
  if (kind === 'logo') return ['edit-logos', t('checklist_settings'), () => desk.dialogs.workshop()];
  if (kind === 'locked') return ['allow-joining', t('checklist_unlock'), () => desk.perform({ do: 'unlock' })];
  return item ? ['go-to-item', t('checklist_go'), () => desk.editor.select(item)] : null;
}

function Checklist() {
  const desk = useDesk(),
    { t, i18n } = desk,
    close = useClose(),
    findings = check(desk);
  return (
    <Dialog name="checklist" title={t('checklist')} actions={[{ act: 'done', label: t('app_ok') }]}>
      {findings.length === 0 && (
        <p class="row" data-finding="none">
          <Icon name="check" />
          {t('checklist_clear')}
        </p>
      )}
      <ul class="checklist">
        {findings.map((finding) => {
          const { kind, item, languages = [] } = finding,
            remedy = remedyFor(desk, finding);
          const names = languages.map((lang) => languageName(lang)).join(' · ');
          return (
            <li key={`${kind}/${item}`} class="row" data-finding={kind}>
              <Icon name="warn" />
              <p>
                {item && (
                  <b>
                    {i18n.number(rowsOf(desk).findIndex((ids) => ids.includes(item)) + 1)}.{' '}
                    <UserText text={desk.editor.shown(item)?.title} />
                  </b>
                )}
                {t(SHARED_MESSAGES[kind] ?? `finding_${kind}`, { languages: names })}
              </p>
              {remedy && <Button act={remedy[0]} label={remedy[1]} run={() => (close(), remedy[2]())} />}
            </li>
          );
        })}
        {!desk.state.workshop?.self_paced && (
          <li class="row" data-tip="spare-ballots">
            <Icon name="vote" />
            <p>{t('paper_print_tip')}</p>
            <Button
              act="print-spare-ballots"
              label={t('paper_print')}
              run={() => (close(), desk.dialogs.printBallots())}
            />
          </li>
        )}
      </ul>
    </Dialog>
  );
}
