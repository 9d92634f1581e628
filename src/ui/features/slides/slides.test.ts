/**
 * Tests the decks of runs and lessons by reading their PowerPoint files.
 *
 * @module-tag full
 */
import { strFromU8, unzipSync } from 'fflate';
import { DomUtils, parseDocument } from 'htmlparser2';
import { beforeAll, describe, expect, it } from 'vitest';
import { listStops } from '../../../comments/listStops';
import { createExportTextFormatter } from '../../../export/exportTextFormatter';
import { renderRunSvg } from '../../../export/renderRunSvg';
import { buildLessonDeck } from '../../../export/slides/buildLessonDeck';
import type { SlideSelection } from '../../../export/slides/buildRunDeck';
import { buildRunDeck } from '../../../export/slides/buildRunDeck';
import type { Inclusions } from '../../../export/slides/deckBuilding';
import { applyInclusions, createTitleSlide } from '../../../export/slides/deckBuilding';
import { writePowerPointFile } from '../../../export/slides/powerPointFile';
import { PICTURE_FRAMES, placeTexts, toParagraphs } from '../../../export/slides/slideLayouts';
import type { Deck, Paragraph } from '../../../export/slides/slideTypes';
import { drawLatestSteps } from '../../../export/steps/stepsImage';
import { compareTexts } from '../../../i18n/en/compare';
import { initialPageTexts } from '../../../i18n/en/initialPage';
import { slidesTexts } from '../../../i18n/en/slides';
import { initTranslations, registerUiTranslations } from '../../../i18n/initTranslations';
import { ask, loadScenes, unwrap } from '../../../lessons/testing/loadTestLesson';
import { narrationTexts } from '../../../narration/narrationTexts';
import { findScenarioLibraryEntry } from '../../../scenario/library/scenarioLibrary';
import { decodeShareLink } from '../../../scenario/links/shareLink';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import { openHeldRun, playMoves } from '../../../session/testing/playMoves';
import { runInTimeSlices } from '../../lib/timeSlicing';
import { loadAlgorithmWithProperties } from '../../state/persistence/loadAlgorithm';
import { createLessonSource } from './findSlideSource';

beforeAll(() => {
  initTranslations(initialPageTexts, narrationTexts);
  registerUiTranslations({ ...compareTexts, ...slidesTexts });
});

const SITE = 'https://example.org/conclave/?a=1&b=2';
const OPTIONS = { hasDiagram: true, repeat: runInTimeSlices };

const DEMO: Scenario = {
  v: 2,
  name: 'Week 6',
  algorithm: 'bully',
  nodes: ['7', '12', '23', '42', '99'].map((id) => ({ id })),
  initial: { leader: '99' },
  notes: 'Ask first.',
  commands: [
    { id: 'crash', atMs: 500, do: 'crash', node: '99' },
    { id: 'split', atMs: 1500, do: 'partition', groups: [['7', '12'], ['rest']] },
    { id: 'heal', atMs: 2500, do: 'heal' },
  ],
};

async function buildDeck(
  scenario: Scenario,
  selection: SlideSelection,
  options = OPTIONS,
): Promise<Deck> {
  const algorithm = (await loadAlgorithmWithProperties(scenario.algorithm))!;
  const stage = { messages: 'focus', positions: {} } as const;
  return buildRunDeck({ scenario, algorithm, stage }, selection, options);
}

