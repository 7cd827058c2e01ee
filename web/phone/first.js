// The first half of the phone's page: all that the first ballot needs, within the 14 KB that a server may send before it has heard from
// the phone again (RFC 6928). The server has put what is open into the page, with the paper of that kind. Here it is laid out and takes
// touches; the second half (phone.js) comes one round trip later, takes over what stands, and sends it.

import { openStorage } from '../shared/storage.js';
import { createBallotView } from './ballot-view.js';
import { createDrafts, keyOf } from './drafts.js';
import { createGroupView, groupIn } from './group-view.js';
import { namespaceOf, page_lang, settings, tablet } from './identity.js';
import { dress, i18n, inVerbsOf, place, say, showHead } from './page.js';

/**
 * What the second half finds. `pressed`: a button that needs the network.
 * @type {{parts: Record<string, any>, workshop?: any, context?: any, group?: ReturnType<typeof createGroupView>, ballot?: ReturnType<typeof createBallotView>, pressed?: HTMLElement}}
 */
export const first = { parts: {} };

function begin() {
  const workshop = JSON.parse(place('now').textContent || 'null'),
    storage = openStorage(namespaceOf(workshop?.code));
  i18n.setWorkshop(workshop);
  i18n.setLang(workshop?.lang ?? page_lang);
  // Whether somebody may vote behind a locked door, with a card, or on the tablet, only the server knows.
  if (!workshop || tablet || ((workshop.locked || workshop.admission === 'cards') && !storage.get('inside'))) return;
  first.workshop = workshop;
  for (const [name, make] of Object.entries(/** @type {any} */ (self).parts))
    make((/** @type {object} */ part) => dress((first.parts[name] = part)));
  const [item] = workshop.items,
    kind = first.parts[item?.form.ballot]?.kindOf(item),
    voting = createDrafts(storage, () => kind);
  const context = (first.context = /** @type {any} */ ({
    i18n: inVerbsOf(() => kind),
    say,
    refresh,
    kindOf: () => kind,
    late: { get: (/** @type {string} */ name) => first.parts[name] },
    session: { storage, voting, greet() {} },
    setGroup(/** @type {string|null} */ id) {
      storage.set(id ? 'group' : 'no_group', id ?? true);
      refresh();
    },
  }));

  function refresh() {
    const group = groupIn(workshop, storage);
    let view;
    if (workshop.groups.length && !group && (workshop.group_required || !storage.get('no_group'))) {
      view = first.group ??= createGroupView(context);
      view.update({ workshop, you: null });
    } else if (kind && !['sent', 'outbox'].some((shelf) => storage.get(shelf)?.[keyOf(item, item.round)])) {
      view = first.ballot ??= createBallotView(context, item);
      view.update(voting.draftOf(item), { ballot: null, tally: null }, {});
      view.touched = () => delete first.pressed; // it was pressed for another ballot
      for (const button of [view.dock.send, view.dock.abstain])
        button.onclick = () => {
          first.pressed = button;
          first.ballot?.answer(['late']);
        };
    }
    if (!view?.root.isConnected) {
      place('main').replaceChildren(view?.root ?? '');
      scrollTo(0, 0);
    }
    showHead(workshop, group?.name);
  }

  if (storage.durable && (settings.get('lang') ?? i18n.lang) === i18n.lang) refresh();
}

queueMicrotask(begin); // when this half has lent what the parts borrow
// A page that the network has cut short could never send.
document.onreadystatechange = () => place('floor') || setTimeout(() => location.reload(), 2000);
