// The eventful strategy day of the tests of the plan: a reopening, a runoff, changed working groups and a poll about lunch.

import { eventfulDay } from '../../plan/eventful_day.mjs';

export const hold = async (t) => (await eventfulDay(t)).day;
