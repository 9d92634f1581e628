/**
 * Tests how a violation's verdict depends on the property's kind and assumptions, using stub
 * checkers.
 */
import { describe, expect, it } from 'vitest';
import { Kernel } from '../engine/kernel';
import type { Fact } from '../engine/protocol';
import { createFaultyToySpec } from '../engine/testing/toyRuns';
import { Trace } from '../engine/packedTrace';
import { PropertyMonitor } from './propertyMonitor';
import type {
  Violation,
  Checker,
  PropertyResult,
  Property,
  PropertyKind,
  CheckerRunInfo,
} from './types';

const RUN: CheckerRunInfo = {
  algorithm: 'toy',
  candidates: ['n1', 'n2', 'n3', 'n4', 'n5'],
  params: {},
  delayUs: { min: 5000, max: 15_000 },
  writeUsMax: 0,
  rank: () => 1,
};
const VIOLATION_EVENT = 30;

function createTestViolation(event: number, us: number): Violation {
  return { event, us, why: 'it broke', nodes: ['n1'] };
}

/**
 * Creates a property that is violated at event 30 if `breaks` is set, and whose assumption is given
 * by `held`.
 */
function property(
  kind: PropertyKind,
  more: { breaks?: boolean; held?: boolean; liveness?: boolean; checker?: Partial<Checker> } = {},
): Property {
  const { breaks = false, held = true, liveness = false, checker = {} } = more;
  return {
    id: `${kind}${breaks ? '!' : ''}`,
    kind,
    liveness,
    claim: 'a claim',
    assumes: 'calm',
    source: 'made up',
    start: () => ({
      see: ({ event }) =>
        breaks && event.number === VIOLATION_EVENT
          ? createTestViolation(VIOLATION_EVENT, event.us)
          : null,
      assumed: () => ({ held, why: held ? '' : 'it was not calm' }),
      mark: () => null,
      rewind: () => undefined,
      ...checker,
    }),
  };
}

/** Runs the toy algorithm with these properties, for 60 events by default. */
function runWithMonitor(
  properties: readonly Property[],
  events = 60,
): {
  monitor: PropertyMonitor;
  kernel: Kernel;
  facts: Fact[];
} {
  const kernel = new Kernel(createFaultyToySpec());
  const trace = new Trace(RUN.candidates);
  const facts: Fact[] = [];
  const monitor = new PropertyMonitor(RUN, [], properties, trace);
  kernel.observe({ trace, facts, onStep: (step) => monitor.see(step, facts) });
  while (kernel.events < events && kernel.step());
  return { monitor, kernel, facts };
}

function evaluate(...properties: readonly Property[]): readonly PropertyResult[] {
  const { monitor, kernel } = runWithMonitor(properties);
  return monitor.findings(kernel.view, kernel.us, null);
}

describe('the verdict', () => {
  it('is bug for a violated MUST property, regardless of assumptions', () => {
    for (const held of [true, false]) {
      const [finding] = evaluate(property('MUST', { breaks: true, held }));
      expect(finding).toMatchObject({
        verdict: 'bug',
        breach: { event: VIOLATION_EVENT, why: 'It broke' },
      });
    }
  });

  it('is an expected violation for a MUST property only if an excluded fault came first', () => {
    const unless = (crashes: number): Property => ({
      ...property('MUST', { breaks: true }),
      unless: (faultStats) => (faultStats.crashes >= crashes ? 'a disk was emptied' : ''),
    });
    expect(evaluate(unless(0))[0]).toMatchObject({
      verdict: 'lesson',
      assumed: false,
      why: 'It broke; a disk was emptied',
    });
    // The node crashes only after the violation.
    const { monitor, kernel } = runWithMonitor([unless(1)], 2000);
    const later = monitor.findings(kernel.view, kernel.us, null)[0];
    expect(kernel.view.ids.some((id) => kernel.view.node(id).incarnation > 1)).toBe(true);
    expect(later).toMatchObject({ verdict: 'bug', assumed: true });
    const unbroken: Property = { ...property('MUST'), unless: () => 'a disk was emptied' };
    expect(evaluate(unbroken)[0]).toMatchObject({ verdict: 'holds', why: 'a disk was emptied' });
  });

  it('is bug for a violated IF property if its assumption held, and otherwise an expected violation', () => {
    expect(evaluate(property('IF', { breaks: true }))[0]).toMatchObject({
      verdict: 'bug',
      assumed: true,
      why: 'It broke',
    });
    expect(evaluate(property('IF', { breaks: true, held: false }))[0]).toMatchObject({
      verdict: 'lesson',
      assumed: false,
      why: 'It broke; it was not calm',
    });
  });

  it('is stalled for a liveness violation, or an expected violation if its assumption failed', () => {
    const late = (held: boolean): Property =>
      property('IF', {
        held,
        liveness: true,
        checker: { judge: () => createTestViolation(59, 1) },
      });
    expect(evaluate(late(true))[0]?.verdict).toBe('stalled');
    expect(evaluate(late(false))[0]?.verdict).toBe('lesson');
  });

  it('is holds without a violation, and reports unmet assumptions or remarks', () => {
    expect(evaluate(property('IF', { held: false }))[0]).toMatchObject({
      verdict: 'holds',
      assumed: false,
      why: 'it was not calm',
    });
    const idle = property('MUST', { checker: { remark: () => 'nothing happened' } });
    expect(evaluate(idle)[0]).toMatchObject({ verdict: 'holds', why: 'nothing happened' });
  });
});

describe('the result list', () => {
  it('omits COUNT properties that never applied, and properties that need many seeds', () => {
    const unseen = property('COUNT', { checker: { occurred: () => false } });
    const seen = property('COUNT', { checker: { occurred: () => true } });
    expect(evaluate(unseen, seen, property('TEACH'), property('REACH'))).toHaveLength(1);
  });
});

describe('rewinding', () => {
  it('discards violations after the mark and keeps those before it', () => {
    const { monitor, kernel } = runWithMonitor([]);
    expect(monitor.findings(kernel.view, kernel.us, null)).toEqual([]);
    const again = new Kernel(createFaultyToySpec());
    const facts: Fact[] = [];
    const trace = new Trace(RUN.candidates);
    const watched = new PropertyMonitor(RUN, [], [property('MUST', { breaks: true })], trace);
    again.observe({ trace, facts, onStep: (step) => watched.see(step, facts) });
    const verdict = (): string | undefined =>
      watched.findings(again.view, again.us, null)[0]?.verdict;
    while (again.events < 20) again.step();
    const before = watched.mark();
    while (again.events < 40) again.step();
    const after = watched.mark();
    expect(verdict()).toBe('bug');
    watched.rewind(before);
    expect(verdict()).toBe('holds');
    watched.rewind(after);
    expect(verdict()).toBe('bug');
  });
});
