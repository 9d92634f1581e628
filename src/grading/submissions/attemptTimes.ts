/** Reads the time of an attempt from the date that Brightspace writes into a file's name, in the lecturer's language, or from a table's cell. */

/** How the months begin in English, French, Spanish, Portuguese, Italian, Dutch, German, Scandinavian languages and Turkish, without accents. */
const MONTHS = [
  /^(?:jan|ene|gen|oca)/,
  /^(?:fe[bv]|sub)/,
  /^(?:mar|maa|mr[tz])/,
  /^(?:a[pvb]r|nis)/,
  /^(?:ma[yijg]|mei)/,
  /^(?:jui?n|giu|haz)/,
  /^(?:jui?l|lug|tem)/,
  /^a(?:ug|ou|g[ou])/,
  /^(?:se[pt]|eyl)/,
  /^(?:o[ckut]t|eki)/,
  /^(?:nov|kas)/,
  /^(?:d(?:e[czs]|ic)|ara)/,
];

/** A file name cannot have a colon, so 9:10 becomes `910`. */
const DATE_AND_TIME =
  /^(.*?\d{4}.*?\D)(\d\d?)(?:[:._]| ?h ?)?(\d\d)(:\d\d)?(?: ?([ap])\.? ?m\.?| ?(?:uhr|uur|h))?(?: (?:utc|gmt)\S*)?$/;
/** `2026-03-09` or `2026年3月9日`. With the year last, the order of the other numbers is unknown. */
const YEAR_FIRST = /^(\d{4})\D{1,2}(\d\d?)\D{1,2}(\d\d?)\D+$/;
/** Chinese, Japanese and Korean name the half of the day before the time. */
const HALVES = { a: /上午|午前|오전/, p: /下午|午後|오후/ };

const pad = (value: number | string): string => String(value).padStart(2, '0');

/** Returns the date as in `2026-03-09`, or undefined. */
function parseDate(date: string): string | undefined {
  const [, ...numbers] = YEAR_FIRST.exec(date) ?? [];
  if (numbers.length > 0) return numbers.map(pad).join('-');
  const words = date.match(/[a-z]+/g) ?? [];
  const month = MONTHS.findIndex((start) => words.some((word) => start.test(word)));
  const [day] = /\b\d\d?\b/.exec(date) ?? [];
  const [year] = /\b\d{4}\b/.exec(date) ?? [];
  return month >= 0 && day && year ? `${year}-${pad(month + 1)}-${pad(day)}` : undefined;
}

/** Turns `Mar 9, 2026 910 PM` or `9 maart 2026 2110` into `2026-03-09 21:10`. Returns undefined for other forms. */
export function parseAttemptTime(text: string): string | undefined {
  const plain = text.normalize('NFKD').replace(/\p{M}/gu, '').normalize().toLowerCase().trim();
  const [, date = '', clockHour, minute, seconds = '', suffix] = DATE_AND_TIME.exec(plain) ?? [];
  const day = parseDate(date);
  if (day === undefined) return undefined;
  const half = suffix ?? Object.entries(HALVES).find(([, words]) => words.test(date))?.[0];
  const hour = half ? (Number(clockHour) % 12) + (half === 'p' ? 12 : 0) : Number(clockHour);
  return `${day} ${pad(hour)}:${minute}${seconds}`;
}

/** Returns an empty text if no time is known. */
export const findLatestTime = (times: readonly (string | undefined)[]): string =>
  times.reduce<string>((latest, time = '') => (time > latest ? time : latest), '');
