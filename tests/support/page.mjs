// A client that keeps its state as a page does.

import { empty, reduce } from '../../web/shared/store.js';
import { Connection } from './client.mjs';

export class Page {
  static async open(workshop, hello) {
    const page = Object.assign(new Page(), { hello, state: empty, connection: await Connection.open(workshop) });
    page.connection.onMessage = (message) => (page.state = reduce(page.state, message));
    await page.reload();
    return page;
  }

  /** Replaces the state that the messages have built with the one that a fresh page gets. */
  async reload() {
    this.connection.send({ type: 'hello', lang: 'en', ...this.hello });
    const welcome = await this.connection.next(({ type }) => type === 'welcome');
    if (welcome.you?.token) this.hello = { ...this.hello, token: welcome.you.token };
    return (this.state = reduce(empty, welcome));
  }

  close() {
    this.connection.socket.terminate();
  }
}
