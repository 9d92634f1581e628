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

/** A name, an offset or both, as in `GMT+0100 (Central European Time)`. */
const ZONE =
  / ?(z|[ecmp]t|[a-z]{3,5}|[a-z]+\/[a-z_/]+)? ?(?:([+-])(0?\d|1[0-4])(?::?(\d\d))?)?(?: \([a-z ]+\))?/;
/** A file name cannot have a colon, so 9:10 becomes `910`. */
const TIME =
  /(\d\d?)(?:[:._]| ?h ?)?(\d\d)(:\d\d(?:\.\d+)?)?(?: ?([ap])\.? ?m\.?| ?(?:uhr|uur|h))?/;
const DATE_AND_TIME = new RegExp(String.raw`^(.*?\d{4}.*?\D)${TIME.source}${ZONE.source}$`);
/** `2026-03-09` or `2026年3月9日`. With the year last, the order of the other numbers is unknown. */
const YEAR_FIRST = /^(\d{4})\D{1,2}(\d\d?)\D{1,2}(\d\d?)\D+$/;
const YEAR_LAST = /^(\d\d?)[./-] ?(\d\d?)[./-] ?(\d{4})\b/;
/** Hours ahead of UTC. */
// oxfmt-ignore
const ZONES: { readonly [name: string]: number } = {
  z: 0, utc: 0, gmt: 0, wet: 0, west: 1, bst: 1, cet: 1, cest: 2, mez: 1, mesz: 2, eet: 2, eest: 3,
  ast: -4, adt: -3, est: -5, edt: -4, cst: -6, cdt: -5, mst: -7, mdt: -6, pst: -8, pdt: -7,
  akst: -9, akdt: -8, acst: 9.5, acdt: 10.5, aest: 10, aedt: 11, nzst: 12, nzdt: 13,
};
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

/** `zone` is the name of the time zone. The time is in UTC if the zone's offset is known. */
function parseZonedTime(text: string): { time?: string; zone?: string; isUnknownZone?: boolean } {
  const plain = text.normalize('NFKD').replace(/\p{M}/gu, '').normalize().toLowerCase().trim();
  const [
    ,
    date = '',
    clockHour,
    minute,
    seconds = '',
    suffix,
    zone = '',
    sign,
    hours = 0,
    minutes = 0,
  ] = DATE_AND_TIME.exec(plain.replace('−', '-')) ?? [];
  const half = suffix ?? Object.entries(HALVES).find(([, words]) => words.test(date))?.[0];
  const hour = half ? (Number(clockHour) % 12) + (half === 'p' ? 12 : 0) : Number(clockHour);
  const day = parseDate(date);
  if (day === undefined) return {};
  // oxlint-disable-next-line no-restricted-globals -- This converts the given time, and reads no clock.
  const utc = new Date(`${day}T${pad(hour)}:${minute}Z`);
  const offset = sign
    ? Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes))
    : (ZONES[zone] ?? 0) * 60;
  if (Number.isNaN(utc.setUTCMinutes(utc.getUTCMinutes() - offset))) return {};
  const time = utc.toISOString().slice(0, 16).replace('T', ' ');
  return { time: time + seconds, zone, isUnknownZone: !sign && zone !== '' && !(zone in ZONES) };
}

/** Turns `Mar 9, 2026 910 PM` or `9 maart 2026 2110` into `2026-03-09 21:10`. Returns undefined for other forms. */
export function parseAttemptTime(text: string): string | undefined {
  const { time, isUnknownZone } = parseZonedTime(text);
  return isUnknownZone ? undefined : time;
}

export interface TableTime {
  readonly text: string;
  /** The time if the day comes first, and if the month does. They differ only if the column leaves that open. */
  readonly readings: readonly (string | undefined)[];
}

/** Reads a whole column, because a single `13/1/2027` shows the order of day and month for all cells. */
export function parseTimeColumn(cells: readonly string[]): (TableTime | undefined)[] {
  const dates = cells.map((cell) => YEAR_LAST.exec(cell));
  const orders = [
    { monthAt: 2, yearFirst: '$3-$2-$1' },
    { monthAt: 1, yearFirst: '$3-$1-$2' },
  ].filter(({ monthAt }) => dates.every((date) => date === null || Number(date[monthAt]) <= 12));
  const columns = [orders[0], orders.at(-1)].map((order) => {
    const times = cells.map((cell) => {
      const text = cell.replace(YEAR_LAST, order?.yearFirst ?? '$&');
      const isDateOnly = (text.match(/\d+/g) ?? []).length === (/\p{L}{3}/u.test(text) ? 2 : 3);
      return parseZonedTime(isDateOnly ? `${text} 00:00` : text);
    });
    // Times in one zone can be compared without knowing its offset.
    const isOneZone = new Set(times.flatMap(({ zone }) => zone ?? [])).size === 1;
    return times.map(({ time, isUnknownZone }) => (isUnknownZone && !isOneZone ? undefined : time));
  });
  return cells.map((text, y) =>
    /\d/.test(text) ? { text, readings: columns.map((times) => times[y]) } : undefined,
  );
}

/** Returns an empty text if no time is known. */
export const findLatestTime = (times: readonly (string | undefined)[]): string =>
  times.reduce<string>((latest, time = '') => (time > latest ? time : latest), '');
