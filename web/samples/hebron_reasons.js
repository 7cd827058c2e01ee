// The reasons that the sample workshop's simulated participants give. All of them are invented.

/** @typedef {{topic: string, side: 'for' | 'against', writers: number, text: import('./hebron.js').SampleText}} SampleReason */

/** @param {string} topic @param {SampleReason['side']} side @param {number} writers @param {string[]} texts @returns {SampleReason} */
const reason = (topic, side, writers, ...[ar, en, fr]) => ({ topic, side, writers, text: { ar, en, fr } });

export const REASONS = [
  reason(
    'laboratory',
    'for',
    5,
    'يطلب المشترون في الخارج تقرير فحص، وليس لدينا',
    'Buyers abroad ask for a test report, and we have none',
    'Les acheteurs étrangers exigent un rapport d’essai, et nous n’en avons pas',
  ),
  reason(
    'laboratory',
    'for',
    3,
    'إرسال العينات إلى الخارج يستغرق ستة أسابيع',
    'Sending samples abroad takes six weeks',
    'Envoyer des échantillons à l’étranger prend six semaines',
  ),
  reason(
    'laboratory',
    'against',
    3,
    'قد لا تقدر الورش الصغيرة على الرسوم',
    'Small workshops may not afford the fees',
    'Les petits ateliers risquent de ne pas pouvoir payer',
  ),
  reason(
    'laboratory',
    'against',
    1,
    'من سيديره بعد ثلاث سنوات؟',
    'Who will run it after three years?',
    'Qui le gérera dans trois ans ?',
  ),
  reason(
    'training',
    'for',
    5,
    'أمهر عمالنا يقتربون من التقاعد',
    'Our most skilled workers are close to retirement',
    'Nos ouvriers les plus qualifiés approchent de la retraite',
  ),
  reason(
    'training',
    'for',
    1,
    'لا مدرسة تعلّم مهنتنا',
    'No school teaches our trade',
    'Aucune école n’enseigne notre métier',
  ),
  reason(
    'training',
    'against',
    2,
    'قد يتركنا المتدربون طلبًا لأجر أعلى',
    'Trainees may leave for higher wages',
    'Les apprentis risquent de partir pour un meilleur salaire',
  ),
  reason(
    'brand',
    'for',
    4,
    'لا تقدر ورشة وحدها على كلفة الإعلان',
    'No workshop can afford to advertise alone',
    'Aucun atelier ne peut financer seul sa publicité',
  ),
  reason(
    'brand',
    'against',
    3,
    'منتج رديء واحد يضرّ بنا جميعًا',
    'One poor product would harm us all',
    'Un seul mauvais produit nous nuirait à tous',
  ),
  reason(
    'design',
    'for',
    4,
    'نقلّد الموديلات فنتأخر موسمًا',
    'We copy models, so we are a season late',
    'Nous copions les modèles, avec une saison de retard',
  ),
  reason(
    'design',
    'against',
    2,
    'سيرى المنافسون تصاميمنا',
    'Competitors would see our designs',
    'Les concurrents verraient nos modèles',
  ),
  reason(
    'wastewater',
    'for',
    4,
    'بدون معالجة قد تُغلق المدابغ',
    'Without treatment, the tanneries may be closed',
    'Sans traitement, les tanneries risquent la fermeture',
  ),
  reason('wastewater', 'against', 3, 'كلفة التشغيل مرتفعة', 'It is expensive to run', 'Son exploitation coûte cher'),
];
