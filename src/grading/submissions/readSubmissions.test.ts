/** Tests that every input format attributes each link to the right student and drops no student. */
import { describe, expect, it } from 'vitest';
import { packScenarioFragment } from '../../scenario/links/shareLink';
import { decodeAnswersFile } from '../../lessons/decodeAnswersFile';
import { readStudentSubmissions } from './readSubmissions';
import type { ParsedSubmissions } from './types';

const HOST = 'https://example.org/conclave/';
const FRAGMENTS = [1, 2].map((seed) =>
  packScenarioFragment(
    JSON.stringify({ seed, numbers: Array.from({ length: 80 }, (_, i) => (i * i * 37) % 991) }),
  ),
);
const [A = '', B = ''] = FRAGMENTS.map((fragment) => HOST + fragment);

function read(text: string): ParsedSubmissions {
  const scan = readStudentSubmissions(text);
  for (;;) {
    const step = scan.next();
    if (step.done === true) return step.value;
  }
}

/** Formats each submission as, for example, `Ada=A`, `Bob=none` or `Cy=broken`. */
function summarize(text: string): string[] {
  return read(text).submissions.map(({ note, fragment }) => {
    const link = fragment === '' ? 'none' : (['A', 'B'][FRAGMENTS.indexOf(fragment)] ?? 'broken');
    return `${note}=${link}`;
  });
}

const wrap = (text: string, width: number, separator: string): string =>
  text.match(new RegExp(`.{1,${width}}`, 'g'))?.join(separator) ?? '';
const base64 = (text: string): string => wrap(Buffer.from(text).toString('base64'), 76, '\n');

describe('Ada and Zoë submit a link and Bob does not', () => {
  const table = (d: string): string => `Name${d}Link\nAda L${d}${A}\nBob${d}\nZoë${d}${B}\n`;
  it.each([
    ['commas', table(',')],
    ['semicolons and CRLF', table(';').replaceAll('\n', '\r\n')],
    ['tabs and CR', table('\t').replaceAll('\n', '\r')],
    ['a BOM and a sep= line', `\ufeffsep=;\n${table(';')}`],
    [
      'title rows and empty rows',
      `Homework 3,\nFrom: 5 January,\nDate:,today\n,\n${table(',')},\n`,
    ],
    ['no header', `Ada L,${A}\nBob,\nZoë,${B}`],
    ['the link first', `Link,Name\n${A},Ada L\n,Bob\n${B},Zoë`],
    ['first and last names', `Last name;First name;ID;URL\nL;Ada;1;${A}\n;Bob;2;\n;Zoë;3;${B}`],
    ['German names', `Name;Vorname;Abgabe\nL;Ada;${A}\nBob\n;Zoë;${B}`],
    ['spaces before quotes', `Name, Link\n"Ada L", "${A}"\n"Bob", ""\n"Zoë", "${B}"`],
    ['Markdown', `| Name | Link |\n|---|---|\n| Ada L | ${A} |\n| Bob | |\n| Zoë | [run](${B}) |`],
    [
      'multi-line cells with HTML',
      `Identifier,Full name,Online text\n1,Ada L,"<p>Hi, all:</p>\n<p><a href=""${A}"">${A}</a></p>"\n2,Bob,<p>sorry</p>\n3,Zo&euml;,"From: me\n${wrap(B, 70, '\n')}"`,
    ],
    [
      'an HTML table inside a layout table',
      `<html><style>td{}</style><table><tr><td>Menu<td><table><tr><th>Link<th>Name
      <tr><td><a href="${A}" target="_blank">${A.slice(0, 60)}…</a><td>Ada\n <b>L</b>
      <tr><td><td>Bob<tr><td><a href="${B}">run</a><td>Zo&euml;</table></table>`,
    ],
    ['an HTML list', `<ul><li>Ada L: <a href="${A}">run</a><li>Bob:<li>Zo&#235;: ${B}</ul>`],
    ['no header, and words around the links', `Ada L,here it is ${A}\nBob,sorry\nZoë,mine: ${B}`],
    ['a list with a title', `Exported: today\n\nAda L: ${A}\nBob:\nZoë: ${B}`],
    ['a list', `Ada L: ${A}\nBob: was ill\nZoë: ${B}`],
    ['a list in which a link lost its fragment', `Ada L ${A}\nBob ${HOST}\nZoë ${B}`],
    [
      'pasted emails',
      `From: Ada L <a@x.org>\n${A}\nFrom: Bob\n\nSorry\n\nFrom: "Zoë" <z@x.org>\n\n${B}\n> ${B}`,
    ],
    [
      'an mbox',
      `From a@x.org Mon Jan  5 10:00:00 2026
Subject: Homework
From: =?UTF-8?B?${base64('Ada')}?=
 =?UTF-8?Q?_L?= <a@x.org>
Content-Type: multipart/alternative;
 boundary="b"

--b
Content-Type: text/plain
Content-Transfer-Encoding: quoted-printable

${wrap(A.replace('=', '=3D'), 70, '=\n')}
--b
Content-Type: text/html

<a href="${A}">my run</a>
--b--

From b@x.org Mon Jan  5 10:01:00 2026
From: b@x.org (Bob)

I forgot the link.

From z@x.org Mon Jan  5 10:02:00 2026
From: =?iso-8859-2?Q?Zo=EB?= <z@x.org>
Content-Transfer-Encoding: base64

${base64(`Hello,\r\n${B}`)}
`,
    ],
  ])('%s', (_, text) => {
    expect(summarize(text)).toEqual(['Ada L=A', 'Bob=none', 'Zoë=B']);
  });
});

