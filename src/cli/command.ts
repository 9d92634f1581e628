/**
 * The headless command: finds the verb, reads its arguments, runs it, and turns every way it can end
 * into an exit code. What was asked for goes to stdout, as JSON; words go to stderr.
 */
import type { Args, Signature } from './args';
import type { ExitCode } from './exit';
import type { Io } from './io';
import { readArgs } from './args';
import { check } from './check';
import { CLUSTERS_MAX } from '../scenario/limits';
import { compare } from './compare';
import { INSTALLED, calledAs } from './called';
import { algorithms, describe } from './describe';
import { EXIT, Ended, usage } from './exit';
import { grade } from './grade';
import { lab } from './lab';
import { lesson } from './lesson';
import { link, open } from './links';
import { merge } from './merge';
import type { Environment } from './npm';
import { lineMeant } from './npm';
import { run } from './run';
import { sweep } from './sweep';
import { events, picture } from './takeAlong';

interface Verb extends Signature {
  readonly name: string;
  /** One line for the help. */
  readonly does: string;
  readonly perform: (args: Args, io: Io) => Promise<ExitCode> | ExitCode;
}

const VERBS: readonly Verb[] = [
  {
    name: 'run',
    given: ['FILE-or-LINK'],
    options: ['seed', 'until', 'trace'],
    does: 'one run; prints its summary',
    perform: run,
  },
  {
    name: 'lab',
    given: ['FILE-or-LINK'],
    options: ['runs', 'first-seed', 'jobs', 'election', 'csv', 'until', 'shard'],
    flags: ['claims', 'vary'],
    does: 'many runs with a seed each; prints percentiles and every run',
    perform: lab,
  },
  {
    name: 'compare',
    given: ['FILE-or-LINK', 'FILE-or-LINK'],
    givenMax: CLUSTERS_MAX,
    options: ['runs', 'first-seed', 'jobs'],
    flags: ['vary'],
    does: 'clusters side by side under the faults of the first, many runs with a seed each',
    perform: compare,
  },
  {
    name: 'sweep',
    given: ['FILE-or-LINK'],
    options: ['over', 'runs', 'first-seed', 'jobs', 'election', 'until'],
    flags: ['vary'],
    does: 'many runs for each value of a parameter, of nodes or of loss; prints percentiles',
    perform: sweep,
  },
  {
    name: 'merge',
    given: ['REPORT'],
    givenMax: 100_000,
    options: [],
    does: 'the reports of all shards of a lab to one',
    perform: merge,
  },
  {
    name: 'check',
    given: [],
    options: ['runs', 'algorithm', 'workload', 'first-seed', 'jobs'],
    does: 'the swarm: random faults, every property, then progress; prints what came of it',
    perform: check,
  },
  {
    name: 'lesson',
    given: ['FILE-or-LINK'],
    options: ['solutions'],
    does: 'plays every scene of a lesson; prints what opens and ends it, and which answer is right',
    perform: lesson,
  },
  {
    name: 'grade',
    given: ['LESSON', 'ANSWERS'],
    options: ['base', 'out'],
    flags: ['csv'],
    does: 'grades the answers in a CSV, HTML, email or text file; prints JSON or CSV, or saves CSV with --out',
    perform: grade,
  },
  {
    name: 'link',
    given: ['FILE'],
    options: ['base'],
    does: 'a scenario to a link',
    perform: link,
  },
  { name: 'open', given: ['LINK'], options: [], does: 'a link to its scenario', perform: open },
  {
    name: 'picture',
    given: ['FILE-or-LINK'],
    options: ['out', 'what', 'at', 'theme', 'from', 'to', 'seed', 'until'],
    flags: ['wide', 'transparent'],
    does: 'the stage, the strip or the timeline as an SVG that stands alone',
    perform: picture,
  },
  {
    name: 'events',
    given: ['FILE-or-LINK'],
    options: ['out', 'format', 'from', 'to', 'at', 'seed', 'until'],
    flags: ['all'],
    does: 'the events of a stretch of a run as a sequence diagram, a ShiViz log or lines of JSON',
    perform: events,
  },
  {
    name: 'algorithms',
    given: [],
    options: [],
    does: 'what there is, one line each',
    perform: algorithms,
  },
  {
    name: 'describe',
    given: ['ID'],
    options: [],
    does: 'all of one algorithm or workload: parameters, messages, commands, actions, rules, properties',
    perform: describe,
  },
];

