// A day that ends with a strategy, with all that goes otherwise than planned: a table that wrote nothing, one whose theme no vote gave, a
// project without a leader, a question on which nobody voted, and texts that are made to do harm.

import { Facilitator, Voter } from '../support/client.mjs';
import { request } from '../support/http.mjs';
import { Server } from '../support/server.mjs';
import { until } from '../support/until.mjs';

/** Markup, a formula, a turn of the direction, signs beyond the first plane, and a word that no line can break. */
export const hostile = {
  markup: '<img src=x onerror=alert(1)> & "Söhne"',
  formula: '=1+1',
  turned: 'abc \u202Edcba\u202C (مثال)',
  emoji: '👩🏽‍🔧🇵🇸',
  long: 'ط'.repeat(120),
};

export const letterhead = {
  host: { ar: 'تجمع الجلود (عيّنة)', en: 'Leather cluster (sample)', fr: 'Filière cuir (exemple)' },
  place: { ar: 'الخليل', en: 'Hebron', fr: 'Hébron' },
  signs: [
    { ar: 'عن التجمع', en: 'For the cluster', fr: 'Pour la filière' },
    { ar: 'عن الوزارة', en: 'For the ministry' },
  ],
};

const agenda = {
  sawt: 1,
  sample: true,
  title: { ar: 'يوم استراتيجية الجلود', en: 'Leather strategy day', fr: 'Journée stratégique du cuir' },
  languages: ['ar', 'en', 'fr'],
  items: [
    {
      id: 'swot',
      kind: 'swot',
      title: { ar: 'أين نقف؟', en: 'Where do we stand?', fr: 'Où en sommes-nous ?' },
      lines: {
        weaknesses: [
          { id: 'w1', text: { ar: 'لا أحد يفحص الجلود', en: 'Nobody tests leather', fr: 'Personne ne teste le cuir' } },
          { id: 'w2', text: { ar: 'الآلات قديمة', en: 'The machines are old', fr: 'Les machines sont vieilles' } },
        ],
        threats: [{ id: 't1', text: { ar: 'استيراد رخيص', en: 'Cheap imports', fr: 'Importations bon marché' } }],
      },
    },
    {
      id: 'ideas',
      kind: 'vote',
      title: { ar: 'ما الذي ينقصنا؟', en: 'What do we lack?', fr: 'Que nous manque-t-il ?' },
      method: 'words',
      as: 'cards',
      params: { max_words: 3 },
    },
    {
      id: 'monthly',
      kind: 'vote',
      title: { ar: 'هل نلتقي كل شهر؟', en: 'Do we meet every month?', fr: 'Nous voyons-nous chaque mois ?' },
      method: 'plurality',
      options: [
        { id: 'yes', text: { ar: 'نعم', en: 'Yes', fr: 'Oui' } },
        { id: 'no', text: { ar: 'لا', en: 'No', fr: 'Non' } },
      ],
    },
  ],
};

const themes = {
  lab: { ar: 'مختبر فحص', en: 'Testing laboratory', fr: 'Laboratoire d’essais' },
  school: { ar: 'تدريب الشباب', en: 'Training the young', fr: 'Formation des jeunes' },
  water: { ar: 'معالجة المياه', en: 'Water treatment', fr: 'Traitement de l’eau' },
  shop: { ar: 'متجر مشترك', en: 'A common shop', fr: 'Une boutique commune' },
  fair: { ar: 'معرض سنوي', en: 'A yearly fair', fr: 'Un salon annuel' },
};
const from = (item, ...options) => [{ item, round: 1, options }];

const priorities = {
  id: 'priorities',
  kind: 'vote',
  title: { ar: 'أولوياتنا', en: 'Our priorities', fr: 'Nos priorités' },
  method: 'dots',
  params: { dots: 5, seats: 3 },
  options: [
    { id: 'lab', text: themes.lab, answers: ['w1'], from: from('ideas', 'مختبر فحص', 'فحص الجلود') },
    { id: 'school', text: themes.school, from: from('ideas', 'تدريب') },
    { id: 'water', text: themes.water },
    { id: 'shop', text: themes.shop },
  ],
};

const tables = {
  id: 'tables',
  kind: 'vote',
  title: { ar: 'ماذا ستفعل كل طاولة؟', en: 'What will each table do?', fr: 'Que fera chaque table ?' },
  method: 'sheets',
  params: { each: 3, costs: [10000, 50000, 250000], money: 'EUR' },
  options: [
    ...['lab', 'lab', 'school', 'water'].map((id, at) => ({
      id: String(at + 1),
      text: themes[id],
      from: from('priorities', id),
    })),
    { id: '5', text: themes.fair },
  ],
};

