// The projector's own page, made small, and the controls for what it shows.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { languageName } from '../../shared/language_choice.js';
import { nearby } from '../../shared/page_keys.js';
import { Buttons, Segmented } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { SelectField } from '../components/fields.jsx';
import { Menu } from '../components/menu.jsx';
import { lookButtons, viewButtons } from './projector_buttons.js';

/** The size of the preview while no projector is open. */
const USUAL_SIZE = [1920, 1080];

export function LiveProjector() {
  const { i18n, state, change } = useDesk(),
    { walls } = state.room,
    [width, height] = walls?.[0] ?? USUAL_SIZE,
    address = nearby(state.pages?.stage) ?? undefined;
  const frame = useRef(/** @type {HTMLIFrameElement | null} */ (null));
  const [shown_width, setShownWidth] = useState(0);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([{ contentRect }]) => setShownWidth(contentRect.width));
    if (frame.current?.parentElement) observer.observe(frame.current.parentElement);
    // Only a rendered projector knows how many pages it has.
    const hear = (/** @type {MessageEvent} */ { source, origin, data }) =>
      source === frame.current?.contentWindow && origin === location.origin && data.seen && change({ seen: data.seen });
    addEventListener('message', hear);
    return () => {
      observer.disconnect();
      removeEventListener('message', hear);
    };
  }, [change]);
  return (
    <div class="live-projector" style={{ '--shape': width / height }}>
      <div class="live-frame" style={{ '--scale': shown_width / width }}>
        <iframe
          ref={frame}
          class="wall-picture"
          title={i18n.t('wall_now')}
          src={address}
          width={width}
          height={height}
          tabindex={-1}
          inert
        />
      </div>
    </div>
  );
}

/** @param {{item: import('../../shared/wire.js').Item | null, children?: Children}} props `children` begin the row */
export function ProjectorTools({ item, children }) {
  const desk = useDesk(),
    { i18n, state } = desk,
    languages = state.workshop?.languages ?? [];
  const { faces, of_result, switches } = lookButtons(desk),
    { page, pages, story } = desk.ui.seen;
  return (
    <div class="projector-tools">
      {children}
      <span class="wall-page small soft num">{pages > 1 && i18n.t(story ? 'step' : 'page', { page, pages })}</span>
      <Menu act="projector-menu" label={i18n.t('stage_shows')} list={[]}>
        <Segmented label={i18n.t('stage_shows')} list={viewButtons(desk, item)} />
        <Buttons list={switches.map((button) => ({ tone: 'quiet', ...button }))} />
        {languages.length > 1 && (
          <SelectField
            data-act="wall-language"
            label={i18n.t('projector_language')}
            value={state.stage.lang ?? languages[0]}
            options={languages.map((lang) => [lang, languageName(lang)])}
            onChange={(lang) => desk.perform({ do: 'show', lang })}
          />
        )}
        {/* These wait for the preview, so they come last and move nothing when they appear. */}
        <Buttons list={of_result.map((button) => ({ tone: 'quiet', ...button }))} />
        <Segmented label={i18n.t('wall_face')} list={faces} />
      </Menu>
    </div>
  );
}
