// The workshop's logos and accent colour, with a preview in both themes.

import { accentPalette } from '../../shared/accent.js';
import { imageUrl } from '../../shared/images.js';
import { Button } from '../components/button.jsx';
import { useI18n } from '../components/context.js';
import { Status } from '../components/text.jsx';
import { accentOf } from '../editor/head_draft.js';
import { ImageField, ImagePicker } from '../images/image_field.jsx';

/** @typedef {import('./workshop_fields.jsx').Props} Props */

const LOGOS_MAX = 4;
/** `--act` in tokens.css. */
const DEFAULT_ACCENT = '#0b5d66';
const THEMES = /** @type {const} */ (['light', 'dark']);

/** @param {Props} props */
export function BrandingFields({ draft, onChange, invalid, code }) {
  const { t } = useI18n(),
    accent = accentOf(draft.accent);
  const onInput = (/** @type {{currentTarget: HTMLInputElement}} */ { currentTarget }) =>
    onChange({ accent: currentTarget.value });
  return (
    <>
      {code ? <LogoFields draft={draft} onChange={onChange} /> : <p class="small soft">{t('logos_later')}</p>}
      <fieldset class="field plain">
        <legend>{t('accent')}</legend>
        <div class="row accent-field">
          <input
            class="input"
            type="color"
            aria-label={t('accent')}
            value={accent ?? DEFAULT_ACCENT}
            onInput={onInput}
          />
          <input
            class="input"
            dir="ltr"
            autocomplete="off"
            spellcheck={false}
            data-field="accent"
            aria-label={t('accent_code')}
            aria-invalid={invalid === 'accent'}
            placeholder={DEFAULT_ACCENT}
            value={draft.accent}
            onInput={onInput}
          />
          <Button act="accent-reset" label={t('accent_reset')} tone="quiet" run={() => onChange({ accent: '' })} />
        </div>
        <Status text={accent && accentPalette(accent, 'light')['--act'] !== accent && t('accent_adjusted')} />
      </fieldset>
      <div class="field-grid" role="img" aria-label={t('preview')}>
        {THEMES.map((theme) => (
          <div
            key={theme}
            class="brand-preview stack gap-2"
            data-preview={theme}
            style={accent ? accentPalette(accent, theme) : undefined}
          >
            <div class="row">
              {draft.logos.map(
                ({ image }, at) =>
                  image &&
                  code && <img key={at} src={imageUrl(code, image.small)} alt="" data-backdrop={image.backdrop} />,
              )}
              <b>{t(`brand_${theme}`)}</b>
            </div>
            <span class="brand-bar" />
            <span class="button button-act">{t('brand_button')}</span>
          </div>
        ))}
      </div>
    </>
  );
}

/** @param {Props} props */
function LogoFields({ draft: { logos, logo }, onChange }) {
  const { t } = useI18n();
  /** @param {number} at @param {typeof logos[0]} changed */
  const replace = (at, changed) =>
    onChange({ logos: logos.map((old, other) => (other === at ? changed : old)).filter(({ image }) => image) });
  return (
    <fieldset class="field plain logo-field">
      <legend>{t('logos')}</legend>
      <p class="small soft">{t('logos_about')}</p>
      {/* A logo inside the letterhead, as earlier releases and agenda files have it. It can only be removed. */}
      {logo && (
        <div class="image-field row">
          <img class="image-thumbnail" src={logo} alt={t('logo')} />
          <div>
            <p class="small soft">{t('logo_documents_only')}</p>
            <Button
              act="letterhead-logo-remove"
              label={t('logo_remove')}
              tone="quiet"
              run={() => onChange({ logo: '' })}
            />
          </div>
        </div>
      )}
      <div class="logo-list field-stack">
        {logos.map((value, at) => (
          <ImageField
            key={at}
            use="logo"
            name={`logo-${at + 1}`}
            value={value}
            onChange={(changed) => replace(at, changed)}
          />
        ))}
      </div>
      {logos.length < LOGOS_MAX && (
        <ImagePicker
          use="logo"
          name="logo"
          label={t('logo_choose')}
          onImage={(image) => onChange({ logos: [...logos, { image, alt: '' }] })}
        />
      )}
    </fieldset>
  );
}