/** What the tables hand in; the third one writes nothing. */
export const written = {
  1: [
    {
      what: 'شراء جهاز فحص',
      lead: 'اتحاد الصناعات (مثال)',
      with: 'الوزارة (مثال)',
      step: 'ثلاثة عروض أسعار',
      by: '2027-01-15',
      cost: 'b',
      sign: 'أول شهادة فحص',
    },
    { what: 'Quality label', step: 'A draft', cost: 'a' },
  ],
  2: [
    { what: hostile.markup, lead: hostile.formula, with: hostile.emoji, step: hostile.long, by: '2027-03', cost: 'd' },
  ],
  4: [
    {
      what: hostile.turned,
      lead: 'Une école (exemple)',
      step: 'Mesurer',
      by: '2027-02',
      cost: 'c',
      sign: hostile.formula,
    },
  ],
  5: [{ what: 'حجز القاعة' }],
};

const chosenFrom = (id, title, options, more) => ({ id, kind: 'vote', title, method: 'approval', ...more, options });

export class StrategyDay {
  /** @param {import('node:test').TestContext} t @param {object} [more] members of the agenda @param {(string | null)[]} [groups] of each participant */
  static async open(t, more, groups = Array(5).fill(null)) {
    const day = new StrategyDay();
    day.running = await Server.start({ ...agenda, ...more });
    t.after(() => day.running.stop());
    day.desk = await Facilitator.open(day.running);
    t.after(() => day.desk.close());
    day.hall = groups.map((group) => new Voter(day.running, group));
    t.after(() => day.hall.forEach((voter) => voter.stop()));
    await Promise.all(day.hall.map((voter) => voter.start()));
    return day;
  }

  /** A vote from its opening to its result on the wall. @param {string} item @param {object[]} ballots one for each voter who votes @param {number} [round] */
  async holds(item, ballots, round = 1) {
    await this.desk.act('open', { item });
    const casts = ballots.map(async (ballot, at) => {
      const voter = this.hall[at],
        id = voter.cast(item, ballot, { round }),
        refusal = () => voter.refusals.find((each) => each.id === id && !each.retry);
      await until(`a ballot in ${item} is answered`, () => voter.receipts.has(id) || refusal(), { timeoutMs: 60_000 });
      if (refusal()) throw new Error(`${JSON.stringify(ballot)} was refused in ${item}: ${refusal().text}`);
    });
    await Promise.all([...casts, ...this.hall.map((voter) => voter.settled())]);
    for (const act of ['close', 'reveal']) await this.desk.act(act, { item });
  }

  add = (what, after) => this.desk.act('add', { what, after });

  async findsPriorities() {
    const ideas = [['مختبر فحص', 'تدريب'], ['فحص الجلود'], ['شعار مشترك'], ['مختبر فحص'], [hostile.markup]];
    await this.holds(
      'ideas',
      ideas.map((words) => ({ words })),
    );
    await this.holds('monthly', []);
    await this.add(priorities, 'monthly');
    const points = [
      { lab: 3, school: 2 },
      { lab: 3, water: 2 },
      { school: 3, lab: 1, shop: 1 },
      { water: 2, school: 3 },
      { lab: 2, shop: 1 },
    ];
    await this.holds(
      'priorities',
      points.map((one) => ({ points: one })),
    );
  }

  async sitsAtTables() {
    await this.add(tables, 'priorities');
    await this.holds(
      'tables',
      Object.entries(written).map(([table, sheets]) => ({ table, after: 0, sheets })),
    );
  }

  /** The room chooses projects, and people say by name which one they help with. */
  async chooses() {
    const projects = ['1-1', '2-1', '4-1'].map((id) => {
      const [table, place] = id.split('-');
      return { id: `p${table}`, text: written[table][place - 1].what, from: from('tables', id) };
    });
    const first = { ar: 'بأي مشاريع نبدأ؟', en: 'Which projects come first?', fr: 'Par quels projets commencer ?' };
    await this.add(chosenFrom('first', first, projects, { params: { max: 3, seats: 2 } }), 'tables');
    await this.holds(
      'first',
      [['p1', 'p4'], ['p1'], ['p1', 'p4'], ['p4', 'p1', 'p2']].map((approve) => ({ approve })),
    );
    const helpers = { ar: 'في أي مشروع ستساعد؟', en: 'Which one will you help with?', fr: 'Auquel allez-vous aider ?' };
    const chosen = ['p1', 'p4'].map((id) => ({ ...projects.find((one) => one.id === id), from: from('first', id) }));
    await this.add(chosenFrom('helpers', helpers, chosen, { secrecy: 'named', decides: false }), 'first');
    this.hall.forEach((voter, at) => voter.setName(`${at + 1} (عيّنة)`));
    await this.holds(
      'helpers',
      [['p1'], ['p1', 'p4'], ['p1']].map((approve) => ({ approve })),
    );
  }

  async whole() {
    await this.findsPriorities();
    await this.sitsAtTables();
    await this.chooses();
    await this.desk.act('show', { view: 'plan' });
  }

  /** @param {string} name such as `strategy.docx?lang=ar` @returns {Promise<Buffer>} */
  async file(name) {
    const answer = await request(this.running, `/api/workshops/${this.running.code}/${name}`, {
      key: this.running.keys.organiser,
    });
    if (!answer.ok) throw new Error(`${name}: ${answer.status} ${await answer.text()}`);
    return Buffer.from(await answer.arrayBuffer());
  }
}
