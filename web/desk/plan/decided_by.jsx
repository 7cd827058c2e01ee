// Who decided a revision. The field is optional, and suggests the last answer.

import { useMemo } from 'preact/hooks';
import { randomId } from '../../shared/random_id.js';
import { TextField } from '../components/fields.jsx';
import { useKeptText, usePlan } from './context.js';
import { readTyped, validValue } from './typed_value.js';

const LAST = 'last decided by';

/** @param {string} id under which the browser keeps the text */
export function useDecidedBy(id) {
  const { i18n, store, register } = usePlan(),
    [text, setText] = useKeptText(`decided by ${id}`);
  return {
    text,
    setText,
    /** As the member of a command. Throws if the text is too long. */
    read: () => validValue(readTyped(i18n, 'line', text, register)) || undefined,
    /** Call it once the revision is saved. */
    remember() {
      if (text.trim()) store.storage.set(LAST, text.trim());
      setText('');
    },
  };
}

/** @param {Pick<ReturnType<typeof useDecidedBy>, 'text' | 'setText'>} props */
export function DecidedByField({ text, setText }) {
  const { t, store } = usePlan(),
    list = useMemo(randomId, []),
    last = store.storage.get(LAST);
  return (
    <div class="plan-wide">
      <TextField
        name="revision-decided-by"
        label={t('strategy_decided_by_field')}
        list={list}
        value={text}
        onChange={setText}
      />
      <datalist id={list}>{last && <option value={last} />}</datalist>
    </div>
  );
}
