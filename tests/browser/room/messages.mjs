// What a page in Chromium says and hears on its sockets. Boxes are read where the page turns a text into bytes, and back.

function reportMessages() {
  const { encode } = TextEncoder.prototype,
    { decode } = TextDecoder.prototype;
  TextEncoder.prototype.encode = function (text) {
    if (text?.startsWith('{"type":')) window.reportMessage('sent', text);
    return encode.call(this, text);
  };
  TextDecoder.prototype.decode = function (...input) {
    const text = decode.apply(this, input);
    if (text.startsWith('{')) window.reportMessage('received', text);
    return text;
  };
}

/** Broadcasts in clear are recorded from the page's next socket on. @returns {Promise<{sent: string[], received: string[]}>} */
export async function recordMessages({ raw }) {
  const messages = { sent: [], received: [] };
  raw.on('websocket', (socket) =>
    socket.on('framereceived', ({ payload }) => typeof payload === 'string' && messages.received.push(payload)),
  );
  await raw.exposeFunction('reportMessage', (way, text) => messages[way].push(text));
  await raw.addInitScript(reportMessages);
  await raw.evaluate(reportMessages);
  return messages;
}

/** Until the page is reloaded, its socket loses every message that contains `part`, after the first `count` of them. */
export const loseMessagesAfter = (page, part, count) =>
  page.eval(
    ([wanted, most]) => {
      const { encode } = TextEncoder.prototype,
        { send } = WebSocket.prototype;
      let last = '',
        sent = 0;
      TextEncoder.prototype.encode = function (text) {
        last = text;
        return encode.call(this, text);
      };
      WebSocket.prototype.send = function (box) {
        if (!last.includes(wanted) || ++sent <= most) send.call(this, box);
      };
    },
    [part, count],
  );
