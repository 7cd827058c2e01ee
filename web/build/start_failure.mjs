// The message that a page shows when its script does not start. The participant's page has a link to its basic version instead.
//
// It is visible in the markup, for browsers with JavaScript off. A script that any browser reads hides it while the page loads, and
// the page's own script removes it as its last step.

/** Runs before the body is drawn. Module scripts have run or failed by DOMContentLoaded. */
export const HIDE_WHILE_LOADING = `(function(c){c.add("loading");addEventListener("DOMContentLoaded",function(){c.remove("loading")})})(document.documentElement.classList)`;

export const REMOVE_MESSAGE = 'document.getElementById("start-failure").remove();';

/** Uses nothing that an old browser lacks, and lies over whatever the script had drawn. */
export const MESSAGE_STYLE = `
  #start-failure { position: fixed; z-index: 1000; top: 0; right: 0; bottom: 0; left: 0; overflow: auto; padding: 24px;
    background: #fff; color: #111; font-size: 20px; line-height: 1.6; text-align: center }
  #start-failure p { max-width: 32em; margin: 24px auto }
  .loading #start-failure { display: none }`;

/** In two languages, because no script is there to choose one. @param {import('./browsers.mjs').Browsers} browsers */
export const messageFor = ({ Safari, iOS, Chrome, Firefox }) => `<div id="start-failure">
<p lang="ar" dir="rtl">تعذّر تشغيل هذه الصفحة. فعّل JavaScript، أو افتحها في أحد هذه المتصفحات أو في إصدار أحدث.</p>
<p lang="en" dir="ltr">This page could not start. Turn on JavaScript, or open it in one of these browsers or a newer version.</p>
<p lang="en" dir="ltr">Safari ${Safari} (iOS ${iOS})<br>Chrome ${Chrome}<br>Firefox ${Firefox}</p>
</div>`;
