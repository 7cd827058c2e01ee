// What the page says where tables write and nobody votes: the page's key, and the words that take its place.

export const verbs = {
  open: 'tables_open',
  closed: 'tables_closed',
  soon: 'tables_soon',
  result: 'tables_all',
  time_up: 'tables_time_up',
  never_sent: 'tables_unsent',
  unsent: 'tables_unsent',
  kept: 'tables_kept',
  kept_waiting: 'tables_kept',
  kept_long: 'tables_kept_long',
  counted: 'tables_in',
  refused: 'tables_refused',
  refused_closed: 'tables_late',
  mine: 'tables_mine',
  closed_mine: 'tables_closed_mine',
  closed_none: 'tables_closed_none',
  closed_unsent: 'tables_late',
  closed_unsent_change: 'tables_late',
  closed_wait: 'tables_wait',
  missed: 'tables_late',
};
