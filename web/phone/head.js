// The first lines of the page, in a form that any browser reads. One that is too old for the rest goes to the plain form at once; all
// others open the socket while the page is still coming. The test admits exactly the versions in build/browsers.mjs.
/* eslint-disable no-var */

var page = /** @type {any} */ (self);
page.parts = {};
// A page that the network has cut short has no script, or only a part of it.
document.onreadystatechange = function () {
  if (!document.getElementById('floor')) setTimeout(location.reload.bind(location), 2000);
};
if (!page.BigInt || !CSS.supports('selector(:not(a,b))'))
  location.replace('/plain' + location.pathname + location.search);
else if (/^.\d{6}$/.test(location.pathname)) {
  var query = '?box&' + location.search.slice(1);
  page.begun = new WebSocket('ws' + location.origin.slice(4) + '/ws' + location.pathname + query, 'sawt.1');
  page.begun.said = [];
  page.begun.onmessage = function (/** @type {MessageEvent} */ event) {
    this.said.push(event.data);
  };
}
