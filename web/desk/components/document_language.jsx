// The language in which documents are downloaded.

import { languageName } from '../../shared/language_choice.js';
import { useI18n } from './context.js';
import { SelectField } from './fields.jsx';

/** @param {{languages: readonly string[], value: string, onChange: (lang: string) => void, hint?: string}} props */
export function DocumentLanguage({ languages, ...field }) {
  return (
    <SelectField
      name="document-language"
      label={useI18n().t('file_language')}
      options={languages.map((one) => [one, languageName(one)])}
      {...field}
    />
  );
}
