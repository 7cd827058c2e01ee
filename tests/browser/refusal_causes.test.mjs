// The console shows why the server refused a command, in the language that the console has at that moment.

import { test } from 'node:test';

import { books } from '../../web/words/books.js';
import { agendaOf, poll } from '../support/agenda.mjs';
import { Desk } from './room/people.mjs';
import { few } from './room/sampling.mjs';
import { facilitator, inEachEngine, server } from './room/suite.mjs';

inEachEngine(
  'a refused command',
  (place) => {
    test('is explained in Arabic after the console has switched to Arabic, and a refused count stops the close', async (t) => {
      const running = await server(t, agendaOf([poll('one')], { languages: ['en', 'ar'] }));
      await (await facilitator(t, running)).act('open', { item: 'one' });
      const desk = await Desk.open(await place.context(t), running);
      await desk.setsLanguage('en');
      await desk.setsLanguage('ar');
      await desk.presses('hands');
      await desk.page.type('[data-field="hands-a"]', '200000');
      await desk.strikes('Enter');
      await desk.sees(
        'the form has the Arabic cause and nothing else',
        (text) => document.querySelector('.hands [role="alert"]')?.textContent === text,
        books.get('ar').refusals['hands-out-of-range'],
      );

      for (const mode of ['results', 'present']) await desk.switchesTo(mode);
      await desk.presses('close');
      await desk.seesTextIn('.notice-refused', books.get('ar').desk.hands_unsaved);
      await desk.seesStatus('open');
      await desk.click('[data-field="hands-a"][aria-invalid]');
      await desk.page.typeAtCursor('2\n');
      await desk.seesTextIn('.people-line', '2');
      await desk.closes();
    });
  },
  few('chromium'),
);
