// An item as the projector or a phone shows it. Both run their real code in a frame, which keeps their style sheets apart.

import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { resultWelcome } from '../../shared/chart_images.js';
import { languageName } from '../../shared/language_choice.js';
import { whilePending } from '../../shared/pending.js';
import { Segmented } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { ProjectorFrame } from '../components/projector_frame.jsx';
import { ErrorText } from '../components/text.jsx';
import { underMeeting } from '../meeting/rules.js';
import { previewItem, sampleWelcome } from './sample.js';

/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {typeof import('../../phone/preview.js') & import('../../phone/preview.js').Styled} PhoneModule */

/** A vote's real result, whether or not the room has seen it. @param {{item: Item, round: number, by_group: boolean}} props */
export function ProjectorPreview(props) {
  const { state, i18n, code } = useDesk();
  // Each new message makes the projector start from its first page.
  const text = JSON.stringify(resultWelcome({ ...props, state, lang: i18n.lang }));
  return <ProjectorFrame code={code} welcome={useMemo(() => JSON.parse(text), [text])} />;
}

/** @param {{item: Item, lang: string, phase: import('./sample.js').Phase}} props */
function SampleFrame({ item, lang, phase }) {
  const { code, state } = useDesk(),
    { workshop, stage, join } = state;
  const welcome = useMemo(
    () => sampleWelcome({ workshop, stage, join }, item, lang, phase),
    [workshop, stage, join, item, lang, phase],
  );
  return <ProjectorFrame code={code} welcome={welcome} />;
}

/** The page's policy allows no <style> in the frame. @param {Document} page @param {string} css */
function addStyles(page, css) {
  const fonts = [...document.styleSheets[0].cssRules].filter((rule) => rule instanceof CSSFontFaceRule),
    sheet = new /** @type {any} */ (page.defaultView).CSSStyleSheet();
  sheet.replaceSync(fonts.map(({ cssText }) => cssText).join('') + css);
  page.adoptedStyleSheets = [sheet];
}

/** @param {{item: Item, lang: string}} props */
function PhoneFrame({ item, lang }) {
  const { i18n, state } = useDesk(),
    { workshop } = state,
    frame = useRef(/** @type {HTMLIFrameElement | null} */ (null));
  const [phone, setPhone] = useState(/** @type {PhoneModule | 'failed' | null} */ (null));
  useEffect(() => {
    whilePending(import('../../phone/preview.js')).then(
      (module) => setPhone(/** @type {PhoneModule} */ (module)),
      () => setPhone('failed'),
    );
  }, []);
  useLayoutEffect(() => {
    const page = frame.current?.contentDocument;
    if (!page || !phone || phone === 'failed') return;
    if (page.adoptedStyleSheets.length === 0) addStyles(page, phone.css);
    phone.showPhone(page, { item, workshop, lang });
  }, [phone, item, workshop, lang]);
  if (phone === 'failed') return <ErrorText>{i18n.t('no_answer')}</ErrorText>;
  return <iframe ref={frame} class="phone-frame" title={i18n.t('preview')} />;
}

/** @param {{draft: import('./item_draft.js').Draft}} props */
export function Preview({ draft }) {
  const { i18n, editor, state } = useDesk(),
    { lang, all } = draft.languages;
  const [chosen, setChosen] = useState('projector');
  const item = useMemo(() => underMeeting(previewItem(draft), state.workshop), [draft, state.workshop]),
    // While a survey is open, the projector shows only how to join.
    has_phases = item.kind === 'vote' && !state.workshop?.self_paced,
    names = has_phases ? ['projector', 'result', 'phone'] : ['projector', 'phone'],
    view = names.includes(chosen) ? chosen : 'projector',
    phase = has_phases && view === 'projector' ? 'voting' : 'result';
  const projector_label = item.kind !== 'vote' ? 'projector' : has_phases ? 'voting' : 'result';
  const views = names.map((name) => ({
    act: `preview-${name}`,
    label: i18n.t(`preview_${name === 'projector' ? projector_label : name}`),
    on: name === view,
    run: () => setChosen(name),
  }));
  const languages = all.map((each) => ({
    act: `edit-in-${each}`,
    label: languageName(each),
    on: each === lang,
    run: () => editor.setLanguage(each),
  }));
  return (
    <>
      <div class="preview-bar">
        <Segmented label={i18n.t('preview')} list={views} />
        <span class="soft small">
          {view !== 'phone' && (item.kind === 'vote' || item.questions) && i18n.t('preview_sample')}
        </span>
        {all.length > 1 && <Segmented label={i18n.t('edit_language')} list={languages} />}
      </div>
      {view === 'phone' ? (
        <PhoneFrame item={item} lang={lang} />
      ) : (
        <SampleFrame item={item} lang={lang} phase={phase} />
      )}
    </>
  );
}
