/**
 * Tests the CLI with in-memory streams and files. Stdout must contain only the result, and every
 * error must give a clear message on stderr.
 */
import { describe, expect, it } from 'vitest';
import { openScenarioDocument } from '../session/testing/runScenarioDocument';
import { loadAlgorithm } from '../algorithms/registry';
import { ENGINE_VERSION } from '../engine/types/runSpec';
import type { CliIo } from './stdioAndFileAccess';
import { runCommandLine } from './commandLineProgram';

interface Outcome {
  readonly code: number;
  readonly out: string;
  readonly said: string;
  /** The lines of each output file, by file name. */
  readonly files: ReadonlyMap<string, string[]>;
}

type Files = { readonly [name: string]: string | Uint8Array };

/** Runs the CLI with these input files. The file `-` is stdin. */
async function runInMemory(argv: readonly string[], files: Files = {}): Promise<Outcome> {
  const out: string[] = [];
  const said: string[] = [];
  const written = new Map<string, string[]>();
  const io: CliIo = {
    out: (text) => out.push(text),
    log: (line) => said.push(line),
    read: (path, bytesMax) => {
      const content = files[path];
      if (content === undefined) {
        return Promise.reject(Object.assign(new Error('no such file'), { code: 'ENOENT' }));
      }
      const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
      return Promise.resolve(bytes.slice(0, bytesMax));
    },
    lines: (path) => {
      if (path.startsWith('/nowhere/')) return Promise.reject(new Error('no such folder'));
      const lines: string[] = [];
      written.set(path, lines);
      return Promise.resolve({
        line: (text) => {
          lines.push(text);
          return Promise.resolve();
        },
        write: () => Promise.reject(new Error('Unexpected binary output')),
        close: () => Promise.resolve(),
      });
    },
  };
  const code = await runCommandLine(argv, io);
  return { code, out: out.join(''), said: said.join('\n'), files: written };
}

