// What the sample's organisers add to its plan. All of it is invented.

export const text = (line) => Object.fromEntries(line.split(' | ').map((words, at) => [['ar', 'en', 'fr'][at], words]));

const MEMBERS = text('أعضاء التجمع | Cluster members | Membres du cluster'),
  CHAMBER = text('غرفة التجارة | Chamber of commerce | Chambre de commerce'),
  AGENCY = text('وكالة تنمية (عيّنة) | Development agency (sample) | Agence de développement (exemple)'),
  SURVEY = text('المسح السنوي للأعضاء | Yearly survey of members | Enquête annuelle auprès des membres'),
  REPORTS = text('تقارير المشروع | Project reports | Rapports du projet');

/** @param {number} year the strategy's first */
function contentFrom(year) {
  const indicator = (name, baseline, target, source) => ({
    ...{ 'indicator/1/name': text(name), 'indicator/1/source': source },
    ...{ 'indicator/1/baseline': String(baseline), 'indicator/1/baseline_date': String(year - 1) },
    ...{ 'indicator/1/target': String(target), 'indicator/1/target_date': String(year + 2) },
  });
  const objective = (description, measure, risk) => ({ description: text(description), ...measure, risks: text(risk) });
  const project = (month, [name, target, due], ...funding) => ({
    start: `${year}-${month}`,
    'indicator/0/baseline_date': String(year - 1),
    ...{ 'indicator/0/name': text(name), 'indicator/0/baseline': '0', 'indicator/0/target': String(target) },
    ...{ 'indicator/0/target_date': String(year + due), 'indicator/0/source': REPORTS },
    ...Object.fromEntries(
      funding.flatMap(([source, amount], at) => [
        [`funding/${at}/name`, source],
        [`funding/${at}/amount`, String(amount)],
        [`funding/${at}/committed`, source === AGENCY ? 'off' : 'on'],
      ]),
    ),
  });
  return {
    strategy: {
      vision: text(
        'أن تُعرف أحذية الخليل بجودتها المفحوصة وتُباع في عشرة بلدان. | Hebron’s shoes are known for tested quality, and sold in ten countries. | Les chaussures d’Hébron sont reconnues pour leur qualité testée et vendues dans dix pays.',
      ),
      ...{ start: String(year), end: String(year + 2) },
      background: [
        text(
          'هذه الخطة عيّنة، وكل أرقامها متخيَّلة. | This plan is a sample, and all of its figures are invented. | Ce plan est un exemple, et tous ses chiffres sont inventés.',
        ),
        text(
          'يضم التجمع مدابغ ومصانع وموردين ومعارض، معظمها منشآت عائلية صغيرة. وقد خسرت جزءًا من سوقها أمام الواردات الرخيصة، ولا تستطيع أي منها وحدها تحمّل كلفة الفحص أو التصميم أو التسويق. | The cluster has tanneries, factories, suppliers and showrooms, most of them small family businesses. They have lost part of their market to cheap imports, and none can pay for testing, design or marketing alone. | Le cluster réunit des tanneries, des usines, des fournisseurs et des magasins, pour la plupart de petites entreprises familiales. Elles ont perdu une part de leur marché face aux importations bon marché, et aucune ne peut financer seule les essais, le design ou le marketing.',
        ),
      ],
      governance: [
        text(
          'تقود الاستراتيجية لجنة توجيهية فيها عضو من كل فئة. | A steering committee with one member from each group leads the strategy. | Un comité de pilotage, avec un membre de chaque groupe, dirige la stratégie.',
        ),
        text(
          'تراجع اللجنة المشاريع والإنفاق كل ثلاثة أشهر. | The committee reviews the projects and their spending every three months. | Le comité examine les projets et leurs dépenses tous les trois mois.',
        ),
      ],
      ...indicator('بلدان التصدير | Export countries | Pays d’exportation', 3, 10, SURVEY),
      risks: text('تبقى طرق التصدير مفتوحة. | Export routes stay open. | Les voies d’exportation restent ouvertes.'),
    },
    1: objective(
      'تفحص المصانع منتجاتها محليًا وفق ما يطلبه المشترون. | Factories test their products locally, to the standards that buyers ask for. | Les usines testent leurs produits sur place, selon les normes des acheteurs.',
      indicator(
        'مصانع لديها تقرير فحص | Factories with a test report | Usines ayant un rapport d’essai',
        2,
        30,
        SURVEY,
      ),
      'قد لا تقدر الورش الصغيرة على الرسوم. | Small workshops may not afford the fees. | Les petits ateliers pourraient ne pas pouvoir payer les frais.',
    ),
    1.1: project('03', ['الفحوص في السنة | Tests a year | Essais par an', 200, 1], [CHAMBER, 30000], [AGENCY, 60000]),
    1.2: project(
      '01',
      ['ورش تستخدم الدليل | Workshops that use the guide | Ateliers utilisant le guide', 50, 0],
      [MEMBERS, 12000],
    ),
    2: objective(
      'يتعلم الشباب الحرفة قبل تقاعد أمهر عمالها. | Young people learn the trade before its most skilled workers retire. | Les jeunes apprennent le métier avant la retraite des ouvriers les plus qualifiés.',
      indicator(
        'متدربون يعملون في القطاع | Trainees employed in the sector | Stagiaires employés dans le secteur',
        0,
        45,
        SURVEY,
      ),
      'قد يغادر المتدربون طلبًا لأجور أعلى. | Trainees may leave for higher wages. | Les stagiaires pourraient partir pour de meilleurs salaires.',
    ),
    2.1: project(
      '04',
      ['متدربون أتموا الدورة | Trainees who complete the course | Stagiaires ayant terminé le cours', 20, 0],
      [CHAMBER, 15000],
      [AGENCY, 20000],
    ),
    3: objective(
      'تسوّق المصانع معًا تحت اسم واحد. | Factories market together under one name. | Les usines se font connaître ensemble sous un même nom.',
      indicator('مصانع تستخدم العلامة | Factories that use the brand | Usines utilisant la marque', 0, 40, SURVEY),
      'منتج رديء واحد يضر بالعلامة كلها. | One poor product would harm the whole brand. | Un seul mauvais produit nuirait à toute la marque.',
    ),
    3.1: project(
      '02',
      ['بلدان سُجّلت فيها العلامة | Countries where the brand is registered | Pays où la marque est déposée', 3, 0],
      [MEMBERS, 25000],
    ),
    4: objective(
      'تعالج المدابغ مياهها قبل تصريفها. | Tanneries treat their water before they discharge it. | Les tanneries traitent leurs eaux avant de les rejeter.',
      indicator(
        'مدابغ تصرّف مياهها دون معالجة | Tanneries that discharge untreated water | Tanneries rejetant des eaux non traitées',
        12,
        3,
        SURVEY,
      ),
      'تتقاسم المدابغ كلفة التشغيل. | The tanneries share the running costs. | Les tanneries partagent les frais de fonctionnement.',
    ),
    4.1: project(
      '09',
      ['مدابغ موصولة بالوحدة | Tanneries connected to the unit | Tanneries raccordées à l’unité', 4, 1],
      [MEMBERS, 20000],
      [AGENCY, 50000],
    ),
    5: objective(
      'تصمم المصانع نماذجها بدل نسخها. | Factories design their own models instead of copying them. | Les usines créent leurs modèles au lieu de les copier.',
      indicator('نماذج أصلية في السنة | Original models a year | Modèles originaux par an', 15, 120, SURVEY),
      'يثق الأعضاء بأن تصاميمهم تبقى سرية. | Members trust that their designs stay private. | Les membres ont confiance dans la confidentialité de leurs modèles.',
    ),
    5.1: project(
      '06',
      ['مصانع تستخدم الاستوديو | Factories that use the studio | Usines utilisant le studio', 25, 1],
      [CHAMBER, 40000],
    ),
  };
}

/**
 * @param {import('../../web/shared/register_types.d.ts').Objective[]} objectives @param {number} year the strategy's first
 * @returns {{set: Record<string, string>, translations: object}} the fields in Arabic, and their translations
 */
export function samplePlan(objectives, year) {
  const content = contentFrom(year),
    parts = [{ id: 'strategy', number: 'strategy' }, ...objectives.flatMap((one) => [one, ...one.projects])],
    set = {},
    translations = {};
  for (const { id, number } of parts)
    for (const [field, value] of Object.entries(content[number])) {
      const lines = [value].flat();
      set[`${id}:${field}`] = lines.map((line) => line.ar ?? line).join('\n');
      for (const { ar, en, fr } of lines) if (ar) translations[ar] = { en, fr };
    }
  return { set, translations };
}
