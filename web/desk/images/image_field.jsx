// Form controls for images: a button that uploads a file, and a field with the image, its alternative text and a remove button.

import { useRef, useState } from 'preact/hooks';
import { imageUrl } from '../../shared/images.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { TextField } from '../components/fields.jsx';
import { FileButton } from '../components/file_button.jsx';
import { ErrorText } from '../components/text.jsx';
import { FILE_MB_MAX, decodeFile, encodeImage } from './encode.js';

/** @typedef {import('../../shared/wire.js').Image} Image */
/** @typedef {import('./image_draft.js').ImageDraft} ImageDraft */
/** @typedef {{use: import('./encode.js').Use, name: string}} Place `name` is for `data-field` and `data-act` */

/** Rejects with a translated message. @param {Desk} desk @param {File} file @param {Place['use']} use */
async function uploadFile({ i18n, images }, file, use) {
  if (file.size > FILE_MB_MAX * 2 ** 20) throw new Error(i18n.t('image_file_too_big', { most: FILE_MB_MAX }));
  const encoded = await decodeFile(file)
    .then((image) => encodeImage(image, use))
    .catch(() => {
      throw new Error(i18n.t('wrong_logo'));
    });
  return images.upload(encoded);
}

/** The file is uploaded at once, so that a draft only has to keep its hashes. @param {Place & {label: string, onImage: (image: Image) => void}} props */
export function ImagePicker({ use, name, label, onImage }) {
  const desk = useDesk(),
    latest = useRef(onImage);
  const [{ busy, error }, setStatus] = useState({ busy: false, error: '' });
  latest.current = onImage; // the form may change during the upload
  /** @param {File} file */
  async function take(file) {
    setStatus({ busy: true, error: '' });
    const problem = await uploadFile(desk, file, use).then(
      (image) => void latest.current(image),
      ({ message }) => message,
    );
    setStatus({ busy: false, error: problem ?? '' });
  }
  return (
    <>
      <FileButton act={`${name}-choose`} name={name} label={label} accept="image/*" busy={busy} onFile={take} />
      <ErrorText>{error}</ErrorText>
    </>
  );
}

/** @param {Place & {value: ImageDraft, required?: boolean, onChange: (draft: ImageDraft) => void}} props `required`: it can be replaced but not removed */
export function ImageField({ use, name, value, required, onChange }) {
  const { t, images } = useDesk(),
    { image, alt } = value,
    is_missing = !!image && images.isMissing({ image });
  return (
    <div class="image-field row">
      {image && !is_missing && (
        <img class="image-thumbnail" alt="" src={imageUrl(images.code, image.small)} data-backdrop={image.backdrop} />
      )}
      <div class="image-controls stack gap-1">
        {is_missing && <p class="wrong image-missing">{t('image_missing')}</p>}
        {image && (
          <TextField
            label={t(use === 'logo' ? 'logo_alt' : 'image_alt')}
            name={`${name}-alt`}
            maxLength={500}
            placeholder=" "
            value={alt}
            onChange={(typed) => onChange({ image, alt: typed })}
          />
        )}
        <div class="row">
          <ImagePicker
            use={use}
            name={name}
            label={t(image ? 'image_replace' : 'image_choose')}
            onImage={(chosen) => onChange({ alt, image: chosen })}
          />
          {image && !required && (
            <Button
              act={`${name}-remove`}
              label={t('image_remove')}
              tone="quiet"
              run={() => onChange({ image: null, alt: '' })}
            />
          )}
        </div>
      </div>
    </div>
  );
}
