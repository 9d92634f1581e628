/** Test helpers that build buggy versions of Bully and list the property violations in a run. */
import { algorithm as bully } from '../../index';
import { bullyLayer as part } from '../../protocol/handlerTable';
import type { BullyTestRun } from '../runScenario';
import type { BullyContext, BullyMessageContext, BullyState } from '../../protocol/types';
import type { Algorithm, ProtocolLayer } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';

export const BASE_BULLY_TEST_SCENARIO = { v: 2, algorithm: 'bully', nodes: 5, seed: '1' } as const;

/** Returns Bully with some members of its protocol layer replaced. */
export function createBullyMutant(change: Partial<ProtocolLayer>): Algorithm {
  const mutated = { ...(part as ProtocolLayer), ...change };
  return { ...bully, kinds: { replica: { parts: { bully: mutated }, order: ['bully'] } } };
}

/** Returns Bully with the given message and timeout handlers replaced. */
export function createMutantWithHandlers(
  on: ProtocolLayer['on'],
  timeouts: ProtocolLayer['timeouts'] = {},
): Algorithm {
  const { on: defaultHandlers, timeouts: defaultTimeouts } = part as ProtocolLayer;
  return createBullyMutant({
    on: { ...defaultHandlers, ...on },
    timeouts: { ...defaultTimeouts, ...timeouts },
  });
}

/**
 * Returns Bully with different timer durations in its ELECTION, OK and ping timeout handlers. If
 * `change` returns null, the timer is not set.
 */
export function createMutantWithTimers(
  change: (name: string, us: number) => number | null,
): Algorithm {
  const overrideTimers = <C extends BullyContext>(ctx: C): C => {
    const setTimer: BullyContext['setTimer'] = (name, us, key) => {
      const changed = change(name, us);
      if (changed !== null) ctx.setTimer(name, changed, key);
    };
    return Object.create(ctx, { setTimer: { value: setTimer } }) as C;
  };
  const { on, timeouts } = part;
  return createMutantWithHandlers(
    {
      ELECTION: (s: BullyState, m: object, ctx: BullyMessageContext) =>
        on.ELECTION(s, m, overrideTimers(ctx)),
      OK: (s: BullyState, m: object, ctx: BullyMessageContext) => on.OK(s, m, overrideTimers(ctx)),
    },
    {
      pingWait: (s: BullyState, ctx: BullyContext) => timeouts.pingWait(s, overrideTimers(ctx), ''),
    },
  );
}

/** Five nodes follow n5, which then crashes. */
export const LEADER_CRASH_SCENARIO: Scenario = {
  ...BASE_BULLY_TEST_SCENARIO,
  initial: { leader: 'n5' },
  commands: [{ atMs: 300, do: 'crash', node: 'n5' }],
};

/** Returns the ID and verdict of each violated property, such as `B1 bug`. */
export function listViolations(run: BullyTestRun): readonly string[] {
  return run
    .findings()
    .filter((finding) => finding.breach !== null)
    .map((finding) => `${finding.id} ${finding.verdict}`);
}
