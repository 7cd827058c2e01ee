// The start page's invitation to try the sample workshop.

import { useState } from 'preact/hooks';
import { ButtonRow } from '../components/button.jsx';
import { ErrorText } from '../components/text.jsx';
import { goToForm } from '../start/workshop_list.jsx';
import { findSample, openSample } from './open_sample.js';

const STEPS = ['ideas', 'priorities', 'projects', 'plan'];

/** @param {{page: StartPage, is_first?: boolean}} props `is_first`: it is above the form for a new workshop */
export function SamplePanel({ page: { t, i18n, api }, is_first }) {
  const [problem, setProblem] = useState('');
  const lang = i18n.lang === 'es' ? 'en' : i18n.lang; // the sample has no Spanish
  /** @param {string} act @param {() => Promise<unknown>} action @param {Partial<ButtonProps>} [more] @returns {ButtonProps} */
  const button = (act, action, more) => ({
    act: `sample-${act}`,
    label: t(`sample_${act}`),
    run: () => (setProblem(''), action().catch(({ message }) => setProblem(message))),
    ...more,
  });
  const read = async () => location.assign(`/plan/${(await findSample(i18n, api, 'finished')).code}?lang=${lang}`),
    download = async () =>
      api.download(await findSample(i18n, api, 'finished'), `strategy.docx?lang=${lang}`, '-sample-strategy.docx');
  return (
    <section class="card stack sample-panel" data-part="sample" aria-labelledby="sample-title">
      <h2 id="sample-title">{t('sample_title')}</h2>
      <ol class="sample-steps">
        {STEPS.map((step) => (
          <li key={step}>{t(`sample_step_${step}`)}</li>
        ))}
      </ol>
      <p class="soft">{t('sample_about')}</p>
      <ButtonRow
        list={[
          button('run', () => openSample(i18n, api, 'story'), { tone: 'act', icon: 'play' }),
          button('read', read),
          button('word', download, { icon: 'save' }),
          button('tour', () => openSample(i18n, api, 'tour'), { tone: 'quiet' }),
          is_first && { act: 'own-workshop', label: t('sample_own'), tone: 'quiet', run: goToForm },
        ]}
      />
      <ErrorText>{problem}</ErrorText>
    </section>
  );
}