/** What the value of an option is, for the help. */
const VALUES: { readonly [option: string]: string } = {
  seed: 'S',
  until: 'MS',
  trace: 'OUT.ndjson',
  runs: 'N',
  workload: 'KIND',
  'first-seed': 'K',
  jobs: 'WORKERS',
  election: 'fault|first|last|N|all',
  csv: 'OUT.csv',
  shard: 'I/N',
  over: 'NAME=A,B,C',
  algorithm: 'ID',
  base: 'URL',
  solutions: 'FILE',
  out: 'FILE',
  what: 'stage|strip|timeline',
  at: 'MS',
  from: 'MS',
  to: 'MS',
  theme: 'paper|night',
  format: 'mermaid|shiviz|ndjson',
};

function callOf({ name, given, givenMax = given.length, options, flags = [] }: Verb): string {
  const optional = [
    ...options.map((option) => `[--${option} ${VALUES[option] ?? 'VALUE'}]`),
    ...flags.map((flag) => `[--${flag}]`),
  ];
  const more = givenMax > given.length ? ['...'] : [];
  return [name, ...given, ...more, ...optional].join(' ');
}

function helpLines(): string[] {
  const calls = VERBS.map(callOf);
  const name = calledAs();
  const width = Math.max(...calls.map((call) => call.length));
  return [
    `Usage: ${name} VERB ...`,
    ...(name === INSTALLED
      ? [
          `       ${name} [--port N] [--class [SCENE]]   shows the page, with --class to the whole room`,
        ]
      : []),
    '',
    ...VERBS.map(({ does }, index) => `  ${(calls[index] ?? '').padEnd(width)}  ${does}`),
    '',
    'FILE is the name of a scenario file, or - for stdin. A LINK begins with #s= or is a whole',
    'address; put it in quotes. It may also stand in a FILE, in whatever text. JSON goes to stdout,',
    'and so do pictures, diagrams and the table of grade --csv; words go to stderr.',
    '',
    'Exit codes: 0 fine, 1 called wrongly, 2 scenario, lesson or link refused, 10 the simulator',
    'failed, 11 a safety property broken, 12 no progress where there should be, 13 a run that differs',
    'when repeated, 14 something never seen that should be (in a lesson: a scene that does not hold),',
    '15 stopped at a limit.',
  ];
}

function verbOf(name: string): Verb {
  const verb = VERBS.find((one) => one.name === name);
  if (verb !== undefined) return verb;
  const known = VERBS.map((one) => one.name).join(', ');
  throw new Ended(EXIT.usage, [`There is no verb ${name}; there are ${known}. Try --help.`]);
}

/** Refuses a call of which npm has kept a part. */
function checkWhole(verb: Verb, words: readonly string[], env: Environment): void {
  const meant = lineMeant(verb, words, env, VALUES);
  if (meant === null) return;
  const problem = 'npm took options of this call for itself, because -- is missing after "sim".';
  throw usage(`${problem} Write: npm run -s sim -- ${meant}`);
}

/** Runs the command with these arguments. Never throws; the answer is the exit code. */
export async function command(
  argv: readonly string[],
  io: Io,
  env: Environment = {},
): Promise<ExitCode> {
  try {
    const [name, ...rest] = argv;
    if (name === '--help' || name === '-h' || name === 'help') {
      for (const line of helpLines()) io.say(line);
      return EXIT.fine;
    }
    if (name === undefined) {
      throw new Ended(EXIT.usage, ['Say what to do.', ...helpLines()]);
    }
    const verb = verbOf(name);
    if (rest.includes('--help') || rest.includes('-h')) {
      io.say(`${callOf(verb)}  ${verb.does}`);
      return EXIT.fine;
    }
    checkWhole(verb, rest, env);
    return await verb.perform(readArgs(verb.name, verb, rest), io);
  } catch (ended) {
    if (ended instanceof Ended) {
      for (const line of ended.lines) io.say(line);
      return ended.code;
    }
    io.say(`The simulator failed: ${ended instanceof Error ? ended.message : String(ended)}`);
    if (ended instanceof Error && ended.stack !== undefined) io.say(ended.stack);
    return EXIT.crash;
  }
}
