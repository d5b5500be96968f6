/* SPDX-License-Identifier: Apache-2.0 */
#include "date_words.h"

#include "protocol/text.h"

#include <stdio.h>
#include <unistr.h>

#define MONTH_COUNT 12
#define ABBREVIATION_MIN 3

/* Bytes of a word: more than any below has. */
#define WORD_MAX 60

/* Each word stands between spaces. The names are those of Unicode's CLDR, with
 * some common other spellings. A name that begins another is left out. */
/* clang-format off */
static const char *const months[MONTH_COUNT] = {
    " january jänner januari janvier enero janeiro gennaio ianuarie"
    " styczeń stycznia leden ledna siječanj siječnja január ocak январь"
    " января січень січня ιανουαρίου يناير जनवरी जन জানুয়ারি جنوری ",

    " february février febrero fevereiro febbraio februarie luty lutego"
    " února veljača veljače február şubat февраль февраля лютий лютого"
    " φεβρουαρίου فبراير फ़रवरी ফেব্রুয়ারি فروری fevrier फरवरी ",

    " march märz maart mrt mars marts marzo março martie marzec marca"
    " březen března ožujak ožujka március maret machi марта березень"
    " березня μαρτίου مارس मार्च মার্চ مارچ maerz mrz marco ",

    " avril abril aprile aprilie kwiecień kwietnia duben dubna travanj"
    " travnja április nisan апрель апреля квітень квітня απριλίου أبريل"
    " अप्रैल এপ্রিল اپریل ابريل ",

    " mei mayo maio maggio maja květen května svibanj svibnja május"
    " mayıs май мая травень травня μαΐου مايو मई মে مئی ",

    " june juin junio junho giugno iunie czerwiec czerwca červen června"
    " čvn lipanj lipnja június haziran июнь июня червень червня ιουνίου"
    " يونيو जून জুন جون ",

    " july juillet julio julho luglio iulie lipiec lipca červenec"
    " července čvc srpanj srpnja július temmuz julai июль июля липень"
    " липня ιουλίου يوليو जुलाई জুলাই جولائی ",

    " augustus augusti août agosto sierpień sierpnia srpen srpna"
    " kolovoza augusztus ağustos agustus agosti августа серпень серпня"
    " αυγούστου أغسطس अगस्त अग আগস্ট আগ اگست aout اغسطس ",

    " september septembre septiembre setembro settembre septembrie"
    " wrzesień września září rujan rujna szeptember eylül septemba"
    " сентябрь сентября вересень вересня σεπτεμβρίου سبتمبر सितंबर"
    " সেপ্টেম্বর ستمبر setiembre सितम्बर ",

    " october oktober octobre octubre outubro ottobre octombrie"
    " października říjen října listopada október ekim oktoba октябрь"
    " октября жовтень жовтня οκτωβρίου أكتوبر अक्टूबर অক্টোবর اکتوبر"
    " اكتوبر ",

    " november novembre noviembre novembro noiembrie listopada listopadu"
    " studeni studenoga kasım novemba ноябрь ноября листопада νοεμβρίου"
    " نوفمبر नवंबर नव নভেম্বর نومبر नवम्बर ",

    " december dezember desember décembre diciembre dezembro dicembre"
    " decembrie grudzień grudnia prosinec prosince prosinac prosinca"
    " aralık desemba декабрь декабря грудень грудня δεκεμβρίου ديسمبر"
    " दिसंबर ডিসেম্বর دسمبر दिसम्बर ",

};

