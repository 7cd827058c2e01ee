// A vote whose result is not shown: before it opens, while it is open, and between the close and the reveal.

import { useState } from 'preact/hooks';

import { isNumberQuestion } from '../../shared/histogram.js';
import { imageUrl } from '../../shared/images.js';
import { isPaperOnly } from '../../shared/paper.js';
import { pendingText, staysHidden, withheldText } from '../../shared/result_status.js';
import { ruleParts } from '../../shared/rules.js';
import { FitList } from '../components/fit_list.jsx';
import { Screen } from '../components/screen.jsx';
import { Turnout } from '../components/turnout.jsx';
import { UserText } from '../components/user_text.jsx';
import { usePage, useProjector } from '../context.js';
import { isLookingBack } from '../heading.js';
import { needsOptionNumbers } from '../facts.js';
import { sizesFrom } from '../fit.js';
import { useFit } from '../use_fit.js';
import { Briefing } from './briefing.jsx';
import { ENVELOPES_MAX, envelopeGrid, lastText } from './idea_layouts.js';

/** @typedef {import('../context.js').ViewProps} ViewProps */

const OPTIONS_SEEN_WHOLE = 12;
const SHORT_LABEL = 28; // characters
const WAVES = 6; // envelopes that arrive together land in this many waves

/** The content, and under it the large counter. @param {ViewProps & {standing: string, children: import('preact').ComponentChildren}} props */
function Voting({ standing, children, ...props }) {
  const { scene, state, since } = props;
  return (
    <Screen class="vote" {...props} heading={<Briefing scene={scene} state={state} />}>
      {children}
      <div class="vote-foot">
        {scene.status !== 'waiting' && !isLookingBack(scene) && (
          <Turnout scene={scene} state={state} since={since} size="hero" />
        )}
        {standing && <p class="standing">{standing}</p>}
      </div>
    </Screen>
  );
}

/** @param {{image: import('../../shared/wire.js').Image}} props */
function OptionImage({ image }) {
  const { i18n, code } = useProjector();
  const [is_missing, setMissing] = useState(false);
  return (
    <img
      src={imageUrl(code, image.full)}
      alt={i18n.pick(image.alt).text}
      draggable={false}
      data-missing={is_missing ? '' : undefined}
      onError={() => setMissing(true)}
    />
  );
}

/** @param {number} count @param {number} longest label, in characters @param {boolean} has_pictures */
function columnsFor(count, longest, has_pictures) {
  if (has_pictures) return count <= 4 ? count : count <= 6 ? 3 : 4;
  return count <= 3 || (count <= 5 && longest > SHORT_LABEL) ? 1 : count <= 8 || longest > SHORT_LABEL ? 2 : 3;
}

/** @param {{options: import('../../shared/wire.js').Option[], numbered: boolean}} props */
function Options({ options, numbered }) {
  const { i18n } = useProjector();
  const has_pictures = options.some(({ image }) => image),
    longest = Math.max(...options.map(({ text }) => i18n.pick(text).text.length)),
    columns = columnsFor(options.length, longest, has_pictures),
    layouts = sizesFrom(has_pictures ? 3.3 : 5.6).map(({ size }) => ({ size, columns }));
  const fit = useFit([options, numbered], layouts, options.length <= OPTIONS_SEEN_WHOLE),
    page = usePage(fit.pages);
  return (
    <FitList class={has_pictures ? 'paper paper-pictures' : 'paper'} fit={fit} page={page} items={options}>
      {({ id, text, image }, paging, at) => (
        <li key={id} class={`paper-line panel ${paging}`} data-option={id}>
          {numbered && <span class="badge num">{i18n.number(at + 1)}</span>}
          <span>
            <UserText class="paper-text" words={i18n.pick(text)} />
          </span>
          {has_pictures && (
            <span class="option-picture">{image && <OptionImage key={image.full} image={image} />}</span>
          )}
        </li>
      )}
    </FitList>
  );
}

/** Only a round that is about to be revealed promises results. @param {import('../../shared/i18n.js').I18n} i18n @param {ViewProps} props @param {import('../../shared/wire.js').Item} item */
function closedText(i18n, { state, scene }, item) {
  if (staysHidden(state, item, scene.tally)) return withheldText(i18n, item, scene.round ?? item.round);
  return i18n.t(scene.awaits_reveal ? 'closed_hidden' : 'history_hidden');
}

/** @param {ViewProps} props */
export function BallotView(props) {
  const { i18n } = useProjector();
  const { item, tally, is_final } = props.scene;
  if (!item) return null;
  const pending = !item.rounds?.[item.round - 1]?.paper && pendingText(i18n, props.state, item, tally),
    standing = is_final
      ? closedText(i18n, props, item)
      : [...ruleParts(i18n, item), pending].filter(Boolean).join(' · ');
  return (
    <Voting {...props} standing={standing}>
      {!!item.options?.length && !isNumberQuestion(item) && (
        <Options options={item.options} numbered={needsOptionNumbers(props.scene, props.state)} />
      )}
    </Voting>
  );
}

/** An envelope for each response, and an empty slot for each that is expected. @param {{count: number, expected: number}} props */
function Envelopes({ count, expected }) {
  const [initial] = useState(count), // those that were there before this view do not land
    { rows, columns } = envelopeGrid(expected);
  return (
    <div class="envelopes-place" aria-hidden="true">
      <div class="envelopes" style={{ '--rows': rows, '--columns': columns }}>
        {Array.from({ length: Math.min(expected, ENVELOPES_MAX) }, (_, at) =>
          at < count ? (
            <i
              key={at}
              class="envelope"
              data-landing={at < initial ? undefined : ''}
              style={{ '--wave': at % WAVES }}
            />
          ) : (
            <i key={at} class="envelope-slot" />
          ),
        )}
      </div>
    </div>
  );
}

/** Ideas that have not been opened yet. @param {ViewProps} props */
export function EnvelopesView(props) {
  const { i18n, now } = useProjector();
  const { scene, state } = props,
    { room } = state,
    { voted = 0, of = voted } = scene.tally?.attendance ?? {},
    options = !scene.is_final && isPaperOnly(scene.item) ? scene.item?.reasons : undefined;
  let standing = '';
  if (scene.item && staysHidden(state, scene.item, scene.tally))
    standing = withheldText(i18n, scene.item, scene.round ?? scene.item.round);
  else if (scene.is_final) standing = i18n.t('envelopes_wait');
  else if (voted > 0 && room.item === scene.item?.id && room.last !== undefined)
    standing = lastText(i18n, now() - room.last);
  return (
    <Voting {...props} standing={standing}>
      {options?.length ? (
        <Options options={options} numbered={false} />
      ) : (
        <Envelopes count={voted} expected={scene.is_final ? voted : of} />
      )}
    </Voting>
  );
}