const RAFT = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '7',
  commands: [{ atMs: 1000, do: 'crash', node: 'leader' }],
  untilMs: 3000,
};
const BULLY = {
  v: 2,
  algorithm: 'bully',
  nodes: 5,
  seed: '7',
  commands: [
    { atMs: 1000, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
    { atMs: 4000, do: 'heal' },
  ],
  untilMs: 6000,
};
const FILES = { 'raft.json': JSON.stringify(RAFT), 'bully.json': JSON.stringify(BULLY) };

interface Summary {
  readonly traceHash: string;
  readonly seed: string;
  readonly endMs: number;
  readonly events: number;
  readonly reigns: readonly { leader: string; fromMs: number; toMs: number | null }[];
  readonly properties: readonly { id: string; verdict: string }[];
}

const parseSummary = ({ out }: Outcome): Summary => JSON.parse(out) as Summary;

describe('picture and events', () => {
  it('writes the same SVG to stdout for a file and for its share link', async () => {
    const first = await runInMemory(['picture', 'raft.json', '--at', '1,160'], FILES);
    expect(first).toMatchObject({ code: 0, said: '' });
    expect(first.out).toMatch(/^<svg [\s\S]*<\/svg>\n$/);
    const { link } = JSON.parse((await runInMemory(['link', 'raft.json'], FILES)).out) as {
      link: string;
    };
    expect((await runInMemory(['picture', link, '--at', '1160'])).out).toBe(first.out);
  });

  it('writes output files and infers the event format from the extension', async () => {
    const svg = await runInMemory(
      ['picture', 'raft.json', '--what', 'strip', '--out', 'a.svg'],
      FILES,
    );
    expect(svg).toMatchObject({ code: 0, out: '' });
    expect(svg.files.get('a.svg')?.join('\n')).toMatch(/^<svg .*<\/svg>$/s);
    const range = ['--from', '990', '--to', '1200'];
    const log = await runInMemory(['events', 'raft.json', ...range, '--out', 'run.ndjson'], FILES);
    const [event = ''] = log.files.get('run.ndjson') ?? [];
    expect(JSON.parse(event)).toMatchObject({ kind: expect.any(String) as string });
    expect((await runInMemory(['events', 'raft.json', ...range], FILES)).out).toMatch(
      /^sequenceDiagram\n/,
    );
  });

  it('prints one line per step, or per event with --all', async () => {
    const steps = ['events', 'raft.json', '--from', '1000', '--to', '1400', '--format'];
    const { out } = await runInMemory([...steps, 'steps'], FILES);
    expect(out).toMatch(
      /^ *at 1\ss {2}n\d crashes\n *\+\d+\sms {2}n\d .*\[RequestVote × 4, 1 lost]\n/,
    );
    const countLines = async (...rest: string[]): Promise<number> =>
      (await runInMemory([...steps, ...rest], FILES)).out.split('\n').length;
    expect(await countLines('steps', '--all')).toBe(await countLines('ndjson'));
  });

  it.each(['ring/leader-crashes', 'successor-watch/leader-crash', 'chubby/voting-master-crash'])(
    'draws the steps of %s beyond its highlight, and says who won and why',
    async (id) => {
      const { out } = await runInMemory(['picture', id, '--what', 'steps'], FILES);
      expect(out).toMatch(/>(Node |n)\d+ is the (leader|master)[^<]* because /);
    },
  );

  it(
    'draws the storyboard of the chapter at a time, or of each chapter in a range',
    { tags: ['full'] },
    async () => {
      const listTitles = async (...range: string[]): Promise<readonly string[]> => {
        const { out } = await runInMemory(
          ['picture', 'bully/two-leaders', '--what', 'storyboard', ...range],
          FILES,
        );
        return [...out.matchAll(/<text x="40" y="4\d"[^>]*>([^<]*)/g)].map(([, title]) => title!);
      };
      const all = await listTitles('--from', '0');
      expect(all).toEqual([
        expect.stringContaining('Split brain'),
        expect.stringMatching(/^The network heals/),
      ]);
      expect(await listTitles('--at', '2400')).toEqual(all.slice(0, 1));
      expect(await listTitles()).toEqual(all.slice(1));
    },
  );

  it('draws the storyboard of a step that shares its instant with the next fault', async () => {
    const run = await openScenarioDocument({ algorithm: 'raft', nodes: 5, untilMs: 2000 });
    run.computeTo(1_000_000, Infinity);
    run.seekEvent(run.leadershipPeriods[0]!.fromEvent + 1);
    run.act({ do: 'crash', node: 'leader' });
    const files = { 'a.json': JSON.stringify(run.toScenario()) };
    const { out: steps } = await runInMemory(['events', 'a.json', '--format', 'steps'], files);
    const crash = steps.split('\n').findIndex((line) => line.includes('crashes')) + 1;
    const draw = async (line: number) =>
      (await runInMemory(['picture', 'a.json', '--what', 'storyboard', '--step', `${line}`], files))
        .out;
    expect(await draw(crash)).toContain('crashes');
    expect(await draw(crash - 1)).not.toContain('crashes');
  });

  it('draws the steps of a range, and says if they are too many', async () => {
    const steps = ['picture', 'raft.json', '--what', 'steps'];
    const start = await runInMemory([...steps, '--from', '0', '--to', '900'], FILES);
    expect(start).toMatchObject({ code: 0, said: '' });
    expect(start.out).toContain('is the leader');
    expect(start.out).not.toContain('crashes');
    const all = await runInMemory([...steps, '--all'], FILES);
    expect(all.code).toBe(0);
    expect(all.said).toMatch(/left out, because a picture holds at most 100\. Use --from and --to/);
  });

  it.each([
    [
      ['picture', 'raft.json', '--out', 'a.png'],
      /a\.png: the CLI exports only SVG.*rsvg-convert a\.svg/,
    ],
    [['picture', 'raft.json', '--at', '9000'], /--at 9000 is after the end .*3000 ms/],
    [
      ['picture', 'raft.json', '--what', 'all'],
      /--what must be stage, strip, timeline, steps or storyboard, not 'all'/,
    ],
    [['picture', 'raft.json', '--all'], /--all .* needs --what steps/],
    [['events', 'raft.json', '--from', '900', '--to', '800'], /--from \(900 ms\) must be earlier/],
    [
      ['events', 'raft.json', '--format', 'pdf'],
      /--format must be mermaid, shiviz, ndjson, text or steps/,
    ],
    [['picture', 'raft.json', '--out', '/nowhere/a.svg'], /^Cannot write .*: no such folder/],
  ])('reports a usage error for %j', async (argv, pattern) => {
    const outcome = await runInMemory(argv, FILES);
    expect(outcome).toMatchObject({ code: 1, out: '' });
    expect(outcome.said).toMatch(pattern);
  });
});

describe('run', () => {
  it('summarizes a leader crash with two leadership periods, no bugs and a stable hash', async () => {
    const first = await runInMemory(['run', 'raft.json'], FILES);
    expect(first).toMatchObject({ code: 0, said: '' });
    const summary = parseSummary(first);
    expect(summary.reigns).toHaveLength(2);
    expect(summary.reigns[0]?.toMs).toBe(1000);
    expect(summary.properties.map(({ verdict }) => verdict)).not.toContain('bug');
    expect(summary.traceHash).toMatch(/^[0-9a-f]{32}$/);
    expect((await runInMemory(['run', 'raft.json'], FILES)).out).toBe(first.out);
  });

  it('gives the same run from a file, stdin and a share link', async () => {
    const file = parseSummary(await runInMemory(['run', 'raft.json'], FILES));
    const stdin = parseSummary(await runInMemory(['run', '-'], { '-': FILES['raft.json'] }));
    const { link } = JSON.parse((await runInMemory(['link', 'raft.json'], FILES)).out) as {
      link: string;
    };
    const linked = parseSummary(await runInMemory(['run', link]));
    const inFile = parseSummary(
      await runInMemory(['run', 'link.txt'], { 'link.txt': `${link}\n` }),
    );
    const mail = `Look at this:\n> <https://example.org/${link.replace('#', '%23').slice(0, 60)}\n> ${link.slice(58)}>.\n`;
    const inMail = parseSummary(await runInMemory(['run', '-'], { '-': mail }));
    const inWords = parseSummary(
      await runInMemory(['run', `(example.org/${link}&amp;utm_source=mail)`]),
    );
    for (const other of [stdin, linked, inFile, inMail, inWords]) expect(other).toEqual(file);
  });

  it('reports split brain in partitioned Bully as an expected violation', async () => {
    const outcome = await runInMemory(['run', 'bully.json'], FILES);
    expect(outcome.code).toBe(0);
    const { reigns, properties } = parseSummary(outcome);
    const [first, second] = reigns.filter(({ toMs }) => toMs === null || toMs > 1500);
    expect(new Set([first?.leader, second?.leader]).size).toBe(2);
    expect(second?.fromMs).toBeLessThan(first?.toMs ?? Infinity);
    const verdicts = properties.map(({ verdict }) => verdict);
    expect(verdicts).toContain('lesson');
    expect(verdicts).not.toContain('bug');
  });

  it('accepts --seed and --until', async () => {
    const baseline = parseSummary(await runInMemory(['run', 'raft.json'], FILES));
    const other = parseSummary(await runInMemory(['run', 'raft.json', '--seed', '8'], FILES));
    expect(other.seed).toBe('8');
    expect(other.traceHash).not.toBe(baseline.traceHash);
    const short = parseSummary(await runInMemory(['run', 'raft.json', '--until=500.5'], FILES));
    expect(short.endMs).toBe(500.5);
    expect(short.events).toBeLessThan(baseline.events);
    const grouped = parseSummary(
      await runInMemory(['run', 'raft.json', '--until', '1,500'], FILES),
    );
    expect(grouped.endMs).toBe(1500);
  });

  it('accepts values and file names that start with a dash', async () => {
    const files = { '-a.json': FILES['raft.json'] };
    expect(
      parseSummary(await runInMemory(['run', '--seed', '-x', '--', '-a.json'], files)).seed,
    ).toBe('-x');
  });

  it('stops after 10 s by default', async () => {
    const { untilMs: _, ...open } = RAFT;
    const outcome = await runInMemory(['run', '-'], { '-': JSON.stringify(open) });
    expect(parseSummary(outcome).endMs).toBe(10_000);
  });

  it('writes one line of JSON per event with --trace', async () => {
    const outcome = await runInMemory(['run', 'raft.json', '--trace', 'out.ndjson'], FILES);
    const lines = outcome.files.get('out.ndjson') ?? [];
    expect(lines).toHaveLength(parseSummary(outcome).events);
    const events = lines.map((line) => JSON.parse(line) as { event: number; kind: string });
    expect(events.map(({ event }) => event)).toEqual(lines.map((_, index) => index));
    expect(events.filter(({ kind }) => kind === 'command')).toMatchObject([
      { atMs: 1000, command: 0, effects: [] },
    ]);
    expect(events.find(({ kind }) => kind === 'deliver')).toMatchObject({
      node: expect.stringMatching(/^n\d$/) as string,
      message: { name: expect.stringMatching(/^n\d>n\d#1$/) as string, type: 'RequestVote' },
    });
  });

  it('ignores an unknown key and prints a note', async () => {
    const outcome = await runInMemory(['run', '-'], {
      '-': JSON.stringify({ ...RAFT, colour: 'red' }),
    });
    expect(outcome.code).toBe(0);
    expect(outcome.said).toBe(
      'Note: colour: Unknown key "colour". Check the spelling, or remove the key.',
    );
  });
});

describe('link and open', () => {
  it("round-trip a scenario and record the link's versions", async () => {
    for (const [name, scenario] of [
      ['raft.json', RAFT],
      ['bully.json', BULLY],
    ] as const) {
      const { link } = JSON.parse((await runInMemory(['link', name], FILES)).out) as {
        link: string;
      };
      const opened = await runInMemory(['open', link]);
      expect(opened).toMatchObject({ code: 0, said: '' });
      expect(JSON.parse(opened.out)).toStrictEqual({
        ...scenario,
        made: {
          engine: ENGINE_VERSION,
          algorithm: (await loadAlgorithm(scenario.algorithm))?.version,
        },
      });
    }
  });

  it('prefix the fragment with the --base URL', async () => {
    const base = 'https://example.org/conclave/?a=b#old';
    const outcome = await runInMemory(['link', 'raft.json', '--base', base], FILES);
    const { link } = JSON.parse(outcome.out) as { link: string };
    expect(link).toMatch(/^https:\/\/example\.org\/conclave\/\?a=b#s=[\w-]+$/);
    expect((await runInMemory(['open', link])).code).toBe(0);
    expect(await runInMemory(['link', 'raft.json', '--base', 'here'], FILES)).toMatchObject({
      code: 1,
    });
  });
});

describe('algorithms and describe', () => {
  it('list the algorithms', async () => {
    const { code, out } = await runInMemory(['algorithms']);
    expect(code).toBe(0);
    const list = JSON.parse(out) as { id: string; idea: string }[];
    expect(list.map(({ id }) => id)).toEqual(expect.arrayContaining(['raft', 'bully']));
    for (const { idea } of list) expect(idea).toMatch(/\S/);
  });

  it.each(['raft', 'bully', 'payments', 'register'])(
    'print the parameters, messages, rules and properties of %s',
    async (id) => {
      const { code, out } = await runInMemory(['describe', id]);
      expect(code).toBe(0);
      const said = JSON.parse(out) as {
        params: { name: string; unit: string; shape: string; source: string; help: string }[];
        messages: { [type: string]: object };
        rules: { id: string; source: string; lines: string[] }[];
        properties: { id: string; kind: string; claim: string; source: string }[];
      };
      expect(said).toMatchObject({ id, version: expect.any(Number) as number });
      for (const list of [said.params, said.rules, said.properties, Object.keys(said.messages)]) {
        expect(list.length).toBeGreaterThan(0);
      }
      for (const { name, source, help } of said.params) {
        expect(source, name).toMatch(/\S/);
        // A missing translation would print its key, which has no spaces.
        expect(help, name).toMatch(/ /);
      }
      for (const { id: rule, source, lines } of said.rules) {
        expect(source, rule).toMatch(/\S/);
        expect(lines.length, rule).toBeGreaterThan(0);
      }
    },
  );

  it('ignore the case of the name', async () => {
    expect((await runInMemory(['describe', 'Raft'])).out).toBe(
      (await runInMemory(['describe', 'raft'])).out,
    );
  });

  it('list only what a workload adds to the algorithm', async () => {
    const said = JSON.parse((await runInMemory(['describe', 'payments'])).out) as {
      kinds: string[];
      rules: { id: string }[];
      properties: { id: string }[];
    };
    expect(said.kinds).toEqual(['customer', 'bank', 'database']);
    expect(said.rules.map(({ id }) => id)).toEqual(expect.arrayContaining(['app:PY4', 'PB1']));
    const ids = said.properties.map(({ id }) => id);
    expect(ids).toEqual(['PAY1', 'PAY2', 'PAY3', 'PAY4', 'PAY5', 'PAY6']);
  });

  it('list the commands, actions and live parameters', async () => {
    const said = JSON.parse((await runInMemory(['describe', 'raft'])).out) as {
      commands: string[];
      actions: string[];
      live: string[];
    };
    expect(said.commands).toHaveLength(24);
    expect(said.commands).toEqual(
      expect.arrayContaining(['crash', 'wipe', 'clock', 'set', 'deliver', 'hold', 'choose']),
    );
    const members = ['add', 'addLearner', 'promote', 'demote', 'remove', 'change'];
    expect(said.actions).toEqual(['transfer', ...members]);
    expect(said.live).toEqual(['electionTimeoutMs', 'heartbeatMs']);
  });

  it('describe each variant that is a separate protocol', async () => {
    const said = JSON.parse((await runInMemory(['describe', 'paxos'])).out) as {
      params: { name: string; variants?: string[] }[];
      rules: { id: string }[];
      forms: { variant: string; actions: string[]; messages: object; rules: string[] }[];
    };
    expect(said.params).toContainEqual(
      expect.objectContaining({ name: 'leaseMs', variants: ['lease'], default: 7000 }),
    );
    const shared = said.params.find(({ name }) => name === 'retryMs');
    expect(shared).not.toHaveProperty('variants');
    const lease = said.forms.find(({ variant }) => variant === 'lease');
    expect(lease?.actions).toEqual(['release']);
    expect(Object.keys(lease?.messages ?? {})).toContain('Propose');
    const ids = said.rules.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    for (const { rules } of said.forms) for (const rule of rules) expect(ids).toContain(rule);
  });

  it('include the range and shape of a parameter', async () => {
    const { params } = JSON.parse((await runInMemory(['describe', 'raft'])).out) as {
      params: object[];
    };
    expect(params).toContainEqual(
      expect.objectContaining({
        name: 'electionTimeoutMs',
        unit: 'ms',
        shape: 'range',
        default: [150, 300],
        range: [0.001, 14_400_000],
        live: true,
      }),
    );
  });
});

describe('options consumed by npm', () => {
  const getSuggestion = async (words: readonly string[], env: object): Promise<string> => {
    const said: string[] = [];
    const io = { log: (line: string) => said.push(line), out: () => undefined } as unknown as CliIo;
    const code = await runCommandLine(words, io, { npm_lifecycle_event: 'sim', ...env });
    return `${code} ${said.join(' ').replace(/^.* -- /, '')}`;
  };

  it('are restored after -- in the suggested command', async () => {
    const seed = { npm_config_seed: '3', npm_config_jobs: 'max' };
    expect(await getSuggestion(['run', 'x.json'], seed)).toBe('1 run x.json --seed 3');
    const left = { npm_config_seed: 'true' };
    expect(await getSuggestion(['run', '#s=a b', '3'], left)).toBe("1 run '#s=a b' --seed 3");
    const vary = { npm_config_vary: 'x.json', npm_config_first_seed: '5' };
    expect(await getSuggestion(['lab'], vary)).toBe('1 lab x.json --first-seed 5 --vary');
    const both = { npm_config_runs: 'true', npm_config_first_seed: 'true' };
    expect(await getSuggestion(['lab', 'x.json', '10', '5'], both)).toBe(
      '1 lab x.json --runs N --first-seed K',
    );
  });

  it('trigger a hint when only the value of --format remains', async () => {
    const said: string[] = [];
    const io = { log: (line: string) => said.push(line) } as unknown as CliIo;
    expect(
      await runCommandLine(['run', 'x.json', 'text'], io, { npm_lifecycle_event: 'sim' }),
    ).toBe(1);
    expect(said[1]).toContain("check that '--' follows 'sim'");
  });

  it("are ignored outside the sim script or if they are npm's own", async () => {
    const other = { npm_lifecycle_event: 'test', npm_config_seed: '3' };
    expect(await getSuggestion(['algorithms'], other)).toBe('0 ');
    expect(await getSuggestion(['algorithms'], { npm_config_jobs: 'max' })).toBe('0 ');
  });
});

describe('error messages and exit codes', () => {
  it.each([
    [[], 1, /^Usage: /],
    [['fly'], 1, /^Unknown subcommand 'fly'\.\nRun '.* --help' for usage\.$/],
    [['rnu', 'raft.json'], 1, /^Unknown subcommand 'rnu'\. Did you mean 'run'\?/],
    [['swep', '--help'], 1, /Did you mean 'sweep'\?/],
    [['help', 'swep'], 1, /Did you mean 'sweep'\?/],
    [['run'], 1, /^Missing required argument 'scenario'\.\nRun '.* run --help'/],
    [['run', 'a', 'b'], 1, /Expected 1 argument but got 2: a, b\./],
    [['run', 'raft.json', '--sede', '8'], 1, /^Unknown option '--sede'\. Did you mean '--seed'\?/],
    [['run', 'raft.json', '--sede=8'], 1, /^Unknown option '--sede'\. Did you mean '--seed'\?/],
    [['run', 'raft.json', '-x'], 1, /^Unknown option '-x'/],
    [['run', 'raft.json', '--seed'], 1, /^Option '--seed <seed>' requires a value\./],
    [['run', 'raft.json', '--seed='], 1, /^Option '--seed <seed>' requires a value\./],
    [['run', 'raft.json', '--format', 'txt'], 1, /json or text, not 'txt'\. Did you mean 'text'\?/],
    [['run', 'raft/split-vot'], 1, /Did you mean 'raft\/split-vote'\?/],
    [['run', 'split-vote'], 1, /Did you mean 'raft\/split-vote'\?/],
    [['lesson', 'course/1-start-her'], 1, /Did you mean 'course\/1-start-here'\?/],
    [['list', 'ratf'], 1, /^Unknown group 'ratf'\. Did you mean 'raft'\?/],
    [['grade', 'raft', '-', '--csv', '--format', 'text'], 1, /cannot be used together/],
    [['run', 'raft.json', '--seed', 'x'.repeat(81)], 1, /^--seed must be plain text/],
    [['run', 'raft.json', '--until', 'soon'], 1, /^--until must be a number from 0.001 to/],
    [['run', 'raft.json', '--until', '0'], 1, /^--until must be a number/],
    [
      ['run', 'raft.json', '--until', '1,500s'],
      1,
      /^--until 1,500s is ambiguous\. Write either 1\.500 or 1500/,
    ],
    [['run', 'raft.json', '--trace', '/nowhere/x'], 1, /^Cannot write \/nowhere\/x/],
    [['run', 'none.json'], 1, /^No file or built-in scenario is named 'none\.json'\.\n/],
    [
      ['describe', 'tao'],
      1,
      /^Unknown algorithm or workload 'tao'\. Choose from: raft, bully, ring\b/,
    ],
    [['algorithms', 'x'], 1, /^Too many arguments for 'algorithms'/],
    [['open', 'http://127.0.0.1/#kept=ab1'], 2, /too large to fit in a link, and it is not stored/],
    [['open', '#s=AAAA'], 2, /^The link cannot be opened:\n {2}link: The link/],
    [['run', 'bad.json'], 2, /^bad\.json cannot be opened:\n {2}Invalid JSON at line 2/],
    [['link', 'zero.json'], 2, /\n {2}nodes: 0 is too small\./],
    [['run', 'binary.json'], 2, /The file is not valid UTF-8/],
    [['run', 'huge.json'], 2, /The file is larger than 2 MiB/],
    [['link', 'long.json'], 2, /Save a file instead/],
  ])('%j', async (argv, code, words) => {
    const commands = Array.from({ length: 3000 }, (_, index) => ({
      atMs: ((index * 7919) % 9973) + index / 1000,
      do: 'heal',
    }));
    const outcome = await runInMemory(argv, {
      ...FILES,
      'bad.json': '{\n]',
      'zero.json': JSON.stringify({ ...RAFT, nodes: 0 }),
      'binary.json': Uint8Array.from([0x22, 0xff, 0x22]),
      'huge.json': JSON.stringify('é'.repeat(2 << 20)),
      'long.json': JSON.stringify({ ...RAFT, commands }),
    });
    expect(outcome.said).toMatch(words);
    expect(outcome).toMatchObject({ code, out: '' });
  });
});

it('run warns when the real system would behave differently', async () => {
  const scenario = { ...RAFT, commands: [{ atMs: 1000, do: 'wipe', node: 'n1' }] };
  const { code, out, said } = await runInMemory(['run', '-'], { '-': JSON.stringify(scenario) });
  expect(code).toBe(0);
  expect(JSON.parse(out)).toMatchObject({ deviations: [{ atMs: 1000 }] });
  expect(said).toContain(
    'After 1000 ms, the real system may behave differently. In this simulation, a wiped',
  );
});
