/** Tests which event leads from which mode to which. */
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../scenario/types';
import type { Mode, ModeEvent, OpenCause } from './modeTransitions';
import { getModeTransition } from './modeTransitions';

const RUN: Scenario = { v: 2, algorithm: 'bully', nodes: 3 };
const EXERCISE: Scenario = { ...RUN, timing: 'textbook' };
const COUNTEREXAMPLE: Scenario = { ...RUN, view: { explain: 'G1' } };
const PROGRAM: Scenario = { ...RUN, algorithm: 'custom', program: '' };

const counterexample = { kind: 'counterexample', property: 'G1' } as const;
const lesson = {
  page: 'learn',
  url: null,
  comparison: null,
} as const;

const MODES: readonly Mode<string>[] = [
  { kind: 'run' },
  { kind: 'exercise' },
  counterexample,
  { kind: 'program' },
  { kind: 'comparison', comparison: 'old', previous: counterexample },
  { kind: 'lesson', ...lesson },
  { kind: 'homework', ...lesson },
];

const open = (scenario: Scenario, cause: OpenCause = 'open'): ModeEvent<string> => ({
  type: 'openRun',
  scenario,
  cause,
});

/** Lists the next mode's kind for each of `MODES`. A star marks a mode that is not left. */
const describeEvent = (event: ModeEvent<string>): string =>
  MODES.map((mode) => getModeTransition(mode, event, true))
    .map(({ next, isLeaving }) => next.kind + (isLeaving ? '' : '*'))
    .join(' ');

describe('from run, exercise, counterexample, program, comparison, lesson and homework', () => {
  it.each<readonly [string, ModeEvent<string>, string]>([
    ['opening a run', open(RUN), 'run run run program* run lesson* homework*'],
    [
      'opening an exercise',
      open(EXERCISE),
      'exercise exercise exercise program* exercise lesson* homework*',
    ],
    [
      'opening a counterexample',
      open(COUNTEREXAMPLE),
      'counterexample counterexample counterexample program* counterexample lesson* homework*',
    ],
    ['opening a program', open(PROGRAM), 'run run run program* run lesson* homework*'],
    ['revising the run', open(RUN, 'revise'), 'run* run* run program* run lesson* homework*'],
    [
      'explaining a violation',
      { type: 'explain', property: 'G2' },
      'counterexample* counterexample* counterexample* program* comparison* lesson* homework*',
    ],
    [
      'comparing',
      { type: 'compare', comparison: 'new', cause: 'open' },
      'comparison comparison comparison comparison comparison lesson* homework*',
    ],
    [
      'closing the comparison',
      { type: 'closeComparison' },
      'run* exercise* counterexample* program* counterexample lesson* homework*',
    ],
    [
      'opening homework',
      { type: 'openLesson', kind: 'homework', page: 'learn', url: '#l=1' },
      Array(7).fill('homework').join(' '),
    ],
    [
      'showing another page',
      { type: 'hide' },
      'run* exercise* counterexample* program* comparison* run run',
    ],
  ])('%s', (_, event, expected) => {
    expect(describeEvent(event)).toBe(expected);
  });
});

describe('the mode to return to', () => {
  const follow = (mode: Mode<string>, ...events: readonly ModeEvent<string>[]): Mode<string> =>
    events.reduce((now, event) => getModeTransition(now, event, true).next, mode);

  it('outlasts a second comparison', () => {
    const compare = { type: 'compare', comparison: 'new', cause: 'open' } as const;
    const events = [compare, compare, { type: 'closeComparison' }] as const;
    expect(follow(counterexample, ...events)).toEqual({ ...counterexample, isExplored: false });
  });

  it('is the editor if a run replaces a comparison on Code', () => {
    const compare = { type: 'compare', comparison: 'new', cause: 'open' } as const;
    expect(follow({ kind: 'program' }, compare, open(PROGRAM))).toEqual({ kind: 'program' });
  });
});
