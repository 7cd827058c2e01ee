// Compares a review's decisions with the plan and with those that the plan has recorded. Pure.

/** @import {Decision, Project, Register} from '../../shared/register_types.d.ts' */

/** @param {Decision} a @param {Decision} b */
const isSameDecision = (a, b) =>
  a.review === b.review && a.subject === b.subject && a.check === b.check && a.goes_ahead === b.goes_ahead;

/** @param {Register} register @param {Decision} wanted */
export const recordOf = ({ decisions }, wanted) =>
  decisions.find(({ decision, withdrawn }) => !withdrawn && isSameDecision(decision, wanted));

/** @param {Register} register @param {Decision} decision */
export const projectOf = ({ objectives }, { subject }) =>
  objectives.flatMap(({ projects }) => projects).find(({ id }) => id === subject);

/** A working group that was added to the review by hand belongs to no objective. @param {Decision} decision */
export const canAccept = ({ answers, objective }) => !answers || !!objective;

/** A new project can win a place with few votes. The organisers accept such a one by itself. @param {Decision} decision */
export const lacksMajority = ({ goes_ahead, votes, ballots }) => goes_ahead && ballots > 0 && 2 * votes <= ballots;

/** @param {Project} [project] */
export const isActive = (project) => !!project?.planned && project.status !== 'dropped';

/** What accepting it would mean today. @param {Decision} decision @param {Project} [project] */
export function expectedOutcome({ answers, goes_ahead }, project) {
  if (answers && goes_ahead) return 'joins';
  if (isActive(project)) return goes_ahead ? 'continues' : 'stops';
  return goes_ahead ? 'starts' : 'waits';
}

/** A new proposal that lost does change the plan: it becomes a waiting project. @param {Register} register @param {Decision} decision */
export const changesNothing = (register, decision) =>
  !decision.answers && isActive(projectOf(register, decision)) === decision.goes_ahead;

/**
 * The accepted decisions whose vote was annulled since, or has another result.
 * @param {Register} register @param {string} review its code @param {Decision[]} listed what that review has decided now
 */
export const annulledDecisions = ({ decisions }, review, listed) =>
  decisions.filter(
    ({ decision, accepted, withdrawn }) =>
      decision.review === review && accepted && !withdrawn && !listed.some((one) => isSameDecision(one, decision)),
  );
