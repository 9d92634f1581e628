/** Tests how library scenarios are classified by topic and difficulty. */
import { describe, expect, it } from 'vitest';
import { registry } from '../algorithms/registry';
import { library } from './library';
import { LEVELS, levelOf, QUESTIONS, questionOf } from './questions';
import type { Command, Scenario } from './types';

const with_ = (part: Partial<Scenario>): Scenario => ({
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  ...part,
});
const crash: Command = { atMs: 100, do: 'crash', node: 'leader' };
const timeout = (node: string): Command => ({ atMs: 130, do: 'timeout', node });

describe("scenario classification", () => {
  it("derives the topic from the commands and the workload", () => {
    expect(questionOf(with_({}))).toBe('election');
    expect(questionOf(with_({ commands: [crash] }))).toBe('crash');
    // The crash only sets up the race between two candidates, so the topic is the election.
    const race = [crash, timeout('n1'), timeout('n2')];
    expect(questionOf(with_({ commands: race }))).toBe('election');
    expect(questionOf(with_({ workload: { kind: 'payments' }, commands: [crash] }))).toBe(
      'purpose',
    );
  });

  it("raises the difficulty with each additional concept", () => {
    expect(levelOf(with_({ commands: [crash] }))).toBe('first');
    expect(levelOf(with_({ commands: [crash], params: { preVote: true } }))).toBe('next');
    const clocks = { n1: { ppm: 1000 } };
    expect(levelOf(with_({ commands: [crash], params: { preVote: true }, clocks }))).toBe('deep');
  });
});

describe('the library', () => {
  it("covers every topic and level, and has a beginner scenario for every algorithm", async () => {
    const all = await library();
    expect(QUESTIONS.filter((one) => all.every(({ question }) => question !== one))).toEqual([]);
    expect(LEVELS.filter((one) => all.every(({ level }) => level !== one))).toEqual([]);
    const begun = new Set(all.flatMap((one) => (one.level === 'first' ? [one.algorithm] : [])));
    expect(registry.map(({ id }) => id).filter((id) => !begun.has(id))).toEqual([]);
  });
});
