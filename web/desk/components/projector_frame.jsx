// The projector's real page in a frame, without a connection.

import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useI18n } from './context.js';

const PROJECTOR_PX = 1280;

/** The projector's page, scaled to its place. @param {{code: string, welcome: object, is_readable?: boolean}} props `welcome` says what to show; `is_readable`: by screen readers */
export function ProjectorFrame({ code, welcome, is_readable = false }) {
  const i18n = useI18n(),
    frame = useRef(/** @type {HTMLIFrameElement | null} */ (null));
  const [loads, setLoads] = useState(0),
    [width, setWidth] = useState(0);
  useEffect(() => {
    const observer = new ResizeObserver(([{ contentRect }]) => setWidth(contentRect.width));
    if (frame.current?.parentElement) observer.observe(frame.current.parentElement);
    // The console comes first: the frame loads after it has been drawn.
    frame.current?.setAttribute('src', `/stage/${code}?preview`);
    return () => observer.disconnect();
  }, [code]);
  // Unlike postMessage, this arrives before the next frame is drawn.
  useLayoutEffect(
    () => void frame.current?.contentWindow?.dispatchEvent(new CustomEvent('preview', { detail: welcome })),
    [welcome, loads],
  );
  return (
    <div class="projector-frame" style={{ '--scale': width / PROJECTOR_PX }}>
      <iframe
        ref={frame}
        title={i18n.t('preview')}
        tabIndex={-1}
        inert={!is_readable}
        onLoad={() => setLoads((count) => count + 1)}
      />
    </div>
  );
}