static const char weekdays[] =
    " monday tuesday wednesday thursday friday saturday sunday montag mo"
    " dienstag di mittwoch mi donnerstag do freitag fr samstag sa"
    " sonntag so maandag ma dinsdag woensdag wo donderdag vrijdag vr"
    " zaterdag za zondag zo måndag tisdag onsdag torsdag fredag lördag"
    " söndag mandag tirsdag lørdag søndag lundi mardi mercredi jeudi"
    " vendredi samedi dimanche lunes martes miércoles jueves viernes"
    " sábado domingo segunda feira terça quarta quinta sexta lunedì"
    " martedì mercoledì giovedì venerdì sabato domenica luni marți"
    " miercuri joi vineri sâmbătă duminică poniedziałek wtorek środa"
    " czwartek piątek sobota niedziela pondělí úterý středa čtvrtek"
    " pátek neděle ponedjeljak utorak srijeda četvrtak petak subota"
    " nedjelja hétfő kedd szerda csütörtök péntek szombat vasárnap"
    " pazartesi salı çarşamba perşembe cumartesi senin selasa rabu kamis"
    " sabtu minggu jumatatu jumanne jumatano alhamisi ijumaa jumamosi"
    " jumapili понедельник пн вторник вт среда ср четверг чт пятница пт"
    " суббота сб воскресенье вс понеділок вівторок середа пʼятниця"
    " субота неділя δευτέρα τρίτη τετάρτη πέμπτη παρασκευή σάββατο"
    " κυριακή الاثنين الثلاثاء الأربعاء الخميس الجمعة السبت الأحد सोमवार"
    " मंगलवार बुधवार गुरुवार शुक्रवार शनिवार रविवार সোমবার মঙ্গলবার"
    " বুধবার বৃহস্পতিবার শুক্রবার শনিবার রবিবার پیر منگل بدھ جمعرات جمعہ"
    " ہفتہ اتوار 星期一 周一 星期二 周二 星期三 周三 星期四 周四 星期五 周五 星期六 周六 星期日 周日 月曜日 月"
    " 火曜日 火 水曜日 水 木曜日 木 金曜日 金 土曜日 土 日曜日 日 월요일 월 화요일 화 수요일 수 목요일 목 금요일 금"
    " 토요일 토 일요일 일 ";

static const char fillers[] =
    " t at on of the st nd rd th de del a la las às à le er º alle ore um den"
    " om kl o r v u pukul pada г года в р року о στις في کو"
    " को बजे এ 年 月 日 년 월 일 ";
/* clang-format on */

static bool has_word(const char *list, struct assay_bytes word, bool may_be_cut)
{
    char wanted[WORD_MAX + sizeof("  ")];

    if (word.len > WORD_MAX) {
        return false;
    }
    (void)snprintf(wanted, sizeof(wanted), " %.*s%s", (int)word.len,
                   (const char *)word.data, may_be_cut ? "" : " ");
    return strstr(list, wanted) != NULL;
}

static bool has_name(const char *list, struct assay_bytes word)
{
    return has_word(list, word,
                    u8_mbsnlen(word.data, word.len) >= ABBREVIATION_MIN);
}

struct fmt_months fmt_date_word_months(struct assay_bytes word)
{
    struct fmt_months found = {0, 0};

    for (int month = MONTH_COUNT; month >= 1; month--) {
        if (has_name(months[month - 1], word)) {
            found = (struct fmt_months){month, found.first};
        }
    }
    return found;
}

bool fmt_date_word_is_weekday(struct assay_bytes word)
{
    /* Chinese and Japanese write the weekday right after the sign for "day". */
    const size_t len = strlen("日");

    if (word.len > len && memcmp(word.data, "日", len) == 0 &&
        has_name(weekdays,
                 (struct assay_bytes){word.data + len, word.len - len})) {
        return true;
    }
    return has_name(weekdays, word);
}

bool fmt_date_word_is_filler(struct assay_bytes word)
{
    return has_word(fillers, word, false);
}

const char *fmt_date_month_name(int month)
{
    static const char *const names[MONTH_COUNT] = {
        "January", "February", "March",     "April",   "May",      "June",
        "July",    "August",   "September", "October", "November", "December"};

    return names[month - 1];
}

static int two_digits_at(struct assay_bytes text, size_t pos)
{
    return 10 * (text.data[pos] - '0') + (text.data[pos + 1] - '0');
}

void fmt_date_in_words(struct assay_bytes date, char out[FMT_DATE_WORDS_SIZE])
{
    const size_t month_at = strlen("2025-");
    const size_t day_at = strlen("2025-03-");
    size_t len = 0;

    out[0] = '\0';
    if (!assay_text_is_date(date)) {
        return;
    }
    if (date.len > day_at) {
        len += (size_t)snprintf(out, FMT_DATE_WORDS_SIZE, "%d ",
                                two_digits_at(date, day_at));
    }
    if (date.len > month_at) {
        len += (size_t)snprintf(
            out + len, FMT_DATE_WORDS_SIZE - len, "%s ",
            fmt_date_month_name(two_digits_at(date, month_at)));
    }
    (void)snprintf(out + len, FMT_DATE_WORDS_SIZE - len, "%.4s",
                   (const char *)date.data);
}
