// Asks the facilitator whether to hide an idea that is on the ballot of a vote that has opened.

import { itemsInOrder } from '../../shared/store.js';
import { Banner } from '../components/banner.jsx';
import { useDesk } from '../components/context.js';
import { DEFAULT_REASON } from './hidden_texts.jsx';

/** In the order in which this page first saw them, so that a new request does not move the buttons of another. @type {string[]} */
let order = [];

export function HideRequests() {
  const { t, i18n, state, perform } = useDesk(),
    requests = itemsInOrder(state).flatMap(({ id, hide_requests = [] }) =>
      hide_requests.map((one) => ({ ...one, id, key: `${id}/${one.word}` })),
    ),
    keys = requests.map(({ key }) => key);
  order = [...new Set([...order, ...keys])].filter((key) => keys.includes(key));
  requests.sort((a, b) => order.indexOf(a.key) - order.indexOf(b.key));
  return (
    <>
      {requests.map(({ key, id, word, item, text }) => (
        <Banner
          key={key}
          data-hide-request={word}
          text={t('hide_request', { text: i18n.pick(text).text, title: i18n.pick(state.items[item]?.title).text })}
          list={[
            {
              act: 'decline-hiding',
              label: t('hide_request_no'),
              run: () => perform({ do: 'hide_request', item: id, word, state: 'withdrawn' }),
            },
            {
              act: 'confirm-hiding',
              label: t('hide_request_yes'),
              run: () => perform({ do: 'cover', item: id, word, text: DEFAULT_REASON }),
            },
          ]}
        />
      ))}
    </>
  );
}