describe('plain text', () => {
  it.each([
    ['above', `Ada\n${A}\n\nBob\n${A}\n`],
    ['above, without blank lines', `Ada:\n${A}\nBob:\n${A}`],
    ['above a message', `Ada\nHere is my answer:\n${A}\n\nBob\nHi!\n${A}`],
    ['above, in a chat', `Ada  10:01 AM\n${A}\nBob  10:02 AM\n${A}`],
    ['below', `${A}\nAda\n\n${A}\nBob`],
    ['after', `${A} - Ada\n${A} (Bob)`],
    ['before, with the link repeated by an email client', `Ada: ${A}\n<${A}>\nBob: [${A}](${A})`],
  ])('keeps two students with the same link, names %s', (_, text) => {
    expect(summarize(text)).toEqual(['Ada=A', 'Bob=A']);
  });

  it('keeps identical links without names', () => {
    expect(summarize(`${A}\n${A}`)).toEqual(['=A', '=A']);
  });

  it('attributes several links to one name', () => {
    expect(summarize(`Ada: ${A}, ${B}`)).toEqual(['Ada=A', 'Ada=B']);
    expect(summarize(`Ada\n${A}\n${B}`)).toEqual(['Ada=A', 'Ada=B']);
  });

  it('does not mistake prose with commas for a table', () => {
    expect(summarize(`Lovelace, Ada: ${A}\nKahn, Bob: ${B}`)).toEqual([
      'Lovelace, Ada=A',
      'Kahn, Bob=B',
    ]);
  });

  it('rejoins a link that was wrapped in an unquoted table row', () => {
    expect(summarize(`Ada,${wrap(A, 70, '\n')}\nBob,${B}`)).toEqual(['Ada=A', 'Bob=B']);
  });

  it('reports the lines that it could not attribute', () => {
    expect(read(`Ada\n${A}\n\nBob\n\nCy\n${B}`).skippedLines).toEqual(['Bob']);
  });
});

