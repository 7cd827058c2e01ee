import { screenNoticesOf } from '../../shared/notices.js';
import { useProjector } from '../context.js';
import { openRoundText, shortVerdictOf } from '../heading.js';
import { secondOf } from '../texts.js';
import { UserText } from './user_text.jsx';

/** A title of more characters than these is set one step smaller. */
const LENGTHS = [40, 64, 150];

/**
 * The item's title. Under it is the verdict, or else the title in a second language.
 * @param {Pick<import('../context.js').ViewProps, 'scene' | 'state'> & {
 *   title?: import('../../shared/wire.js').T,
 *   brief?: boolean,
 *   children?: import('preact').ComponentChildren,
 * }} props `brief`: without the verdict or the second language; `children`: further lines
 */
export function Heading({ scene, state, title = scene.item?.title, brief = false, children }) {
  const { i18n } = useProjector();
  const words = i18n.pick(title),
    verdict = brief ? null : shortVerdictOf(i18n, scene),
    second = brief || verdict ? null : secondOf(title, words.lang, state.workshop?.languages ?? []),
    lacks_quorum = scene.item?.in_favour && scene.tally?.result?.decision?.is === 'no-quorum',
    open_round = openRoundText(i18n, scene),
    notices = screenNoticesOf(i18n, scene.item, scene.round);
  return (
    <header class="heading">
      <h1 class="question" data-length={LENGTHS.filter((length) => words.text.length > length).length}>
        <UserText words={words} />
      </h1>
      {open_round && <p class="pending">{i18n.t('earlier_round', { n: scene.round ?? 0 })}</p>}
      {verdict && (
        <p
          class="verdict"
          data-tone={verdict.tone}
          data-motion={verdict.detail ? 'short' : lacks_quorum ? 'long' : undefined}
        >
          {verdict.text}
        </p>
      )}
      {verdict?.detail && <p class="verdict-detail">{verdict.detail}</p>}
      {second && (
        <p class="second">
          <UserText words={second} />
        </p>
      )}
      {children}
      {notices.length > 0 && (
        <ul class="annulled">
          {notices.map(({ key, hooks, text }) => (
            <li key={key} {...hooks}>
              {text}
            </li>
          ))}
        </ul>
      )}
      {open_round && (
        <p class="open-round" data-part="open-round">
          {open_round}
        </p>
      )}
    </header>
  );
}
