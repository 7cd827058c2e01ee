// The Plan mode of a review, which has no plan of its own. It leads to the plan that is being reviewed.

import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { ErrorText } from '../components/text.jsx';
import { createAdminApi, openWorkshop } from '../start/admin_api.js';
import { savedHome } from '../start/home.js';
import { useTask } from './context.js';

/** @param {{code: string}} props */
export function ReviewedPlan({ code }) {
  const { t, i18n } = useDesk(),
    { problem, run } = useTask();
  async function open() {
    const home = savedHome(),
      plan = home && (await createAdminApi(i18n, home.key).list()).find((one) => one.code === code);
    if (!plan) throw new Error(t('strategy_review_needs_start_page'));
    openWorkshop(plan, '?mode=plan&section=reviews');
  }
  return (
    <main class="plan-waiting">
      <div class="blank stack">
        <p>{t('strategy_review_no_plan')}</p>
        <Button act="open-reviewed-plan" tone="act" label={t('strategy_review_open_plan')} run={() => run(open)} />
        <ErrorText>{problem}</ErrorText>
      </div>
    </main>
  );
}
