// What people type before or after a target to bound it, as regular expressions. The first row that matches counts.

/** @type {[bound: 'at-least' | 'at-most' | 'more-than' | 'less-than', before: string, after: string][]} */
export const BOUNDS = [
  [
    'at-least',
    '>=|≥|at least|not? (?:less|fewer) than|min(?:imum|\\.)?|au moins|al menos|por lo menos|(?:como )?mínimo|على ال[أا]قل|(?:ما )?لا [يت]قل عن',
    '\\+|or more|or higher|at least|minimum|ou plus|au moins|o más|como mínimo|على ال[أا]قل|[أا]و [أا]كثر|ف[أا]كثر|كحد [أا]دنى',
  ],
  [
    'at-most',
    '<=|≤|at most|not? more than|up to|max(?:imum|\\.)?|au plus|(?:como )?máximo|no más de|على ال[أا]كثر|(?:ما )?لا [يت]زيد (?:عن|على)',
    'or less|or fewer|or lower|at most|maximum|ou moins|au plus|o menos|como máximo|على ال[أا]كثر|[أا]و [أا]قل|ف[أا]قل|كحد [أا]قصى',
  ],
  ['more-than', '>|(?:more|greater) than|over|above|plus de|más de|[أا]كثر من|[أا]على من', ''],
  ['less-than', '<|(?:less|fewer) than|under|below|moins de|menos de|[أا]قل من|دون', ''],
];

/** What follows a percentage and names its whole, as in "60% of members". */
export const SHARE_OF = 'of(?: the)?|des?|du|del|من';
