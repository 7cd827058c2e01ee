// The ideas and topics on the board.

import { IconButton } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Chip } from '../components/text.jsx';
import { matcherOf } from './finding.js';

/** @typedef {import('./model.js').Idea} Idea */
/** @typedef {import('./model.js').Topic} Topic */
/** @typedef {import('./session.js').Session} Session */

const QUEUE_MAX = 30;
const KEYS = 9;

/** @param {{idea: Idea, session: Session}} props */
export function IdeaText({ idea, session }) {
  const { t } = useDesk();
  return (
    <>
      <bdi>{idea.text}</bdi> <Chip text={idea.count > 1 && t('board_alike', { count: idea.count })} />{' '}
      <Chip text={!!idea.flip_chart && t('board_from_paper')} />{' '}
      <Chip text={!idea.topic && session.isWithColleague(idea) && t('board_with_colleague')} />
    </>
  );
}

/**
 * The ideas after the current one. Tab passes over them, because Later reaches each of them.
 * @param {{session: Session, query: string, source: (idea: Idea) => object, onChosen: () => unknown}} props
 */
export function Queue({ session, query, source, onChosen }) {
  const { t } = useDesk(),
    { current } = session.view,
    matches = matcherOf(query),
    waiting = session.queue().filter((idea) => idea !== current && session.isInCategory(idea) && matches(idea.text));
  return (
    <ul class="sorting-queue sorting-scroll">
      {waiting.slice(0, QUEUE_MAX).map((idea, at) => (
        <li key={idea.term} data-term={idea.term} {...source(idea)}>
          <button
            type="button"
            class="box"
            tabindex={at === 0 ? 0 : -1}
            onClick={() => [session.choose(idea), onChosen()]}
          >
            <IdeaText idea={idea} session={session} />
          </button>
        </li>
      ))}
      {waiting.length > QUEUE_MAX && <li class="small soft">{t('and_more', { n: waiting.length - QUEUE_MAX })}</li>}
    </ul>
  );
}

/** @param {{topic: Topic, number: number, is_similar: boolean, drag: object} & Record<'onSelect' | 'onOpen', (topic: Topic) => unknown>} props */
export function TopicCard({ topic, number, is_similar, drag, onSelect, onOpen }) {
  const { t } = useDesk(),
    { id, text, count, ideas } = topic,
    key = number <= KEYS ? String(number) : undefined;
  return (
    <li class="sorting-topic box" data-topic={id} data-count={count} data-similar={is_similar || undefined} {...drag}>
      <button type="button" data-act="sort-join" aria-keyshortcuts={key} title={text} onClick={() => onSelect(topic)}>
        <span class="sorting-title">
          {key && <kbd class="cap">{key}</kbd>} <bdi class="strong">{text}</bdi>
        </span>
        <span class="sorting-facts small">
          <span class="soft num">{t('ideas', { n: count })}</span> {is_similar && <b>{t('board_similar')}</b>}
        </span>
        {ideas
          .filter((idea) => idea.text !== text)
          .slice(0, 2)
          .map((idea) => (
            <bdi key={idea.term} class="sorting-example small soft ellipsis" aria-hidden="true">
              {idea.text}
            </bdi>
          ))}
      </button>
      <IconButton act="open-topic" icon="pencil" label={t('board_edit', { title: text })} run={() => onOpen(topic)} />
    </li>
  );
}
