/**
 * Tests that links are found after email, chat or users have mangled them, and that corrupted links
 * are reported as such.
 */
import { deflateRawSync } from 'node:zlib';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeLink, encodeLink, unpack } from './link';
import { linkIn, linksIn } from './pasted';
import { linkContents } from './testing/scenarios';

function linkTo(seed: string, crashes = 0): string {
  const commands = Array.from({ length: crashes }, (_, at) => ({
    atMs: ((at * 7919) % 9973) + at / 1000,
    do: 'crash' as const,
    node: `n${(at % 5) + 1}`,
  }));
  const scenario = { v: 2, algorithm: 'raft', nodes: 5, seed, commands } as const;
  const link = encodeLink({ scenario, made: { engine: 1, algorithm: 1 } });
  if (!link.ok) throw new Error(JSON.stringify(link.problems));
  return link.value;
}

const LINK = linkTo('7', 30);
const HOST = 'http://127.0.0.1:4400/';
const ADDRESS = HOST + LINK;

/** Inserts `between` after every `every` characters. */
function broken(text: string, every: number, between: string): string {
  return text.match(new RegExp(`[^]{1,${every}}`, 'g'))?.join(between) ?? '';
}

/** Escapes `=` and wraps long lines, as quoted-printable email does. */
const quotedPrintable = (text: string): string => broken(text.replaceAll('=', '=3D'), 75, '=\r\n');

const SHAPES: readonly (readonly [name: string, text: string])[] = [
  ['a fragment', LINK],
  ['an address', ADDRESS],
  ['without http://', `conclave.example.org/${LINK}`],
  ['spaces and lines around it', ` \n\t${ADDRESS}  \n`],
  ['the end of a sentence', `Here it is: ${ADDRESS}.`],
  ['a sentence that goes on', `I think ${ADDRESS}, but who knows?`],
  ['brackets', `(${ADDRESS})`],
  ['a bracket that was copied along', `${ADDRESS})`],
  ['pointed brackets', `<${ADDRESS}>`],
  ['quotes', `"${ADDRESS}"`],
  ['typographic quotes', `„${ADDRESS}“ and ’`],
  ['Markdown', `[Crash the **leader**](${ADDRESS})`],
  ['Markdown, leaning', `_${ADDRESS}_`],
  ['Markdown, escaped', ADDRESS.replaceAll('_', '\\_').replaceAll('-', '\\-')],
  ['HTML', `<p>See <a href="${ADDRESS}&amp;x=1">this</a></p>`],
  ['what a mailer counts by', `${ADDRESS}&amp;utm_source=mail`],
  ['the same, not escaped', `${ADDRESS}&utm_source=mail`],
  ['%23', ADDRESS.replace('#', '%23')],
  ['%23 and %3D', ADDRESS.replace('#s=', '%23s%3D')],
  [
    'an address in an address',
    `https://safe.example.org/?url=${encodeURIComponent(ADDRESS)}&data=05%7C01&reserved=0`,
  ],
  ['twice escaped', `https://a.example/?u=${encodeURIComponent(encodeURIComponent(ADDRESS))}`],
  ['lines of 72', broken(ADDRESS, 72, '\n')],
  ['lines of 72, quoted', `> ${broken(ADDRESS, 72, '\n> ')}`],
  ['lines of 60, quoted twice', `>> ${broken(ADDRESS, 60, '\r\n>> ')}\n>> \n>> Ada`],
  ['lines that became spaces', broken(ADDRESS, 76, ' ')],
  ['quoted-printable', quotedPrintable(`${ADDRESS}\r\n`)],
  ['quoted-printable, a word after it', quotedPrintable(`Hello ${ADDRESS} and goodbye`)],
  ['soft hyphens', broken(ADDRESS, 40, '\u00ad')],
  ['zero-width spaces', broken(ADDRESS, 40, '\u200b')],
  ['a byte order mark', `\ufeff${ADDRESS}`],
  ['a word right behind its last line', `${broken(ADDRESS, 72, '\n')}\nThanks\n-- \nAda`],
  ['a damaged one before it', `${ADDRESS.slice(0, -30)}\nSorry, this one: ${ADDRESS}`],
  ['JSON', JSON.stringify({ link: LINK })],
];

it.each(SHAPES)("finds a link in %s", (_name, text) => {
  expect(linkIn(text)).toMatchObject({ fragment: LINK, whole: true });
});

