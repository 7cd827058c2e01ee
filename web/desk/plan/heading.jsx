import { Chip } from '../components/text.jsx';
import { usePlan } from './context.js';
import { SaveStatus } from './unsaved.jsx';
import { versionText } from './wording.js';

/** A section's title, with the approved version and whether everything is saved. @param {{title: string}} props */
export function Heading({ title }) {
  const { i18n, register } = usePlan();
  return (
    <div>
      <div class="plan-head row">
        <h2 id="plan-title">{title}</h2>
        <Chip class="chip-counted" data-part="version" text={register.version && versionText(i18n, register.version)} />
      </div>
      <SaveStatus />
    </div>
  );
}