/** Saves the deck, and returns what each slide of the file contains. */
async function saveAndRead(deck: Deck, changes: Partial<Inclusions> = {}) {
  const included = { hasLinks: true, hasNotes: false, ...changes };
  const slides = applyInclusions(deck.slides, included, SITE);
  const toPngUrl = async (): Promise<string> => 'data:image/png;base64,AAAA';
  const files = unzipSync(await writePowerPointFile({ ...deck, slides }, 'Open', toPngUrl));
  const read = (path: string): string => strFromU8(files[`ppt/${path}`]!);
  const find = DomUtils.getElementsByTagName;
  const parse = (path: string) => parseDocument(read(path), { xmlMode: true });
  return slides.map((_, at) => {
    const path = `slides/slide${at + 1}.xml`;
    const listParagraphs = (file: string, type: string): string[] =>
      find('p:sp', parse(file))
        .filter((shape) => find('p:ph', shape)[0]?.attribs['type'] === type)
        .flatMap((shape) => find('a:p', shape))
        .map((paragraph) => DomUtils.textContent(find('a:t', paragraph)));
    return {
      xml: read(path),
      title: listParagraphs(path, 'title').join(),
      body: listParagraphs(path, 'body'),
      notes: listParagraphs(`notesSlides/notesSlide${at + 1}.xml`, 'body').join('\n'),
      alts: find('p:cNvPr', parse(path)).flatMap(({ attribs }) => attribs['descr'] ?? []),
      link: find('Relationship', parse(`slides/_rels/slide${at + 1}.xml.rels`)).find(
        ({ attribs }) => attribs['TargetMode'] === 'External',
      )?.attribs['Target'],
    };
  });
}

