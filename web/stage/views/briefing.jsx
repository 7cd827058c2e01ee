import { categoriesOf } from '../../shared/categories.js';
import { isPaperOnly } from '../../shared/paper.js';
import { Heading } from '../components/heading.jsx';
import { UserText } from '../components/user_text.jsx';
import { useProjector } from '../context.js';
import { paperInstructions } from '../paper_instructions.js';

/** Reasons about more options than this leave their names to the phones. */
const NAMED_OPTIONS_MAX = 4;

/**
 * The heading while people answer: the question, its note and its categories.
 * @param {Parameters<typeof Heading>[0]} props
 */
export function Briefing(props) {
  const { i18n } = useProjector();
  const { item } = props.scene,
    instructions = paperInstructions(props.scene, props.state),
    categories =
      item?.params?.reasons && item.reasons && item.reasons.length <= NAMED_OPTIONS_MAX && !isPaperOnly(item)
        ? item.reasons.map(({ id, text }) => ({ id, name: text }))
        : categoriesOf(item);
  return (
    <Heading {...props}>
      {item?.note && (
        <p class="note">
          <UserText words={i18n.pick(item.note)} />
        </p>
      )}
      {instructions.length > 0 && (
        <p class="verdict-note" data-paper-instructions="">
          {instructions.map((key) => i18n.t(key)).join(' · ')}
        </p>
      )}
      {categories.length > 0 && (
        <ul class="category-names">
          {categories.map(({ id, name }) => (
            <li key={id} class="tag">
              <UserText words={i18n.pick(name)} />
            </li>
          ))}
        </ul>
      )}
    </Heading>
  );
}
