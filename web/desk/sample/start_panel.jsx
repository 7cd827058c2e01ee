// The start page's invitation to try the sample workshop, and the other samples in its menu.

import { useState } from 'preact/hooks';
import { Button } from '../components/button.jsx';
import { ErrorText } from '../components/text.jsx';
import { findSample, openSample } from './open_sample.js';

/** @param {StartPage} page @returns {ButtonProps[]} for the start page's menu */
export function otherSamples({ t, i18n, api, change }) {
  const lang = i18n.lang === 'es' ? 'en' : i18n.lang; // the sample has no Spanish
  /** @param {string} act @param {() => Promise<unknown>} action @returns {ButtonProps} */
  const button = (act, action) => ({
    act: `sample-${act}`,
    label: t(`sample_${act}`),
    run: () => (change({ problem: '' }), action().catch(({ message }) => change({ problem: message }))),
  });
  const read = async () => location.assign(`/plan/${(await findSample(i18n, api, 'finished')).code}?lang=${lang}`),
    download = async () =>
      api.download(await findSample(i18n, api, 'finished'), `strategy.docx?lang=${lang}`, '-sample-strategy.docx');
  return [button('read', read), button('word', download), button('tour', () => openSample(i18n, api, 'tour'))];
}

/** @param {{page: StartPage}} props */
export function SamplePanel({ page: { t, i18n, api } }) {
  const [problem, setProblem] = useState('');
  const run = () => (setProblem(''), openSample(i18n, api, 'story').catch(({ message }) => setProblem(message)));
  return (
    <section class="start-form card stack gap-2" data-part="sample" aria-labelledby="sample-title">
      <h2 id="sample-title">{t('sample_title')}</h2>
      <p class="small soft">{t('sample_about')}</p>
      <div class="row">
        <Button act="sample-run" label={t('sample_run')} icon="play" run={run} />
      </div>
      <ErrorText>{problem}</ErrorText>
    </section>
  );
}