describe('the slides of a run', () => {
  it('has every stop, with its caption, described pictures and a link to that step', async () => {
    const [cover, ...slides] = await saveAndRead(await buildDeck(DEMO, 'steps'));
    expect(cover).toMatchObject({
      title: 'Week 6',
      body: ['Bully with nodes 7, 12, 23, 42 and 99'],
      notes: '',
    });
    const run = createSession(DEMO, (await loadAlgorithmWithProperties('bully'))!);
    expect(slides).toHaveLength(listStops(run).stops.length);
    expect(slides.slice(-3).map(({ title }) => title)).toEqual([
      'Split brain: nodes 12 and 42 both lead',
      'The network heals',
      'Split brain: nodes 12 and 42 both lead',
    ]);
    const { title, body, alts, link = '' } = slides[1]!;
    expect([title, ...body]).toEqual(['Leader 99 crashes', 'Node 99, the leader, crashes.']);
    expect(alts).toEqual([
      `${body[0]} The cluster: 7, 12, 23, 42, 99.`,
      expect.stringMatching(/sequence diagram.* Node 99 crashes\.$/),
      expect.stringMatching(/^Legend: /),
    ]);
    expect(slides.filter(({ xml }) => / ms pass/.test(xml))).toEqual([]);
    expect(link.split('#')[0]).toBe(SITE);
    const { at, document } = unwrap(decodeShareLink(link));
    expect(document).not.toHaveProperty('notes');
    run.seekEvent(at!.event);
    expect([run.playhead.us, run.hashAt()]).toEqual([500_000, at!.hash]);
  });

  it.each([
    [0, /^Leader 99 crashes/],
    [1_499_000, /^Leader 99 crashes/],
    [1_500_000, /Split brain/],
  ])('opens on the storyboard of the chapter at %i µs', async (us, title) => {
    const algorithm = (await loadAlgorithmWithProperties('bully'))!;
    const stage = { messages: 'focus', positions: {} } as const;
    const run = createSession(DEMO, algorithm);
    run.seekUs(us);
    const source = { scenario: DEMO, algorithm, stage, playhead: run.playhead };
    const { slides, atPlayhead } = await buildRunDeck(source, 'storyboards', OPTIONS);
    expect(atPlayhead).toBe(slides.findIndex((slide) => title.test(slide.title)));
    expect(slides[atPlayhead!]!.layout).toBe('Storyboard');
  });

  it('opens on the slide of the move at the playhead, although all moves share an instant', async () => {
    const run = await openHeldRun();
    playMoves(run, 'timeout n1, deliver n1>n2');
    const { playhead, algorithm } = run;
    playMoves(run, 'deliver n2>n1, crash n1');
    const stage = { messages: 'focus', positions: {} } as const;
    const source = { scenario: run.toScenario(), algorithm, stage, playhead };
    const { slides, atPlayhead } = await buildRunDeck(source, 'steps', OPTIONS);
    expect(slides[atPlayhead!]!.title).toContain('n2 votes for n1');
  });

  it('marks its texts as the truth if the pictures show one node’s view, unlike an image', async () => {
    const algorithm = (await loadAlgorithmWithProperties('bully'))!;
    const stage = { messages: 'focus', positions: {}, seenBy: '7' } as const;
    for (const selection of ['steps', 'storyboards'] as const) {
      const { slides } = await buildRunDeck(
        { scenario: DEMO, algorithm, stage },
        selection,
        OPTIONS,
      );
      for (const { body, footer } of slides.slice(1))
        expect(JSON.stringify([body, footer])).toContain('the truth, which node 7 cannot see');
    }
    const run = createSession(DEMO, algorithm);
    run.seekUs(500_000);
    const options = { subject: 'stage', look: 'paper', transparent: false, wide: false } as const;
    expect(renderRunSvg(run, options)).toContain('crashes');
    expect(renderRunSvg(run, { ...options, stage })).not.toContain('crashes');
  });

  it('has the start, each storyboard and each comment, whose text stays text, and warns of a lost comment', async () => {
    const say = '=1+1 <a:t>**&amp;</a:t> {{leader}} $& "';
    const comments = [
      { say: 'Node 99 leads.' },
      { after: 'crash', when: 'seated', say, title: 'Bullied' },
      { after: 'split', say: 'Who leads next?' },
      { after: 'heal', when: 'crashes', say: 'Never.' },
    ] as const;
    const deck = await buildDeck({ ...DEMO, comments }, 'storyboards');
    const [, ...slides] = await saveAndRead(deck);
    expect(slides.map(({ title, body }) => [title, ...body])).toEqual([
      [expect.stringMatching(/start/), 'Node 99 leads.'],
      ['Leader 99 crashes', 'Bully'],
      [
        'Bullied',
        say,
        expect.stringMatching(/^Leader 99 crashes\. Node 42 leads.*election messages/),
      ],
      [expect.stringMatching(/^Partition/), 'Who leads next?'],
      ['Split brain: nodes 12 and 42 both lead', expect.stringContaining('cannot reach')],
      [
        expect.stringMatching(/^The network heals\. Split brain/),
        expect.stringContaining('connected'),
      ],
    ]);
    expect(slides[1]!.alts.slice(0, 2)).toEqual([
      '(a) Leader 99 crashes.',
      expect.stringMatching(/^\(b\) /),
    ]);
    expect(deck.warnings).toEqual([expect.stringContaining('“Never.” is left out')]);
  });

  it('draws the diagram’s heads as the nodes are at the slide’s step', async () => {
    const run = createSession(DEMO, (await loadAlgorithmWithProperties('bully'))!);
    run.seekUs(2_500_000);
    const formatter = createExportTextFormatter(run);
    const { shape } = drawLatestSteps(run, formatter, PICTURE_FRAMES.diagram, {})!;
    const isLeader = ({ attribs }: { attribs: Record<string, string> }) =>
      /seq__head--(leads|claims)/.test(attribs['class'] ?? '');
    expect(DomUtils.findAll(isLeader, [shape])).toHaveLength(2);
  });

  it('keeps the comments in its links, up to 2,000 characters', async () => {
    const readLink = async (count: number) => {
      // Squares compress poorly.
      const comments = Array.from({ length: count }, (_, one) => ({
        say: Array.from({ length: 50 }, (_unused, at) => (1000 + 50 * one + at) ** 2).join(' '),
      }));
      const { slides } = await buildDeck({ ...DEMO, commands: [], comments }, 'storyboards');
      const slide = applyInclusions(slides, { hasLinks: true, hasNotes: false }, SITE)[1]!;
      const { document, at } = unwrap(decodeShareLink(slide.link));
      return { comments: document['comments'], at, warning: slide.linkWarning };
    };
    const [short, long] = [await readLink(1), await readLink(12)];
    expect(short).toMatchObject({ comments: { length: 1 }, warning: undefined });
    const warning = slidesTexts['slides.linksWithoutComments'];
    expect(long).toEqual({ comments: undefined, at: short.at, warning });
  });

  it('counts the site toward a link’s 2,000 characters, and says when it leaves one out', () => {
    const slide = { ...createTitleSlide('', []), link: '#s=commented', shorterLink: '#s=plain' };
    const readLink = (room: number) => {
      const site = SITE.padEnd(2000 - room, 'x');
      const [linked] = applyInclusions([slide], { hasLinks: true, hasNotes: false }, site);
      return [linked!.link.replace(site, ''), linked!.linkWarning];
    };
    expect([12, 11, 7].map(readLink)).toEqual([
      ['#s=commented', undefined],
      ['#s=plain', slidesTexts['slides.linksWithoutComments']],
      ['', expect.stringContaining('more than 2,000 characters are left out')],
    ]);
  });

  it('stops after 100 slides, and says so', async () => {
    const commands = Array.from({ length: 120 }, (_, at) => ({
      atMs: 100 + at,
      do: at % 2 === 0 ? ('crash' as const) : ('restart' as const),
      node: 'n1',
    }));
    const scenario = { v: 2, algorithm: 'bully', nodes: 2, commands } as const;
    const { slides, warnings } = await buildDeck(scenario, 'steps', {
      ...OPTIONS,
      hasDiagram: false,
    });
    expect(slides).toHaveLength(101);
    expect(warnings).toEqual([
      'The deck ends after 100 slides, and leaves out the rest of the run.',
    ]);
  });

  it('replaces the characters that XML forbids', async () => {
    const text = 'a\u0007\uD800\uFFFF';
    const slides = [createTitleSlide(text, toParagraphs(text), text)];
    const [saved] = await saveAndRead({ title: text, slides, warnings: [] }, { hasNotes: true });
    const safe = 'a\uFFFD\uFFFD\uFFFD';
    expect(saved).toMatchObject({ title: safe, body: [safe], notes: safe });
  });

  it('shrinks a long text', () => {
    const getPoints = (text: string): number | undefined =>
      placeTexts(
        { ...createTitleSlide('', toParagraphs(text)), layout: 'Picture above text' },
        '',
      )[0]?.points;
    expect(getPoints('A new leader.')).toBe(24);
    expect(getPoints('A new leader. '.repeat(28))).toBe(14);
  });
});

