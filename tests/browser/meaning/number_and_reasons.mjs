// A number question and a request for reasons, with what every output must say about them. Neither ranks options.

import { paragraphsOf, unzipped } from '../../plan/word_file.mjs';
import { Desk, Phone, Records, Stage } from '../room/people.mjs';
import { bytes, readSheets } from '../room/taken_home.mjs';
import { slidesIn } from './documents.mjs';

const vote = (id, title, more) => ({ id, kind: 'vote', title, ...more });

/** The quartiles are 6 and 18.5, the median is 11.5, and the mean is far above all of them. */
const ANSWERS = [2, 3, 5, 6, 6, 9, 11.5, 12, 15, 18.5, 24, 30, 4321];
const REASONS = [
  ...Array(3).fill(['for:lab', 'Buyers ask for a test report']),
  ['against:lab', 'The fees may be too high'],
  ['for:lab', 'An insult'],
];

const SUBJECTS = {
  size: {
    says: [/Median\W*11\.5\W*employees/i, /middle half answered from 6 to 18\.5[^]*?Answers: 13/, /or more/],
    never: /4,?321|Adopted/,
  },
  why: {
    says: [/\bFor\b[^]*Concern/, /Buyers ask for a test report[^]*The fees may be too high/, /not votes/],
    never: /insult|for:lab|against:lab/,
  },
};

/** @param {import('../../gallery/workshop.mjs').Workshop} workshop */
async function holdBoth(workshop) {
  const options = ['Laboratory', 'Brand'].map((text) => ({ id: text.slice(0, 3).toLowerCase(), text })),
    unit = [{ id: 'unit', text: 'employees' }],
    request = { role: 'reasons', as: 'cards', secrecy: 'secret', params: { reasons: { vote: 'first' } } };
  await workshop.hold(
    vote('size', 'How many people do you employ?', { method: 'number', options: unit, params: { decimals: 1 } }),
    ANSWERS.map((answer) => ({ number: String(answer) })),
    'closed',
  );
  await workshop.hold(
    vote('first', 'What comes first?', { method: 'approval', role: 'priorities', options }),
    Array(6).fill({ approve: ['lab'] }),
    'closed',
  );
  await workshop.hold(
    vote('why', 'Why?', { method: 'words', ...request }),
    REASONS.map(([category, text]) => ({ words: [text], categories: [category] })),
    'closed',
  );
  await workshop.act('cover', { item: 'why', word: 'for:lab An insult', text: 'Sample reason' });
  for (const item of ['size', 'first', 'why']) await workshop.act('reveal', { item });
}

function faultsIn(output, id, text, { says, never } = SUBJECTS[id]) {
  const plain = text.replace(/\p{Cf}/gu, '');
  return [
    ...says.filter((pattern) => !pattern.test(plain)).map((pattern) => `${output}, ${id}: lacks ${pattern}`),
    ...(never.test(plain) ? [`${output}, ${id}: has "${never.exec(plain)[0]}"`] : []),
  ];
}

async function documentFaults(server, page) {
  const download = async (name) => (await bytes(server, `${name}?lang=en`)).body,
    word = paragraphsOf(String(unzipped(await download('minutes.docx')).get('word/document.xml'))),
    results = (await readSheets(await download('log.xlsx'))).find(({ sheet }) => sheet === 'Results').data;
  await page.raw.setContent(String(await download('report.html')));
  const texts = {
    report: await page.eval(() => document.body.innerText),
    Word: word.map(({ text }) => text).join('\n'),
    PowerPoint: slidesIn(await download('slides.pptx'))
      .flatMap(({ lines, charts }) => [...lines, ...charts])
      .join('\n'),
  };
  const size = { ...SUBJECTS.size, never: /4,?321/ }; // another vote in the document has adopted something
  return [
    ...Object.entries(texts).flatMap(([output, text]) => [
      // The strategy lists a poll without its chart.
      ...faultsIn(output, 'size', text, output === 'Word' ? { ...size, says: size.says.slice(0, 2) } : size),
      ...faultsIn(output, 'why', text),
    ]),
    ...faultsIn('workbook', 'why', results.flat().join(' '), {
      ...SUBJECTS.why,
      says: [/Laboratory · Concerns: The fees/],
    }),
    ...faultsIn('workbook', 'size', results.flat().join(' '), { ...size, says: [/11\.5/, /18\.5/, /or more/] }),
  ];
}

/** @param {any} context @param {import('../../gallery/workshop.mjs').Workshop} workshop @returns {Promise<string[]>} */
export async function numberAndReasonsMismatches(context, workshop) {
  await holdBoth(workshop);
  const { server } = workshop,
    found = await documentFaults(server, await context.page()),
    [stage, phone, desk, records] = await Promise.all(
      [Stage, Phone, Desk, Records].map((page) => page.open(context, server)),
    );
  await Promise.all([phone, desk, records].map((person) => person.setsLanguage('en')));
  await desk.switchesTo('results');
  for (const [id, first] of Object.entries({ size: 'middle half', why: 'Buyers ask' })) {
    await workshop.act('show', { item: id, view: 'item', lang: 'en' });
    await desk.selects(id);
    const places = [
      ['projector', stage, '#scene'],
      ['phone', phone, '[data-view="results"]'],
      ...(id === 'size'
        ? [
            ['console', desk, '.results-main'],
            ['results page', records, 'article[data-item="size"]'],
          ]
        : []),
    ];
    for (const [output, person, selector] of places) {
      const text = await person.sees(
        `the ${output} shows ${id}`,
        (where, wanted) => {
          const shown = document.querySelector(where)?.textContent ?? '';
          return shown.includes(wanted) && document.querySelector(where).innerText;
        },
        selector,
        first,
      );
      found.push(...faultsIn(output, id, text));
    }
  }
  return found;
}
