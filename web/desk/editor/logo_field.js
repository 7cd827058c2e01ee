// The logo of the letterhead. People have it as whatever their designer sent; the server takes a small PNG, which is made here.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';

const BYTES_MAX = 32 * 1024; // as the server has it
const [WIDTH, HEIGHT] = [1000, 200]; // its place on paper, at 360 pixels to the inch

/** As large as its bytes allow; throws where the file is no picture. @param {File} file @returns {Promise<string>} a data address */
async function logoOf(file) {
  const picture = new Image();
  // The page's policy lets pictures come from data addresses, and from no blob.
  picture.src = await new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener('load', () => resolve(String(reader.result)));
    reader.addEventListener('error', reject);
    reader.readAsDataURL(file);
  });
  await picture.decode();
  const canvas = el('canvas');
  for (let scale = Math.min(1, WIDTH / picture.width, HEIGHT / picture.height); ; scale *= 0.85) {
    canvas.width = Math.max(1, Math.round(picture.width * scale));
    canvas.height = Math.max(1, Math.round(picture.height * scale));
    const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
    pen.imageSmoothingQuality = 'high';
    pen.drawImage(picture, 0, 0, canvas.width, canvas.height);
    const address = canvas.toDataURL('image/png');
    if ((address.length * 3) / 4 <= BYTES_MAX) return address;
  }
}

/** @param {import('../../shared/i18n.js').I18n} i18n @param {import('./head_draft.js').HeadDraft} draft @param {() => void} changed */
export function createLogoField(i18n, draft, changed) {
  const shown = el('img', { alt: i18n.t('logo') }),
    wrong = el('p', { class: 'wrong', role: 'alert' });
  const file = el('input', {
    type: 'file',
    accept: 'image/*',
    hidden: true,
    'data-field': 'logo',
    onchange: () => {
      if (file.files?.[0]) logoOf(file.files[0]).then(take, () => setText(wrong, i18n.t('wrong_logo')));
      file.value = ''; // so that the same file can be chosen again
    },
  });
  const choose = el('button', { type: 'button', class: 'button', onclick: () => file.click() }, i18n.t('logo_choose'));
  const remove = el(
    'button',
    {
      type: 'button',
      class: 'button',
      'data-act': 'logo-remove',
      onclick: () => {
        take('');
        choose.focus();
      },
    },
    i18n.t('logo_remove'),
  );

  /** @param {string} logo */
  function take(logo) {
    draft.logo = logo;
    update();
    changed();
  }

  function update() {
    setText(wrong, '');
    setAttr(shown, 'src', draft.logo || null);
    for (const part of [shown, remove]) setShown(part, !!draft.logo);
  }

  update();
  return el('div', { class: 'row logo-field' }, shown, file, choose, remove, wrong);
}
