// One import of a PDF, from the chosen file to the slides on the agenda. It holds the state that the import dialog shows.
// Nothing is added until every image is stored.

import { sha256 } from '@noble/hashes/sha2.js';

import { toHex } from '../../shared/bytes.js';
import { itemsInOrder } from '../../shared/store.js';
import { randomSuffix } from '../editor/ids.js';
import { afterRunoffs } from '../editor/item_place.js';
import { encodeImage } from '../images/encode.js';
import { currentItem } from '../state/ui.js';
import {
  ITEMS_MAX,
  PAGES_MAX,
  deckName,
  importActs,
  itemsAfterImport,
  missingPages,
  newDeckFollows,
  pagesOf,
} from './decks.js';
import { DeckError, readPdf, renderPages } from './pdf_file.js';

/** @typedef {import('../../shared/wire.js').Image} Image */
/** @typedef {'reading' | 'rendering' | 'idle' | 'uploading' | 'adding'} Phase */

export const NAME_LENGTH_MAX = 100;

export class DeckImport {
  /**
   * @param {Desk} desk
   * @param {File} file
   * @param {string | undefined} replaces the deck that the facilitator asked to replace
   * @param {() => void} onChange
   */
  constructor(desk, file, replaces, onChange) {
    this.desk = desk;
    this.file = file;
    this.onChange = onChange;
    /** @type {Phase} */
    this.phase = 'reading';
    /** Translated; empty while all is well. */
    this.problem = '';
    /** Steps of the current phase. */
    this.progress = { done: 0, total: 0 };
    /** Of the file's pages; 0 until it has opened. */
    this.count = 0;
    this.range = { from: 1, to: 0 };
    /** Whether pages that were deleted from the deck, or never imported, are added. */
    this.adds_omitted = false;
    this.name = file.name
      .replace(/\.pdf$/i, '')
      .trim()
      .slice(0, NAME_LENGTH_MAX);
    /** The deck that receives the pages. */
    this.deck = replaces ?? '';
    /** The id for a new deck. */
    this.new_deck = '';
    /** @type {Map<number, import('../images/encode.js').Encoded>} by page number */
    this.rendered = new Map();
    /** @type {Map<number, Image>} by page number */
    this.uploaded = new Map();
    /** @type {Uint8Array} */
    this.bytes = new Uint8Array();
    this.job = new AbortController();
    this.after = afterRunoffs(desk.state, newDeckFollows(this.items, currentItem(desk.state, desk.ui)));
    /** @type {import('../editor/revision.js').Pick} */
    this.pick = (text) => desk.i18n.pick(text).text;
  }

  get items() {
    return itemsInOrder(this.desk.state);
  }

  /** @returns {{id: string, name: string}[]} the decks on the agenda */
  get decks() {
    const { items } = this;
    const ids = new Set(items.flatMap(({ deck }) => deck ?? []));
    return [...ids].map((id) => ({ id, name: deckName(pagesOf(items, id), this.pick) }));
  }

  /** The page numbers in the range, as far as they can be imported at once. */
  get numbers() {
    const { from, to } = this.range;
    return Array.from({ length: Math.min(to - from + 1, PAGES_MAX) }, (_, at) => from + at).filter(
      (page) => page >= 1 && page <= this.count,
    );
  }

  /** The pages of the range that the deck lacks. A range of nothing but omitted pages asks for them, so they count as appended. */
  get missing() {
    const { numbers } = this;
    const missing = missingPages(this.items, this.deck, numbers);
    return missing.omitted.length === numbers.length ? { omitted: [], appended: numbers } : missing;
  }

  /** The pages of the range that stay off the agenda. */
  get skipped() {
    return this.adds_omitted ? [] : this.missing.omitted;
  }

  /** The selected page numbers. Throws a DeckError if the range cannot be imported. */
  selection() {
    const { from, to } = this.range;
    if (!(from >= 1 && from <= to && to <= this.count)) throw new DeckError('deck_wrong_range', { last: this.count });
    if (to - from >= PAGES_MAX) throw new DeckError('deck_too_many_pages', { count: this.count, most: PAGES_MAX });
    const { skipped } = this;
    const numbers = this.numbers.filter((page) => !skipped.includes(page));
    const excess = itemsAfterImport(this.items, this.deck, numbers, this.count) - ITEMS_MAX;
    if (excess > 0) throw new DeckError('deck_agenda_full', { most: ITEMS_MAX, excess });
    return numbers;
  }

