// Lines as people write them for a vote, in letters, spreadsheets and chats. Each is an option as it stands: what looks like numbering,
// a bullet, a cost or a currency in it belongs to its words.

/** @param {string} text */
const lines = (text) => text.trim().split('\n');

export const ARABIC = lines(`
مختبر فحص المواد
مركز تدريب - يطا
مركز تدريب - دورا
مركز تدريب - غزة
قاعة 2
القاعة ٣
المرحلة ٢
24/شباط
25/شباط
3/آذار
الأحد 5/4
5 أيار
١٥ رمضان
خطة 2030
2026
٢٠٢٧
18°م
نعم، بشرط
لا، حاليا
+10%
-10%
١٠٪ خصم
خصم ٢٠٪
ISO 9001
CAD/CAM
Amazon.ae
C++ للمبتدئين
سوق (البلدة القديمة)
(اختياري) زيارة ميدانية
«صُنع في الخليل»
"صوت المدينة"
تطوير الأحذية - المرحلة الأولى
دعم المشاريع الصغيرة: قروض ومنح
ما موعد فتح المعبر
أ. أحمد ناصر
د. سمير خليل
م. ليلى حداد
أبو خليل وشركاه
شارع عين سارة 12
12 شارع السلام
بناية رقم ٧، الطابق ٣
الساعة 10:30
10:30 استراحة
من ٩ إلى ١٢
٣ ورشات في الأسبوع
نصف يوم
يوم كامل
24/7 خط ساخن
الخط الأخضر - 1800
المياه، الكهرباء والطرق
تدريب + توظيف
حرفة → مهنة
👍
👎
😀 ممتاز
🙁 سيئ
❤️ الخليل
الخيار الثالث؛ إن لزم
ج- بعد العيد
3.5 مليون شيكل
500 شيكل للعائلة
قرض حتى ٥٠٠٠ دينار
#صنع_في_الخليل
@baladiya
نعم!
لا.
لا أعرف…
علامة تجارية مشتركة للصناعات الجلدية
مكتب للجودة والمواصفات
معرض دائم للتصدير
منصة بيع مشتركة
خفض الكلفة ـ كيف
إعادة تدوير مياه الدباغة`);

export const ENGLISH = lines(`
Testing laboratory
Training centre - Yata
Training centre - Gaza
Hall 2
Hall 2B
Room 101
Phase 2 - design
C
C++
C#
F#
.NET
Node.js
A/B tests
A. Nasser street
J. Smith
Dr. Haddad
St. Mary's road
12 Main Street
14, Main Street
221B Baker Street
10 Downing Street
2026 budget
2027
1990s music
3.5 million shekels
$500 microgrants
Loans of 5,000 USD
Up to 20% off
50% discount
+10%
-10%
-5
+5
0
No change
24/7 hotline
24 February
3 March
March 3
3/4 time
1/2 day
½ day
9:30 opening
10:30 break
10-12 people
2-year plan
5-a-side football
3D printing
4×4 vehicle
4K camera
18°C
20°C
68 °F
ISO-9001
COVID-19
G7
Wi-Fi 6
B2B
R&D
Q&A
Yes
No
yes, but later
Neither
(none)
[draft] logo
{blue}
"Fast and fair"
'Green city'
“Made in Hebron”
2*3*4 blocks
file_name_rules
~old plan~
#MadeInHebron
@town_hall
www.example.org
info@example.org
https://example.org/a?b=c
😀
😐
🙁
👍
👍🏽
👎
👨‍👩‍👧 families
✅ done
❌ not done
⭐⭐⭐
⭐⭐
★
🇵🇸 Palestine
Lab & library
Lab + library
Lab / library
Lab -> market
Water; roads; light
Roads: the northern one
Why not?
What is next?
First aid
I. Newton
V. Woolf
Plan A
Plan B
Option 1
Option 2
Team #3
No. 5
Top 10
...
?
!
+
=`);

export const FRENCH = lines(`
Laboratoire d’essais
Centre de formation - Yatta
Atelier « cuir et bois »
L’an 2030
2e étage
3ème étage
1er mai
14 juillet
14/juillet
18 °C
10 h 30
10h30
24 h/24
50 % de remise
+10 %
−10 %
1 500 places
3,5 millions d’euros
Prêts de 5 000 €
12, rue Victor-Hugo
12 bis, rue de la Paix
M. Dupont
Mme Khoury
J.-P. Martin
Oui
Non
Oui, mais plus tard
Ni l’un ni l’autre
Que faire ?
Priorité : l’eau
Eau, routes et lumière
Marché (vieille ville)
À définir
Œuvre commune
N° 5
Salle nº 2
C’est-à-dire rien
Peut-être…
R & D
Export / import
A4
Être prêt !
(facultatif) visite
- 5 °C
Cinq ateliers
Semaine 12
Du 3 au 5 mars
Foire de printemps`);

/** Each once: "+10%" is written in all three. */
export const ALL = [...new Set([...ARABIC, ...ENGLISH, ...FRENCH])];