it("finds a line-wrapped link that another program compressed", () => {
  const opened = unpack(LINK);
  const packed = deflateRawSync(opened.ok ? opened.value : '', { level: 1 }).toString('base64url');
  expect(LINK).not.toContain(packed);
  const text = `${broken(`#s=${packed}`, 72, '\n')}\nThanks`;
  expect(linkIn(text)).toMatchObject({ fragment: `#s=${packed}`, whole: true });
});

it("recovers the exact link for any line wrapping and trailing text", () => {
  const between = fc.constantFrom('\n', '\r\n> ', ' ', '=\r\n', '\u00ad');
  const after = fc.constantFrom('', '-', '__', '\nYours', ' and more', '.', '-- Ada');
  const property = fc.property(
    linkContents,
    fc.integer({ min: 20, max: 90 }),
    between,
    after,
    (content, every, gap, more) => {
      const link = encodeLink(content);
      fc.pre(link.ok && link.value.length < 3000);
      const text = broken(HOST + link.value, every, gap) + more;
      expect(linkIn(text)).toMatchObject({ fragment: link.value, whole: true });
    },
  );
  fc.assert(property, { seed: 5, numRuns: 40 });
});

describe("multiple links", () => {
  const other = linkTo('8');

  it("are found in order, each with the text that precedes it", () => {
    const text = [
      `Ada Lovelace: ${ADDRESS}`,
      `> - Bob <bob@example.org> — ${broken(HOST + other, 72, '\n> ')}`,
      `"Cy","${ADDRESS}"; Dee ${HOST}${other}`,
      `<li>Eve: <a href="${ADDRESS}">${ADDRESS}</a></li>`,
      `Finn:${LINK}`,
      ADDRESS,
    ].join('\n');
    const found = [...linksIn(text)];
    expect(found.map(({ note }) => note)).toEqual([
      'Ada Lovelace',
      'Bob',
      'Cy',
      'Dee',
      'Eve',
      '',
      'Finn',
      '',
    ]);
    expect(found.map(({ fragment }) => (fragment === other ? 'other' : fragment === LINK))).toEqual(
      [true, 'other', true, 'other', true, true, true, true],
    );
    for (const { from, to } of found) expect(text.slice(from, to)).toMatch(/^(http|#s=).*[\w-]$/s);
  });

  it("are found correctly when two texts are scanned concurrently", () => {
    const [one, two] = [linksIn(`${LINK} ${other}`), linksIn(`....... ${other} ${LINK}`)];
    const take = (links: typeof one): string => (links.next().value ?? { fragment: '' }).fragment;
    expect([take(one), take(two), take(one), take(two)]).toEqual([LINK, other, other, LINK]);
  });
});

describe("text without an intact link", () => {
  const problemIn = (text: string): string | undefined => {
    const found = linkIn(text);
    expect(found?.whole).toBe(false);
    const decoded = decodeLink(found?.fragment ?? '');
    return decoded.ok ? undefined : decoded.problems[0]?.problem;
  };

  it("returns null if there is no link", () => {
    for (const text of ['', 'Hello', HOST, 'n1>n2#14', 'colour #sea=1', '{"v": 2}']) {
      expect(linkIn(text)).toBeNull();
    }
  });

  it("reports the corruption rather than the trailing punctuation", () => {
    expect(problemIn(`See (${ADDRESS.slice(0, -20)}).`)).toMatch(/corrupted or truncated/);
    expect(problemIn(`${ADDRESS.slice(0, 60)}*${ADDRESS.slice(61)}`)).toMatch(
      /^The link has an invalid character at position 39/,
    );
    expect(problemIn(`${HOST}#s=`)).toMatch(/does not contain a scenario/);
    expect(problemIn(`${HOST}#s=${'A'.repeat(40_000)}`)).toMatch(/40003 characters/);
  });
});

it("scans a text full of corrupted links quickly", () => {
  const damaged = broken(`${LINK.slice(0, 200)}${'x'.repeat(9000)}`, 76, '\n');
  const text = `${damaged}\n`.repeat(100);
  expect([...linksIn(text)]).toHaveLength(100);
  const closing = `#s=${')'.repeat(60_000)}a `;
  expect([...linksIn(closing.repeat(20) + `#s${' '.repeat(9_000_000)}`)]).toHaveLength(20);
});
