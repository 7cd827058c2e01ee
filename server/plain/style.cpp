#include "server/plain/style.hpp"

namespace sawt::plain_form {

std::string_view style_sheet() {
    return R"css(*{box-sizing:border-box}
html{scroll-padding-bottom:6em;background:#faf8f4;color:#17212b;-webkit-text-size-adjust:100%}
body{margin:0 auto;max-width:34em;word-wrap:break-word;
font:1.0625em/1.6 Cairo,"Noto Sans Arabic",system-ui,"Segoe UI",Roboto,sans-serif}
header,main,footer,small,header b,.name,.ask,.tick,.card,.button{display:block}
header{min-height:3.4em;border-bottom:1px solid #dcd6ca;font-size:.9em;font-size:min(.9em,20px);
background:#fff no-repeat 96% 12px url("data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' width='32' height='32'%3E%3Cpath fill='%230b5d66' d='M6 3h20a4 4 0 0 1 4 4v13a4 4 0 0 1-4 4H15l-7 6v-6H6a4 4 0 0 1-4-4V7a4 4 0 0 1 4-4z'/%3E%3Cpath stroke='%23fff' stroke-width='3.4' stroke-linecap='round' d='M9 18v-4M16 18V8M23 18v-7'/%3E%3C/svg%3E");
padding:8px 52px 0 12px}
main{padding:12px}
footer{padding:0 12px 2em;text-align:center;font-size:.9em}
a{color:#0b5d66}
header a,footer a,.steps a,.steps b{display:inline-block;max-width:100%;min-width:48px;min-height:48px;padding:12px 8px}
h1,h2{margin:.5em 0;font-size:1.4em;line-height:1.45}
h1{font-size:max(1em,min(1.4em,8vw))}
h2{margin-top:1.4em;font-size:1.1em}
p{margin:.6em 0}
.note,small{white-space:pre-line}
small,.soft{color:#525d68;font-weight:400}
fieldset,legend{min-width:0;width:100%;margin:0;padding:0;border:0}
legend{padding:.3em 0;font-weight:700}
input,select,textarea,button{font:inherit;color:inherit}
:focus{outline:3px solid #0b5d66;outline-offset:2px}
.card,.button{width:100%;min-height:48px;margin:8px 0;padding:11px;border:1px solid #dcd6ca;border-radius:14px;background:#fff;
color:inherit;text-decoration:none}
.button{margin-top:.7em;border-color:#857f70;font-weight:700;text-align:center;cursor:pointer}
.act{border-color:#0b5d66;background:#0b5d66;color:#fff}
.quiet{margin-top:24px;border:0;background:none;color:#525d68;font-weight:400;text-decoration:underline}
form:has(input:checked:not([value=""]),input[placeholder]:not(:placeholder-shown)) .send{position:sticky;bottom:8px;
box-shadow:0 0 0 8px #faf8f4}
.count{font-weight:700}
.pill{display:inline-block;margin:0;padding:.1em .8em;border-radius:1em;background:#f1ede5;font-size:.85em}
.counted,.kept,.refused{padding:11px;border-radius:14px;font-weight:700}
.open,.counted{background:#dff0e4;color:#17683a}
.kept{background:#fbecd3;color:#8f4d00}
.refused{background:#fbe3df;color:#a8231c}
.name{font-weight:700}
.number{display:inline-block;min-width:1.6em;border-radius:1em;background:#f1ede5;text-align:center}
.tick,.cell{position:relative;display:block;cursor:pointer}
.tick input,.cell input{position:absolute;top:50%;right:10px;width:22px;height:22px;margin:-11px 0 0;
accent-color:#0b5d66}
.tick .card{padding-right:40px}
.cell>span{display:block;min-height:48px;margin:4px 0;padding:11px 40px 11px 6px;border-radius:8px;background:#f1ede5}
:checked+.card{border-color:#0b5d66;background:#dfeeed}
.cell :checked:not([value=""])+span{background:#dfeeed;box-shadow:inset 0 0 0 2px #0b5d66}
.across{display:table;width:100%;table-layout:fixed}
.across .cell{display:table-cell}
html[dir] .across .cell>span{margin:0 2px;padding:34px 0 4px;text-align:center;white-space:nowrap}
html[dir] .across .cell input{top:19px;right:auto;left:50%;margin-left:-11px}
.row{display:flex;flex-wrap:wrap;align-items:center;justify-content:space-between;gap:0 8px}
.row .name{flex:1 1 8em;max-width:100%}
.given{display:block;max-width:100%}
.ask{margin:.7em 0}
.ask input,.given input,select,textarea{width:100%;min-height:48px;padding:8px;border:1px solid #857f70;border-radius:8px;background:#fff}
.given input{width:4em;text-align:center}
.steps{text-align:center}
.category{margin:-.5em 0 1.4em}
.picture{display:block;max-width:100%;margin-top:.4em;object-fit:contain}
.slip li{padding:.35em 0}
.code{display:block;font:700 1.5em/1.5 monospace,monospace;font-size:min(1.5em,11vw);letter-spacing:.08em;text-align:center}
[dir=ltr] header{padding-right:12px;padding-left:52px;background-position:4% 12px}
[dir=ltr] .tick input,[dir=ltr] .cell input{right:auto;left:10px}
[dir=ltr] .tick .card,[dir=ltr] .cell>span{padding-right:6px;padding-left:40px}
)css";
}

}  // namespace sawt::plain_form
