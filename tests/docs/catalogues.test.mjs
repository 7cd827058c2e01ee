// The message catalogues survive being opened and saved by translate-toolkit, the library with which Weblate reads files.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { CATALOGUES } from '../../web/words/books.js';
import { parseCatalogue } from '../../web/words/catalogue_file.js';
import { PSEUDO_LANGUAGE } from '../../web/words/pseudo_language.js';
import { top } from '../support/packages.mjs';

/** Gettext's plural rules, which the toolkit uses, have no form for fractions in these languages. They then take the form `many`. */
const WITHOUT_FRACTIONS = ['uk'];

for (const lang of CATALOGUES.filter((one) => one !== PSEUDO_LANGUAGE))
  test(`${lang}.json has the same messages after a round trip`, () => {
    const path = join(top, `web/words/${lang}.json`),
      saved = execFileSync('/usr/bin/python3', [join(top, 'tests/docs/catalogue_round_trip.py'), path, lang]);
    const expected = parseCatalogue(readFileSync(path, 'utf8'));
    if (WITHOUT_FRACTIONS.includes(lang))
      for (const forms of Object.values(expected).flatMap(Object.values)) if (forms.many) forms.other = forms.many;
    assert.deepEqual(parseCatalogue(String(saved)), expected);
  });
