import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { isShown } from '../state/steps.js';
import { QUESTIONS_PANE } from '../state/ui.js';
import { labelWithPending } from './questions_panel.jsx';

/** How far a Q&A slide is. @param {{item: Item}} props */
export function QuestionSlide({ item }) {
  const desk = useDesk(),
    { stage } = desk.state,
    taken = isShown(item, stage) ? (stage.questions_taken ?? 0) : 0;
  return (
    <div class="row qa-slide">
      <p class="soft">{desk.t('qa_slide_progress', { taken, most: item.questions ?? 0 })}</p>
      <Button
        act="qa-manage"
        label={labelWithPending(desk, 'qa_manage')}
        icon="list"
        tone="quiet"
        run={() => desk.change(QUESTIONS_PANE)}
      />
    </div>
  );
}
