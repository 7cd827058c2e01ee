#include "server/plain/style.hpp"

namespace sawt::plain_form {

std::string_view style_sheet() {
    return R"css(*{box-sizing:border-box}
html{background:#faf8f4;color:#17212b;-webkit-text-size-adjust:100%}
body{margin:0 auto;max-width:34em;word-wrap:break-word;word-break:break-word;
font:1.0625em/1.6 Cairo,"Noto Sans Arabic",system-ui,"Segoe UI",Roboto,sans-serif}
header,main,footer,small,header b,.name,.ask,.tick,.card,.button{display:block}
header{min-height:3.4em;border-bottom:1px solid #dcd6ca;font-size:.9em;
background:#fff no-repeat 96% .75em url("data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' width='32' height='32'%3E%3Cpath fill='%230b5d66' d='M6 3h20a4 4 0 0 1 4 4v13a4 4 0 0 1-4 4H15l-7 6v-6H6a4 4 0 0 1-4-4V7a4 4 0 0 1 4-4z'/%3E%3Cpath stroke='%23fff' stroke-width='3.4' stroke-linecap='round' d='M9 18v-4M16 18V8M23 18v-7'/%3E%3C/svg%3E");
padding:.6em 16% .2em 1em}
main{padding:1em}
footer{padding:0 1em 2em;text-align:center;font-size:.9em}
a{color:#0b5d66}
header a,footer a{display:inline-block;padding:.5em}
h1,h2{margin:.5em 0;font-size:1.4em;line-height:1.45}
h2{margin-top:1.4em;font-size:1.1em}
p{margin:.6em 0}
small,.soft{color:#525d68;font-weight:400}
fieldset,legend{min-width:0;width:100%;margin:0;padding:0;border:0}
legend{padding:.3em 0;font-weight:700}
input,select,textarea,button{font:inherit;color:inherit}
:focus{outline:3px solid #0b5d66;outline-offset:2px}
.card,.button{width:100%;margin:.5em 0;padding:.7em;border:1px solid #dcd6ca;border-radius:14px;background:#fff;
color:inherit;text-decoration:none}
.button{margin-top:.7em;border-color:#857f70;font-weight:700;text-align:center;cursor:pointer}
.act{border-color:#0b5d66;background:#0b5d66;color:#fff}
.pill{display:inline-block;margin:0;padding:.1em .8em;border-radius:1em;background:#f1ede5;font-size:.85em}
.counted,.kept,.refused{padding:.7em;border-radius:14px;font-weight:700}
.open,.counted{background:#dff0e4;color:#17683a}
.kept{background:#fbecd3;color:#8f4d00}
.refused{background:#fbe3df;color:#a8231c}
.name{position:relative;min-height:1.9em;padding:.15em 2.4em 0 0;font-weight:700}
.number{position:absolute;top:0;right:0;min-width:1.9em;border-radius:1em;background:#f1ede5;line-height:1.9;
text-align:center}
.tick{position:relative;cursor:pointer}
.tick input,.cell input{width:1.3em;height:1.3em;margin:0;vertical-align:middle;accent-color:#0b5d66}
.tick input{position:absolute;top:50%;left:.8em;margin-top:-.65em}
.tick .card{padding-left:2.6em}
:checked+.card{border-color:#0b5d66;background:#dfeeed}
.cell{display:inline-block;margin:.15em;padding:.5em;border-radius:8px;background:#f1ede5;cursor:pointer}
.row{display:table;width:100%}
.given{display:table-cell;width:32%;vertical-align:middle;text-align:left}
.ask{margin:.7em 0}
.ask input,.given input,select,textarea{width:100%;padding:.5em;border:1px solid #857f70;border-radius:8px;background:#fff}
.given input{width:4em;text-align:center}
.steps{text-align:center}
.steps a,.steps b{display:inline-block;padding:.6em .8em}
.category{margin:-.5em 0 1.4em}
.picture{display:block;max-width:100%;margin-top:.4em;object-fit:contain}
.slip li{padding:.35em 0}
.code{display:block;font:700 1.5em/1.5 monospace,monospace;letter-spacing:.08em;text-align:center}
[dir=ltr] header{padding-right:1em;padding-left:16%;background-position:4% .75em}
[dir=ltr] .name{padding-right:0;padding-left:2.4em}
[dir=ltr] .number{right:auto;left:0}
[dir=ltr] .tick input{right:.8em;left:auto}
[dir=ltr] .tick .card{padding-right:2.6em;padding-left:.7em}
[dir=ltr] .given{text-align:right}
)css";
}

}  // namespace sawt::plain_form
