// One topic, opened: its title, its ideas, and joining it to another.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button, IconButton } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Dialog, showDialog, useClose } from '../components/dialog.jsx';
import { SelectField, TextField } from '../components/fields.jsx';
import { Status } from '../components/text.jsx';
import { DEFAULT_REASON } from '../ideas/hidden_texts.jsx';
import { IdeaText } from './cards.jsx';
import { TEXT_LENGTH_MAX, takesWording } from './rules.js';
import { newsText, useSession } from './use_session.js';

/** @typedef {import('./board.jsx').BoardProps} BoardProps */

/** @param {Desk} desk @param {BoardProps} board @param {import('./model.js').Topic} topic @param {() => void} onClosed */
export const openTopic = (desk, board, { id }, onClosed) =>
  showDialog(desk, () => <TopicDialog {...board} id={id} onClosed={onClosed} />);

/** @param {BoardProps & {id: string, onClosed: () => void}} props */
function TopicDialog({ item, session, id, onClosed }) {
  const { t, i18n } = useDesk(),
    close = useClose(),
    { topics, news } = useSession(session),
    [old_news] = useState(news),
    [typed, setTyped] = useState(/** @type {string | null} */ (null)),
    [into, setInto] = useState(''),
    list = useRef(/** @type {HTMLUListElement | null} */ (null));
  const topic = topics.find((one) => one.id === id),
    is_gone = !topic;
  useLayoutEffect(() => () => queueMicrotask(onClosed), [onClosed]);
  useLayoutEffect(() => void (is_gone && queueMicrotask(close)), [is_gone, close]);
  if (!topic) return null;

  const others = topics.filter((one) => one !== topic && one.category === topic.category),
    target = others.find((one) => one.id === into);
  const save = () => {
    if (target) void session.join(topic, target);
    else if (typed !== null && typed.trim() !== topic.text) void session.rename(topic, typed.trim());
  };
  return (
    <Dialog
      name="topic"
      title={`${t('board_topic')} · ${t('ideas', { n: topic.count })}`}
      submit="save-topic"
      actions={[{ act: 'save-topic', label: t(target ? 'board_join' : 'save'), tone: 'act', run: save }]}
    >
      {takesWording(item) && (
        <TextField
          name="topic-title"
          label={t('board_title')}
          autofocus
          data-select-text
          disabled={!!target}
          maxlength={TEXT_LENGTH_MAX}
          value={target?.text ?? typed ?? topic.text}
          onChange={setTyped}
        />
      )}
      {others.length > 0 && (
        <SelectField
          name="topic-join"
          label={t('board_join_to')}
          value={into}
          options={[{ id: '', text: t('board_keep_apart') }, ...others].map((one) => [one.id, one.text])}
          onChange={setInto}
        />
      )}
      <ul class="sorting-members" ref={list} tabindex={-1}>
        {topic.ideas.map((idea) => (
          <li key={idea.term} data-term={idea.term}>
            <p>
              <IdeaText idea={idea} session={session} />
            </p>
            <Button
              act="sort-part-text"
              label={t('board_take_out')}
              tone="quiet"
              run={() => [list.current?.focus({ preventScroll: true }), session.takeOut(topic, idea)]}
            />
            <IconButton
              act="sort-cover"
              icon="hidden"
              label={t('sort_cover', { text: idea.text })}
              run={() => [list.current?.focus({ preventScroll: true }), session.hide(DEFAULT_REASON, idea)]}
            />
          </li>
        ))}
      </ul>
      <Status text={news !== old_news && newsText(i18n, news)} />
    </Dialog>
  );
}
