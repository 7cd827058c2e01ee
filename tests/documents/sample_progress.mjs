// The approval of the sample's plan, and the two reports of its first year. All of it is invented.

import { changesOf, readRegister, record } from '../plan/register.mjs';
import { text } from './sample_plan.mjs';

const TEXTS = {
  body: text('اللجنة التوجيهية (عيّنة) | the steering committee (sample) | le comité de pilotage (exemple)'),
  tender: text(
    'جاء أدنى عطاء أعلى من التقدير | The lowest tender was above the estimate | L’offre la plus basse dépassait l’estimation',
  ),
  grant: text('وُقّعت اتفاقية المنحة | The grant agreement was signed | La convention de subvention a été signée'),
  reach: text(
    'أغلقت ورش كثيرة في الصيف | Many workshops closed for the summer | Beaucoup d’ateliers ont fermé pendant l’été',
  ),
  opened: text(
    'افتُتح المختبر في تشرين الثاني. | The laboratory opened in November. | Le laboratoire a ouvert en novembre.',
  ),
  registry: text(
    'ننتظر ردّ مكتبَي تسجيل. | Two registries have not answered yet. | Deux registres n’ont pas encore répondu.',
  ),
  first: text(
    'هذا التقرير عيّنة. صدر دليل الجودة وبدأت الدورة، وطُرح عطاء أجهزة المختبر. | This report is a sample. The quality guide is out, the course has begun, and the laboratory’s equipment is out to tender. | Ce rapport est un exemple. Le guide qualité est paru, le cours a commencé et l’appel d’offres du laboratoire est lancé.',
  ),
  second: text(
    'هذا التقرير عيّنة. انتهت الدورة وافتُتح المختبر بكلفة أعلى من المعتمدة. تأخر تسجيل العلامة، ووصل الدليل إلى ورش أقل مما خُطط له. | This report is a sample. The course has ended, and the laboratory is open, at a higher cost than approved. The brand’s registration is late, and the guide has reached fewer workshops than planned. | Ce rapport est un exemple. Le cours est terminé et le laboratoire est ouvert, pour un coût supérieur à celui approuvé. Le dépôt de la marque est en retard, et le guide a touché moins d’ateliers que prévu.',
  ),
};

/** @param {import('../plan/strategy_day.mjs').StrategyDay} day @param {import('../support/calendar.mjs').Calendar} calendar @param {number} year the strategy's first */
export async function recordSampleProgress(day, calendar, year) {
  const { objectives } = await readRegister(day.running),
    ids = Object.fromEntries(objectives.flatMap((one) => [one, ...one.projects]).map(({ number, id }) => [number, id])),
    send = (set) => record(day.running, set),
    set = (number, place, values, why) =>
      send({ changes: changesOf({ subject: ids[number], ...place }, values), ...why });

  /** @param {Record<string, object>} projects by number @param {Record<string, object>} readings likewise */
  async function report(number, from, key, narrative, projects, readings) {
    for (const [of, values] of Object.entries(projects)) await set(of, { key }, values);
    for (const [of, values] of Object.entries(readings))
      await set(of, { key, indicator: of.includes('.') ? '0' : '1' }, values);
    await send({ changes: changesOf({ subject: 'strategy', key }, { narrative: narrative.ar }) });
    await send({ issue: { number, from, to: key } });
  }
  const running = (spent) => ({ status: 'in-progress', spent }),
    done = (spent) => ({ status: 'done', spent });

  await day.desk.act('agenda', {
    what: { translations: Object.fromEntries(Object.values(TEXTS).map(({ ar, ...others }) => [ar, others])) },
  });
  await calendar.turnTo(`${year - 1}-12-15`, day);
  await send({ approve: { number: 1, body: TEXTS.body.ar, date: calendar.today } });

  await calendar.turnTo(`${year}-07-09`, day);
  for (const number of ['1.1', '2.1'])
    await set(number, { funding: '1' }, { committed: 'on' }, { from: `${year}-03-01`, reason: TEXTS.grant.ar });
  await report(
    1,
    `${year}-01-01`,
    `${year}-06-30`,
    TEXTS.first,
    { 1.1: running('9000'), 1.2: done('11500'), 2.1: running('16000'), 3.1: running('7000'), 5.1: running('2000') },
    { 1: { reading: '3' }, 1.2: { reading: '18' }, 2.1: { reading: '0' }, 3.1: { reading: '0' } },
  );

  await calendar.turnTo(`${year}-12-31`, day);
  const tender = { from: `${year}-08-03`, reason: TEXTS.tender.ar, decided_by: TEXTS.body.ar };
  await set('1.1', {}, { cost: '104000' }, tender);
  await set('1.1', { funding: '0' }, { amount: '44000' }, tender);
  await set('1.2', { indicator: '0', key: '0' }, { target: '35' }, { from: `${year}-09-14`, reason: TEXTS.reach.ar });
  await report(
    2,
    `${year}-07-01`,
    `${year}-12-31`,
    TEXTS.second,
    {
      1.1: { ...done('103000'), news: TEXTS.opened.ar },
      2.1: done('33000'),
      3.1: { spent: '15000', news: TEXTS.registry.ar },
      4.1: running('12000'),
      5.1: { spent: '27000' },
    },
    { 1: { reading: '11' }, 1.2: { reading: '41' }, 2.1: { reading: '22', women: '9' }, 3.1: { reading: '1' } },
  );
}
