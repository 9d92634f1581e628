/**
 * The conformance suite for rules: each one that is written down is applied in some run of its algorithm, and
 * its guards are all true exactly where it was.
 */
import { describe, expect, it } from 'vitest';
import type { Guard, Guards, Step } from '../engine/protocol';
import { part } from '../lib/testing/amount';
import { applies } from '../sdk/conditions';
import { isComplete } from './testing/complete';
import type { One } from './testing/variants';
import { everyRule, variants, run, spec } from './testing/variants';

/** Each rule's question by the rule's id. */
type Asked = readonly (readonly [string, Guards[string]])[];

interface Tally {
  steps: number;
  /** Rules that were applied, and rules that were come to and passed by. */
  readonly held: Set<string>;
  readonly failed: Set<string>;
}

/** A condition that is written as one comparison (`its term <= currentTerm`) is held against its values (`2 = 2`). */
function isTrue({ text, value, holds }: Guard): boolean {
  const signs = [...text.matchAll(/ (<=|>=|<|=|>) /g)].map(([, sign]) => sign ?? '');
  const found = /^-?\d+ ([<=>]) -?\d+$/.exec(value)?.[1];
  if (signs.length !== 1 || found === undefined) return true;
  return (signs[0] ?? '').includes(found) === holds;
}

/** Guards against what was really applied, rule by rule. */
function agree(guards: Asked, step: Step, tally: Tally): void {
  const applied = new Set<string>();
  for (const effect of step.effects) if (effect.do === 'rule') applied.add(effect.id);
  for (const [id, ask] of guards) {
    const found = ask(step);
    if (applies(found) !== applied.has(id)) {
      const { number, kind } = step.event;
      const where = `event ${number} (${kind} ${step.message?.type ?? ''}) at ${step.node}`;
      const said = JSON.stringify(found);
      throw new Error(`${id} was ${applied.has(id) ? '' : 'not '}applied in ${where}: ${said}`);
    }
    for (const guard of found ?? []) {
      const { text, value } = guard;
      const isWritten = text !== '' && !/undefined|NaN|object/.test(`${text} ${value}`);
      if (!isWritten || !isTrue(guard)) throw new Error(`${id} says "${text}", "${value}"`);
    }
    if (found !== null) (applied.has(id) ? tally.held : tally.failed).add(id);
  }
  tally.steps += 1;
}

/** What the runs that come to every rule have shown. */
interface Judgement {
  readonly applied: ReadonlySet<string>;
  readonly tally: Tally;
  /** The first step in which a guard was wrong. */
  readonly wrong: Error | null;
}

function judge(one: One): Judgement {
  const applied = new Set<string>();
  const guards: Asked = Object.entries(one.guards);
  const tally: Tally = { steps: 0, held: new Set(), failed: new Set() };
  let wrong: Error | null = null;
  everyRule(one, (step) => {
    for (const effect of step.effects) if (effect.do === 'rule') applied.add(effect.id);
    if (wrong !== null) return;
    try {
      agree(guards, step, tally);
    } catch (error) {
      wrong = error as Error;
    }
  });
  return { applied, tally, wrong };
}

describe.each(part(variants).map((one) => [one.name, one] as const))('%s', (_, one) => {
  const { whole, algorithm, guards } = one;
  let judgement: Judgement | null = null;
  const judged = (): Judgement => (judgement ??= judge(one));

  it('applies every numbered rule in some run, and none that is not written down', () => {
    const { applied } = judged();
    const written = algorithm.rules.map((rule) => rule.id);
    expect(new Set(written).size).toBe(written.length);
    for (const id of applied)
      expect(written, `rule ${id} is applied but not written`).toContain(id);
    for (const id of written) expect([...applied], `rule ${id} is never applied`).toContain(id);
  }, 60_000);

  it('gives every rule its guards, which all hold exactly where it was applied', () => {
    // Of the rules of every variant that has its own.
    const all = [whole, algorithm, ...Object.values(whole.variants ?? {})];
    const ids = new Set(all.flatMap(({ rules = [] }) => rules.map(({ id }) => id)));
    expect(Object.keys(guards).sort()).toEqual([...ids].sort());
    const { tally, wrong } = judged();
    if (wrong !== null) throw wrong;
    const asked = Object.entries(guards);
    const see = (step: Step): void => agree(asked, step, tally);
    const slow = { disk: { loUs: 0, hiUs: 4000 } };
    for (const seed of ['g1', 'g2', 'g3']) run(spec(one, 5, seed, slow), see);
    run(spec(one, 1, 'g1', slow), see);
    expect(tally.steps).toBeGreaterThan(isComplete(algorithm.id) ? 1500 : 0);
    for (const { id } of algorithm.rules)
      expect([...tally.held], `${id} never holds`).toContain(id);
    if (!isComplete(algorithm.id)) return;
    // A guard that cannot fail explains nothing: some rule of each handler must have been passed by.
    expect(tally.failed.size).toBeGreaterThan(tally.held.size / 3);
  }, 60_000);
});
