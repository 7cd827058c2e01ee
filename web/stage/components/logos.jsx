import { useState } from 'preact/hooks';

import { imageUrl } from '../../shared/images.js';
import { useProjector } from '../context.js';
import { memo } from '../memo.js';

/** @typedef {'full' | 'small'} Size */

/** @param {{logo: import('../../shared/wire.js').Image, size: Size}} props */
function Logo({ logo, size }) {
  const { i18n, code } = useProjector();
  const [is_missing, setMissing] = useState(false);
  return (
    <img
      class="logo"
      src={imageUrl(code, logo[size])}
      width={logo.w}
      height={logo.h}
      alt={i18n.pick(logo.alt).text}
      draggable={false}
      data-backdrop={logo.backdrop ?? 'opaque'}
      data-missing={is_missing ? '' : undefined}
      onError={() => setMissing(true)}
    />
  );
}

export const Logos = memo(
  /** The logos of the hosts and funders. @param {{branding?: import('../../shared/wire.js').Branding, size: Size}} props */
  function Logos({ branding, size }) {
    if (!branding?.logos?.length) return null;
    return (
      <span class="logos">
        {branding.logos.map((logo, at) => (
          <Logo key={`${at}/${logo.full}`} logo={logo} size={size} />
        ))}
      </span>
    );
  },
);
