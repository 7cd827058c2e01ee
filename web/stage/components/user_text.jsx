/**
 * A text that a person wrote, in its own language and direction.
 * @param {{words: import('../../shared/dom.js').Words | null, class?: string}} props `words`: as `i18n.pick` returns them
 */
export function UserText({ words, class: name }) {
  if (!words) return null;
  return (
    <bdi
      class={name}
      lang={words.lang || undefined}
      dir={/** @type {'ltr' | 'rtl' | 'auto'} */ (words.dir)}
      data-struck={words.struck ? '' : undefined}
    >
      {words.text}
    </bdi>
  );
}