  /** Reads the file and renders all its pages, if they fit. */
  start() {
    return this.run('reading', async (signal) => {
      this.bytes = await readPdf(this.file);
      // The same file gets the same id, so that an interrupted import continues even after a reload.
      const id = `deck-${toHex(sha256(this.bytes)).slice(0, 10)}`;
      const { decks } = this;
      const same = decks.find((deck) => deck.id === id);
      const known = decks.find((deck) => deck.id === this.deck) ?? same ?? decks.find(({ name }) => name === this.name);
      this.new_deck = same ? id + randomSuffix() : id;
      this.deck = known?.id ?? this.new_deck;
      this.name = known?.name ?? this.name;
      await this.render(signal);
    });
  }

  /** Applies a change of range or target, and renders the pages that are still missing. */
  preview() {
    return this.run('rendering', async (signal) => {
      if (this.selection().some((page) => !this.rendered.has(page))) await this.render(signal);
    });
  }

  /** @param {AbortSignal} signal */
  async render(signal) {
    const { openPdf } = await import('./pdf.js').catch(() => {
      throw new DeckError('deck_no_renderer');
    });
    await renderPages(openPdf, this.bytes, {
      signal,
      choose: (count) => {
        if (this.count === 0) this.range = { from: 1, to: count };
        this.count = count;
        const missing = this.selection().filter((page) => !this.rendered.has(page));
        this.enter('rendering', missing.length);
        return missing;
      },
      onPage: (page, canvas) => {
        this.rendered.set(page, encodeImage(canvas, 'slide'));
        this.advance();
      },
    });
  }

  /** Can be called again after a failure. @returns {Promise<boolean>} whether all selected pages are on the agenda */
  save() {
    return this.run('uploading', async (signal) => {
      const numbers = this.selection();
      if (this.name.trim() === '') throw new DeckError('wrong_title');
      if (numbers.some((page) => !this.rendered.has(page))) await this.render(signal);
      this.enter('uploading', numbers.length);
      /** @type {Map<number, Image>} */
      const images = new Map();
      for (const page of numbers) {
        const encoded = /** @type {import('../images/encode.js').Encoded} */ (this.rendered.get(page));
        const image = this.uploaded.get(page) ?? (await this.desk.images.upload(encoded));
        if (signal.aborted) return;
        this.uploaded.set(page, image);
        images.set(page, image);
        this.advance();
      }
      await this.add(images);
    });
  }

  /** Not cancellable, because half a deck is worse than a whole one. @param {Map<number, Image>} images */
  async add(images) {
    const { desk, deck, count, after } = this;
    // Without a connection the console's copy of the agenda may lack pages that were already added.
    if (desk.ui.link.phase !== 'open') throw new DeckError('no_answer');
    this.selection(); // another console may have filled the agenda meanwhile
    const acts = importActs(this.items, { deck, name: this.name.trim(), count, images, after }, this.pick);
    this.enter('adding', 0);
    const answer = await desk.editor.apply(acts);
    if (!answer.done)
      throw new DeckError('deck_interrupted', { cause: answer.text ?? desk.i18n.t('deck_disconnected') });
  }

  cancel() {
    if (this.phase !== 'adding') this.job.abort();
  }

  /**
   * Cancels the previous job, and turns a failure into `problem`.
   * @param {Phase} phase @param {(signal: AbortSignal) => Promise<void>} work @returns {Promise<boolean>} whether it finished
   */
  async run(phase, work) {
    this.job.abort();
    this.job = new AbortController();
    const { signal } = this.job;
    this.problem = '';
    this.enter(phase, 0);
    const error = await work(signal).catch((thrown) => thrown);
    if (signal.aborted) return false;
    if (error) this.problem = error instanceof DeckError ? this.desk.i18n.t(error.key, error.args) : error.message;
    this.enter('idle', 0);
    return !error;
  }

  /** @param {Phase} phase @param {number} total */
  enter(phase, total) {
    this.phase = phase;
    this.progress = { done: 0, total };
    this.onChange();
  }

  advance() {
    this.progress.done += 1;
    this.onChange();
  }
}