describe('the slides of a lesson', () => {
  const SCENES = [
    { say: 'The **highest** ID wins.', rules: ['One', 'Two'], part: 'Bully' },
    { ...ask('node', 'leader'), notes: 'Wait a minute.' },
  ];

  it('puts a question before its answer, and has notes only on request', async () => {
    const lesson = await loadScenes(...SCENES);
    const deck = await buildLessonDeck(await createLessonSource(lesson, '#learn=x'), OPTIONS);
    const slides = await saveAndRead(deck);
    expect(slides.map(({ title }) => title)).toEqual(['Test', 'Bully', '1', '2', '2: the answer']);
    const [rules, question, answer] = slides.slice(2);
    expect(rules!.body).toEqual(['The highest ID wins.', 'One', 'Two']);
    expect(rules!.xml).toContain('<a:buAutoNum type="arabicPeriod"');
    expect(rules!.xml).not.toContain('</a:r><a:pPr');
    expect(question).toMatchObject({ link: `${SITE}#learn=x&scene=2`, notes: '' });
    expect(question!.body.at(-1)).toBe('Well?');
    expect(question!.alts).toEqual(['The cluster: 0, 1, 2, 3, 4, 5, 6, 7.']);
    expect(answer!.body.slice(0, 2)).toEqual(['Well?', '6']);
    const changed = await saveAndRead(deck, { hasLinks: false, hasNotes: true });
    expect(changed[3]!.notes).toMatch(/^Wait a minute\.\s+Answer: 6/);
    expect(changed.filter(({ link }) => link !== undefined)).toEqual([]);
  });

  it('has one slide for a title, rules beside their picture, and a table that can be edited', async () => {
    const lesson = await loadScenes(
      { part: 'Bully', textOnly: true, titleSlide: true, say: 'The idea' },
      { rules: ['One'], keepsPicture: true },
      { textOnly: true, table: ['Name | Cost', '<Bully> | **High**', 'Ring'] },
    );
    const deck = await buildLessonDeck(await createLessonSource(lesson, null), OPTIONS);
    const [, title, rules, table] = await saveAndRead(deck);
    expect(title).toMatchObject({ title: '1', body: ['The idea'], alts: [] });
    expect(rules).toMatchObject({ body: ['One'], alts: [expect.stringContaining('The cluster')] });
    const cells = DomUtils.getElementsByTagName(
      'a:tc',
      parseDocument(table!.xml, { xmlMode: true }),
    );
    expect(cells.map((cell) => DomUtils.textContent(cell).trim()).join()).toBe(
      'Name,Cost,<Bully>,High,Ring,',
    );
  });

  it('links the phrases of a table and a text, unless links are left out', async () => {
    const links = [{ text: 'Bully', to: '#learn=bully' }];
    const lesson = await loadScenes({ textOnly: true, table: ['Use Bully'], say: 'Bully!', links });
    const deck = await buildLessonDeck(await createLessonSource(lesson, null), OPTIONS);
    const [, linked] = await saveAndRead(deck);
    expect(linked).toMatchObject({ body: ['Bully!'], link: `${SITE}#learn=bully` });
    expect(linked!.xml.match(/<a:hlinkClick r:id="rId\d+"/g)).toHaveLength(2);
    const [, plain] = await saveAndRead(deck, { hasLinks: false });
    expect([plain!.link, plain!.xml.includes('hlinkClick')]).toEqual([undefined, false]);
  });

  it('links a drawn question to its run, since the lesson would draw another', async () => {
    const lesson = await loadScenes({ ...ask('node', 'leader'), vary: { ids: true } });
    const { slides, warnings } = await buildLessonDeck(
      await createLessonSource(lesson, '#learn=x'),
      OPTIONS,
    );
    const { nodes } = unwrap(decodeShareLink(slides[1]!.link)).document;
    expect(slides[1]!.pictures[0]!.alt).toBe(
      `The cluster: ${(nodes as { id: string }[]).map(({ id }) => id).join(', ')}.`,
    );
    expect(warnings).toEqual([slidesTexts['slides.variant']]);
  });
});

