// Sample content for every kind of field of a plan, whatever its objectives.

const indicator = (id, number) => ({
  [`indicator/${id}/name`]: `Sample indicator ${number}`,
  [`indicator/${id}/unit`]: 'firms',
  [`indicator/${id}/baseline`]: '2',
  [`indicator/${id}/baseline_date`]: '2026',
  [`indicator/${id}/target`]: '30',
  [`indicator/${id}/target_date`]: '2029-06',
  [`indicator/${id}/source`]: 'Sample survey',
  [`indicator/${id}/reading/2026-12`]: '9',
});
const details = (number) => ({
  description: `Sample description ${number}`,
  risks: `- Sample risk ${number}\n- خطر (عيّنة)`,
  ...indicator(1, number),
});
const under = (subject, fields) => Object.entries(fields).map(([name, value]) => [`${subject}:${name}`, value]);

/** @param {import('../../web/shared/register_types.d.ts').Objective[]} objectives @returns {Record<string, string>} */
export const fullPlan = (objectives) =>
  Object.fromEntries([
    ...under('strategy', {
      vision: 'Sample vision',
      start: '2027',
      end: '2029',
      background: 'Sample background',
      governance: 'Sample governance',
      ...details(0),
    }),
    ...objectives.flatMap(({ id, number, projects }) => [
      ...under(id, details(number)),
      ...projects.flatMap((project) =>
        under(project.id, {
          start: '2027-02',
          'funding/1/name': 'Sample fund',
          'funding/1/amount': '5000',
          ...indicator(0, project.number),
        }),
      ),
    ]),
  ]);