describe('tables', () => {
  it('reports each missing or broken answer of a student', () => {
    const text = `Name,Task 1,Task 2\nCy,no link,\nAda,${A},${B}\nBob,${A.slice(0, -20)},`;
    expect(summarize(text)).toEqual([
      'Cy=none',
      'Cy=none',
      'Ada=A',
      'Ada=B',
      'Bob=broken',
      'Bob=none',
    ]);
    expect(read(text).submissions.at(-1)?.missingIn).toBe('Task 2');
  });

  it('keeps the other columns', () => {
    const [first] = read(`ID;Name;Link;ID\n007;"Lovelace; Ada";${A};x`).submissions;
    expect(first?.columns).toEqual({ ID: '007', Name: 'Lovelace; Ada', 'ID (4)': 'x' });
  });

  it('does not mistake a first student without a link for the header', () => {
    expect(summarize(`Bob,no answer\nAda,${A}`)).toEqual(['Bob=none', 'Ada=A']);
  });

  it('does not let an unclosed quote consume the next row', () => {
    expect(summarize(`Name,Link\n"Ada,${A}\n"Bob",${B}`)).toEqual(['"Ada=A', 'Bob=B']);
  });

  it('repeats a name that spans rows', () => {
    const html = `<table><tr><td rowspan=2>Ada<td>${A}<tr><td>${B}</table>`;
    expect(summarize(html)).toEqual(['Ada=A', 'Ada=B']);
  });
});

it('names the original sender of an attached email', () => {
  const text = `From: TA <t@x.org>\nContent-Type: multipart/mixed; boundary=b\n\n--b\nContent-Type: message/rfc822\n\nFrom: Ada <a@x.org>\nSubject: Task\n\n${A}\n--b--`;
  expect(read(text).submissions).toEqual([
    { note: 'Ada', fragment: FRAGMENTS[0], columns: { Email: 'a@x.org', Subject: 'Task' } },
  ]);
});

describe('rewritten links', () => {
  const safeLinks = (url: string): string =>
    `https://eur01.safelinks.protection.outlook.com/?url=${encodeURIComponent(url)}&data=05%7C02&reserved=0`;
  const v3 = (url: string): string =>
    `https://urldefense.com/v3/__${url.replace(/[#%]/g, '*')}__;Iw!!Ab-C!x_yz$`;
  const v2 = (url: string): string => {
    const escape = (char: string): string => `-${char.charCodeAt(0).toString(16).toUpperCase()}`;
    const encoded = url.replace(/[^a-z\d./]/gi, escape).replaceAll('/', '_');
    return `https://urldefense.proofpoint.com/v2/url?u=${encoded}&d=DwMF&s=abc&e=`;
  };
  it.each([
    ['Safe Links', safeLinks],
    ['Proofpoint v2', v2],
    ['Proofpoint v3', v3],
    ['Proofpoint v3 inside Safe Links', (url: string) => safeLinks(v3(url))],
    ['Safe Links inside Proofpoint v3', (url: string) => v3(safeLinks(url))],
    ['Safe Links inside Proofpoint v2', (url: string) => v2(safeLinks(url))],
  ])('%s', (_, rewrite) => {
    expect(summarize(`Ada: ${rewrite(A)}\nBob: ${rewrite(B)}`)).toEqual(['Ada=A', 'Bob=B']);
    expect(summarize(`Link;Name\n${rewrite(A)};Ada`)).toEqual(['Ada=A']);
    for (let width = 50; width <= 80; width++) {
      expect(summarize(`From: Ada\n\n${wrap(rewrite(A), width, '\n')}\nThanks`)).toEqual(['Ada=A']);
    }
  });
});

describe('encodings', () => {
  it.each([
    ['UTF-8 with a BOM', Buffer.from('\ufeffZoë Š')],
    ['UTF-16', Buffer.from('\ufeffZoë Š', 'utf16le')],
    ['Windows-1252', Buffer.from('Zo\xeb \x8a', 'latin1')],
  ])('reads %s', (_, bytes) => {
    expect(decodeAnswersFile(bytes)).toMatchObject({ ok: true, value: 'Zoë Š' });
  });

  it('keeps the UTF-8 lines of a mixed file', () => {
    const bytes = Buffer.concat([Buffer.from('Zoë\n'), Buffer.from('Zo\xeb', 'latin1')]);
    expect(decodeAnswersFile(bytes)).toMatchObject({ value: 'Zoë\nZoë' });
  });

  it('advises saving a workbook as CSV', () => {
    const workbook = Buffer.from('PK\x03\x04\x14\0\0\0', 'latin1');
    expect(JSON.stringify(decodeAnswersFile(workbook))).toContain('as CSV');
  });
});