it('captions the slide of a round with the whole round, like its title', async () => {
  const { scenario } = unwrap((await findScenarioLibraryEntry('ring/tanenbaum'))!.load());
  const { slides } = await buildDeck(scenario, 'steps', { ...OPTIONS, hasDiagram: false });
  const slide = slides.find(({ title }) => title.includes('6 skips node 7'));
  expect(JSON.stringify(slide?.body)).toContain('Node 6 skips node 7, which sent no ACK');
});

describe('the slides of an exercise', () => {
  const startAt = (node: string) => ({ atMs: 0, do: 'timeout', node }) as const;
  const createExercise = (algorithm: string, ids: string, rest: Partial<Scenario>): Scenario => ({
    v: 2,
    algorithm,
    nodes: ids.split(' ').map((id) => ({ id })),
    timing: 'textbook',
    ...rest,
  });
  /** Has the conventions that the exercise form chooses. */
  const createRaft = (starter: string): Scenario =>
    createExercise('raft', 'S1 S2 S3', {
      params: { backtracking: 'one', commitNotice: 'heartbeat', rejectedCandidate: 'candidate' },
      initial: { logs: { S1: [5, 6, 7], S2: [5, 8, 8, 8, 8], S3: [5, 8] } },
      commands: [startAt(starter)],
    });

  async function readDeck(id: string | Scenario): Promise<readonly string[]> {
    const scenario =
      typeof id === 'string' ? unwrap((await findScenarioLibraryEntry(id))!.load()).scenario : id;
    const { slides } = await buildDeck(scenario, 'storyboards');
    const join = ({ segments }: Paragraph): string => segments.map(({ text }) => text).join('');
    return slides
      .slice(1)
      .map(({ title, body, pictures }) =>
        [title, ...body.map(join), pictures[0]!.alt].join(' | ').replaceAll('\u00A0', ' '),
      );
  }

  it('begin with the question, and end with the formula that gives the count', async () => {
    const slides = await readDeck('ring/chang-roberts-worst');
    expect(slides[0]).toMatch(/^Question \| .* How many ELECTION messages are sent\?/);
    expect(slides.at(-1)).toMatch(
      /^Winner: 8 .* Worst case, .* n\(n \+ 1\)\/2 = 36 ELECTION messages/,
    );
    expect(slides.at(-1)).not.toContain('Best case');
  });

  it('answer the question that the library asks, and not only who wins', async () => {
    const slides = await readDeck('raft/figure-8-d');
    expect(slides[0]).toContain('Does the entry from term 2 survive?');
    expect(slides.at(-1)).toContain('It overwrites the entry from term 2');
    expect(slides.at(-1)).toMatch(/Logs at the end.* S2: 1 3\./);
  });

  it('names a deck after the figure whose endings it joins', async () => {
    const { scenario } = unwrap((await findScenarioLibraryEntry('raft/figure-8-steps-d'))!.load());
    const { title } = await buildDeck(scenario, 'storyboards');
    expect(title).toBe('Figure 8: after (c) comes either (d) or (e)');
  });

  it('keep the comparison in a vote’s reason on one line', async () => {
    const { scenario } = unwrap((await findScenarioLibraryEntry('raft/figure-7-a'))!.load());
    const { slides } = await buildDeck(scenario, 'storyboards');
    expect(JSON.stringify(slides.map(({ body }) => body))).toContain('(7\u00A0>\u00A06)');
  });

  it('show the votes of Raft’s Figure 7 beside the logs that decided them', async () => {
    const slides = await readDeck('raft/figure-7-a');
    expect(slides.find((one) => one.startsWith('a gets 4 votes and needs 4'))).toMatch(
      /b: Yes\. .* c: No\. .* d: No\. Its last term is higher \(7 > 6\) .*Logs at the start.* b: 1 1 1 4\. /,
    );
    expect(slides.find((one) => one.startsWith('Can win at the start: a, c, d |'))).toContain(
      'a gets 4 votes (a, b, e, f) | b gets 2 votes (b, f)',
    );
    expect(slides.at(-1)).toMatch(/^Winner: a \| b, e and f vote for a\./);
  });

  it('ask about the logs after the election, and answer with the final logs', async () => {
    const slides = await readDeck(createRaft('S2'));
    expect(slides[0]).not.toMatch(/nextIndex|commit,|cannot win/);
    expect(slides.at(-2)).toMatch(/^Question about the logs \| After a rejection.*S1: 5 6 7\./);
    expect(slides.at(-2)).not.toContain('cannot win');
    expect(slides.at(-1)).toMatch(
      /Rejected AppendEntries: 4 by S1.*Logs at the end.*S1: 5 8 8 8 8\./,
    );
    const deck = await buildDeck(createRaft('S2'), 'storyboards');
    expect(deck.slides[1]!.notes).toContain('A candidate that cannot win: stays a candidate');
  });

  it('say nothing about replication if no leader is elected', async () => {
    const slides = await readDeck(createRaft('S1'));
    expect(slides.join()).not.toMatch(/AppendEntries|Commits/);
    expect(slides.at(-1)).toContain('so it has 1 of the 2 votes that it needs');
  });

  it('show no formula for an election that a crash interrupts', async () => {
    const read = async (...later: NonNullable<Scenario['commands']>) => {
      const initial = { leader: '4', down: ['4'] };
      const commands = [startAt('1'), ...later];
      return (await readDeck(createExercise('bully', '1 2 3 4', { initial, commands }))).at(-1);
    };
    expect(await read()).toMatch(/\| 11 messages .* Worst case, .* = 11 /);
    expect(await read({ atMs: 3, do: 'crash', node: '3' })).not.toMatch(/(Best|Worst) case/);
  });

  it('account for the messages that a formula leaves out', async () => {
    const scenario = createExercise('ring', '3 6 5 0 1 4', {
      params: { variant: 'list' },
      initial: { leader: '6', down: ['6'] },
      commands: [startAt('3')],
    });
    expect((await readDeck(scenario)).at(-1)).toMatch(
      /\| 12 messages .* 2n = 10 [^|]*\| The total also counts 2 messages whose recipient is down/,
    );
  });

  it('leave room for a wider font in a long question', () => {
    const body = toParagraphs('A message takes two rounds on this link. '.repeat(9));
    const slide = { ...createTitleSlide('', body), layout: 'Picture beside text' } as const;
    // In Arial, the text would fit at 24 points.
    expect(placeTexts(slide, '')[0]!.points).toBe(23);
  });
});
